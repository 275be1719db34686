import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { projectFiles, read, root } from "../../src/tools/project.ts";
import { SCENARIO_TYPE_FILE, scenarioTypeSource } from "../../src/tools/scenario-type.ts";
import { sweepHere } from "../support/threads-here.ts";
import { declaredMembers } from "./host-calls.ts";
import { commandHelp, hostBlocks, referencePages } from "./reference.ts";

sweepHere();

describe("the reference", () => {
  it("is up to date (if not: npm run docs)", async () => {
    for (const [path, text] of Object.entries(await referencePages())) {
      await expect(text).toMatchFileSnapshot(join(root, path));
    }
  });

  it("has an up-to-date type of scenario objects (if not: npm run docs)", async () => {
    await expect(scenarioTypeSource()).toMatchFileSnapshot(join(root, SCENARIO_TYPE_FILE));
  });

  it("describes every call of the host, and would notice one without a docstring", () => {
    const rows = hostBlocks().flatMap((block) => block.match(/^\| `.*/gm) ?? []);
    for (const name of ["signalStrengthDbm", "sendDatagram", "published", "onFrame", "transmit"])
      expect(rows.filter((row) => new RegExp(`^\\| \`${name}\\??\\(`).test(row))).toHaveLength(1);
    expect(rows.filter((row) => row.endsWith("|  |"))).toEqual([]);
    const source =
      "export interface A {\n/** Calls {@link Host.b}.\n * @param x its size\n */\na(x: 1): void;\nreadonly b?: 2;\n}";
    expect(declaredMembers(source, "A")).toEqual([
      { name: "a", signature: "a(x: 1): void", doc: "Calls `b`. `x`: its size." },
      { name: "b", signature: "b?: 2", doc: "" },
    ]);
  });

  it("has every command and flag that the manual shows", async () => {
    const commands = [...(await commandHelp())];
    const isValid = (line: string) => {
      const [, help] = commands.find(([name]) => `${line} `.startsWith(`npx resonance ${name} `)) ?? [];
      const flags = help?.options.map(([option]) => option!.split(/[ ,]/)[0]);
      return flags !== undefined && [...line.matchAll(/ (--[\w-]+)/g)].every(([, flag]) => flags.includes(flag));
    };
    const pages = projectFiles().filter((path) => path.endsWith(".md"));
    const lines = pages.flatMap((path) => read(path).match(/npx resonance [a-z][^`\n]*/g) ?? []);
    expect(lines.length).toBeGreaterThan(30);
    expect(lines.filter((line) => !isValid(line))).toEqual([]);
    // Control: an unknown command and an unknown flag are detected.
    expect(["npx resonance rum x", "npx resonance run x --seeds 3"].filter(isValid)).toEqual([]);
  });
});
