import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { loadScenario } from "../../src/index.ts";
import { read, root } from "../house/project.ts";

const readme = read("README.md");

describe("the README", () => {
  it("shows the scenario and the four commands that the guides' test runs, and a PNG figure", () => {
    const [, scenario] = /^```yaml\n([\s\S]*?)^```/m.exec(readme)!;
    const uses = [...readme.matchAll(/\| `(npx resonance [^`]+)` \|/g)].map(([, command]) => `${command}\n`);
    expect(uses).toHaveLength(4);
    for (const text of [scenario, ...uses]) expect(read("docs/getting-started.md")).toContain(text);
    const [, picture] = /<img src="([^"]+\.png)"/.exec(readme)!;
    const bytes = readFileSync(join(root, picture!));
    expect(bytes.subarray(0, 8).toString("latin1")).toBe("\x89PNG\r\n\x1a\n");
    expect(bytes.length).toBeLessThan(200_000);
  });

  it("has an animation and the command that generates it", () => {
    const [, picture] = /!\[[^\]]+\]\(([^)]+\.gif)\)/.exec(readme)!;
    const bytes = readFileSync(join(root, picture!));
    expect(bytes.subarray(0, 6).toString("latin1")).toBe("GIF89a");
    expect(bytes.length).toBeLessThan(1_000_000);
    const { scripts, files } = JSON.parse(read("package.json")) as {
      scripts: { [name: string]: string };
      files: readonly string[];
    };
    expect(files).toContain(`!${picture}`);
    const [, scenario, folder] = /npx resonance run (\S+) .*--out (\S+) && npm run film/.exec(readme)!;
    expect(() => read(scenario!)).not.toThrow();
    expect(scripts.film).toContain(` ${folder}/report.html ${picture}`);
  });

  it("begins with npm start, which runs at most five protocols, and periodic MQTT once", () => {
    const [, file, only] = / sweep (\S+) --only (\S+)/.exec(JSON.parse(read("package.json")).scripts.start)!;
    const { protocols } = loadScenario(join(root, file!)).scenario.settings;
    const kinds = only!.split(",").map((name) => protocols[name]!.kind);
    expect(kinds.length).toBeLessThanOrEqual(5);
    expect(kinds.filter((kind) => kind === "mqtt")).toHaveLength(1);
    expect(kinds).toEqual(expect.arrayContaining(["mqtt-sn", "resonance"]));
  });

  it("is short", () => {
    expect(readme.split("\n").length).toBeLessThan(140);
  });
});
