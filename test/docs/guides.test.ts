/** Runs the commands and checks the scenarios that the code blocks of the guides show. */
import { copyFileSync, existsSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parse, stringify } from "yaml";
import { checkScenario, problemLines } from "../../src/platform/node/scenario-file.ts";
import { loadSweep } from "../../src/scenario/sweep/load-sweep.ts";
import { projectFiles, read, root } from "../../src/tools/project.ts";
import { called } from "../cli/call.ts";
import { type Temporary, temporaryFolder } from "../cli/temporary.ts";
import { sweepHere } from "../support/threads-here.ts";

const pages = ["docs/getting-started.md", ...projectFiles().filter((path) => path.startsWith("docs/guides/"))];

/** Code blocks of a language, each with the file name that the text before it gives ("Save this as `NAME`"). */
function blocksOf(page: string, language: string) {
  const blocks = [...read(page).matchAll(/([\s\S]*?)^```(\w+)\n([\s\S]*?)^```/gm)];
  return blocks
    .filter((block) => block[2] === language)
    .map(([, before, , text]) => ({ name: /Save\sthis[^`]*\sas\s`([^`]+)`/.exec(before!)?.[1], text: text! }));
}

/** `npm start`, `advise` and `cluster` take many seconds and have tests of their own; the reference test checks their flags. */
const commandsOf = (page: string) =>
  blocksOf(page, "sh")
    .flatMap(({ text }) => text.trim().split("\n"))
    .filter((line) => !/^(npm|npx resonance (advise|cluster)) /.test(line));
const examples = pages.flatMap((page) => blocksOf(page, "yaml"));

/** The shipped sweep that several guides use. Its smaller variant replaces it under another path. */
const GRID = "scenarios/studies/filters.yaml";
const SMALLER_GRID = "filters.yaml";

/** Top-level settings that make the guides' scenarios quick to run. */
const SMALLER: { readonly [file: string]: object } = {
  "study.yaml": {
    nodes: { count: 2, placement: { kind: "grid", spacing: "25 m" } },
    tune: { seeds: 2, budget: 8 },
    repeat: { seeds: 2 },
  },
  [GRID]: { nodes: { count: 4 }, repeat: { seeds: 3 } },
  "hall.yaml": { duration: "125 min", sensor: { kind: "vibration", every: "10 min" } },
};

sweepHere();
let temporary: Temporary;
beforeAll(() => {
  temporary = temporaryFolder();
  symlinkSync(join(root, "scenarios"), join(temporary.folder, "scenarios"), "junction");
  for (const { name, text } of examples) {
    if (name !== undefined) temporary.write(name, stringify({ ...parse(text), ...SMALLER[name] }));
  }
  temporary.write(SMALLER_GRID, stringify({ ...parse(read(GRID)), ...SMALLER[GRID] }));
});
afterAll(() => temporary.remove());

/** Runs a command in this process, with its paths in the temporary folder. */
async function execute(line: string) {
  const words = [...line.replace(GRID, SMALLER_GRID).matchAll(/"([^"]*)"|\S+/g)].map(
    ([word, quoted]) => quoted ?? word,
  );
  const inFolder = (word: string) =>
    /^(out|scenarios)\/|\.(yaml|csv)$/.test(word) ? join(temporary.folder, word) : word;
  const [program, ...rest] = words.map(inFolder);
  if (program === "cp") return { code: copyFileSync(rest[0]!, rest[1]!) ?? 0, stderr: "" };
  expect([program, rest[0]]).toEqual(["npx", "resonance"]);
  return called(...rest.slice(1));
}

function problemsOf(text: string): readonly unknown[] {
  const checked = checkScenario({ file: temporary.write("checked.yaml", text), set: [], seed: undefined });
  if (!checked.ok) return problemLines(checked.problems);
  const sweep = "sweep" in parse(text) ? loadSweep(text, { file: "checked.yaml" }) : undefined;
  return sweep === undefined || sweep.ok ? [] : [sweep];
}

describe("the guides", () => {
  it.each([...pages, "README.md"].filter((page) => commandsOf(page).length > 0))(
    "%s shows commands that work",
    async (page) => {
      for (const line of commandsOf(page)) {
        const { code, stderr } = await execute(line);
        // `resonance diff` exits with 1 if it finds a difference.
        const expectedCode = line.includes(" diff ") ? 1 : 0;
        expect(code, `${line}\n${stderr}`).toBe(expectedCode);
        const out = / --out (\S+)/.exec(line)?.[1];
        if (out !== undefined) expect(existsSync(join(temporary.folder, out)), line).toBe(true);
      }
    },
  );

  it("would fail with a wrong command (negative control)", async () => {
    expect((await execute("npx resonance run nowhere.yaml")).code).toBe(2);
  });

  it("show valid scenarios, and fragments that fit hall.yaml", () => {
    const hall = examples.find(({ name }) => name === "hall.yaml")!.text;
    // Traffic replaces the sensor, and all that depends on its readings.
    const { sensor, encoder, audience, ...site } = parse(hall);
    const baseOf = (text: string) => (/^traffic:/m.test(text) ? { ...site, protocols: { mqtt: null } } : parse(hall));
    for (const { name, text } of examples) {
      const scenario = name === undefined ? stringify({ ...baseOf(text), ...parse(text) }) : text;
      expect(problemsOf(scenario), text).toEqual([]);
    }
    expect(problemsOf(hall.replace("nodes", "nods"))).not.toEqual([]);
    expect(problemsOf(`${hall}sweep: { sensor.evry: [1 s, 2 s] }\n`)).not.toEqual([]);
  });
});
