import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { loadScenario } from "../../src/index.ts";
import { read, root } from "../../src/tools/project.ts";

const readme = read("README.md");

describe("the README", () => {
  // guides.test.ts runs its commands.
  it("shows the sweep of the scenario that it copies", () => {
    const [, scenario] = /^```yaml\n([\s\S]*?)^```/m.exec(readme)!;
    const { encoder, protocols, sweep, repeat } = parse(read(/^cp (\S+)/m.exec(readme)![1]));
    expect(parse(scenario)).toEqual({ encoder, protocols, sweep, repeat });
  });

  it("shows a PNG figure below 200 kB", () => {
    const [, picture] = /<img src="([^"]+\.png)"/.exec(readme)!;
    const bytes = readFileSync(join(root, picture!));
    expect(bytes.subarray(0, 8).toString("latin1")).toBe("\x89PNG\r\n\x1a\n");
    expect(bytes.length).toBeLessThan(200_000);
  });

  it("has an animation and CONTRIBUTING.md the command that generates it", () => {
    const [, picture] = /!\[[^\]]+\]\(([^)]+\.gif)\)/.exec(readme)!;
    const bytes = readFileSync(join(root, picture!));
    expect(bytes.subarray(0, 6).toString("latin1")).toBe("GIF89a");
    expect(bytes.length).toBeLessThan(1_000_000);
    const { scripts, files } = JSON.parse(read("package.json")) as {
      scripts: { [name: string]: string };
      files: readonly string[];
    };
    // The npm package excludes the large file.
    expect(files).toContain(`!${picture}`);
    const [, scenario, folder] = /npx resonance run (\S+) .*--out (\S+) && npm run film/.exec(read("CONTRIBUTING.md"))!;
    expect(() => read(scenario!)).not.toThrow();
    expect(scripts.film).toContain(` ${folder}/report.html ${picture}`);
  });

  it("has a first example, `npm start`, of at most five protocols: periodic MQTT once, MQTT-SN and Resonance among them", () => {
    const [, file] = / sweep (\S+)/.exec(JSON.parse(read("package.json")).scripts.start)!;
    const { protocols } = loadScenario(join(root, file!)).scenario.settings;
    const kinds = Object.values(protocols).map(({ kind }) => kind);
    expect(kinds.length).toBeLessThanOrEqual(5);
    expect(kinds.filter((kind) => kind === "mqtt")).toHaveLength(1);
    expect(kinds).toEqual(expect.arrayContaining(["mqtt-sn", "resonance"]));
  });
});
