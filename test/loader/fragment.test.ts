// `include` merges a fragment (a YAML file with a channel or a topology) into a scenario. `open(scenario, fragment)` writes both,
// and the link table site/links.csv, and loads them.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { parseScenario } from "../../src/loader/load.ts";
import { copyInputs } from "../../src/platform/node/input-copies.ts";
import { openScenario } from "../../src/platform/node/scenario-file.ts";
import { computeCacheKeys } from "../../src/study/store/cache-keys.ts";

const folder = mkdtempSync(join(tmpdir(), "fragment-"));
mkdirSync(join(folder, "site"));
afterAll(() => rmSync(folder, { recursive: true }));

const REST =
  "title: t\nduration: 1 min\nradio: { kind: ieee802154, listening: lpl }\nsensor: vibration\nprotocols: { mqtt: }\n";
const PLACED = `include: site/channel.yaml # measured\n${REST}nodes: { count: 2, placement: { kind: line, spacing: 9 m } }\n`;
const CHANNEL = "channel:\n  pathLoss: { exponent: 4 }\n  links: { file: links.csv }\n";
const BOTH = "topology: { kind: file, path: links.csv }\nchannel: { loss: 5 % }\n";

function open(text, fragment, { set = [], links = "from,to,pathLoss\nnode-1,gateway,80\n" } = {}) {
  const file = join(folder, "scenario.yaml");
  writeFileSync(file, text);
  writeFileSync(join(folder, "site/channel.yaml"), fragment);
  writeFileSync(join(folder, "site/links.csv"), links);
  return openScenario({ file, set, seed: undefined });
}
const placesOf = ({ problems }) => problems.map(({ file, line, path }) => ({ file: basename(file), line, path }));

describe("include", () => {
  it("gives a self-contained text, with paths relative to the fragment and overrides on top", () => {
    const { scenario } = open(PLACED, CHANNEL, { set: ["channel.pathLoss.shadowing=3 dB"] });
    expect(scenario.settings.channel).toMatchObject({
      pathLoss: { exponent: 4, shadowing: 3 },
      links: { file: "site/links.csv" },
    });
    expect(parseScenario(scenario.text, { file: "a.yaml" }).scenario.settings.channel.pathLoss.exponent).toBe(4);
  });

  it.each([
    `include: site/channel.yaml\n${REST}`,
    `${REST}include: "site/channel.yaml"`,
    `---\n${REST}include:\n  site/channel.yaml\n...\n`,
    `include: site/channel.yaml\n${REST}`.replace(/^/gmu, "  "),
    `include: site/channel.yaml\n${REST}`.replaceAll("\n", "\r\n"),
    `{ "include": "site/channel.yaml", ${REST.trim().replaceAll("\n", ", ")} }`,
  ])("merges a topology and a channel into %j", (text) => {
    const { topology, channel } = open(text, BOTH).scenario.settings;
    expect(topology.path).toBe("site/links.csv");
    expect(channel.loss.rate).toBe(0.05);
  });

  it("works in a scenario given as text", () => {
    open(PLACED, CHANNEL);
    expect(openScenario({ file: join(folder, "<scenario>"), text: PLACED, set: [] }).files).toHaveLength(1);
  });

  it("counts the fragment and its table in the cache key, and copies the table", () => {
    const keyOf = ({ scenario, files }) =>
      computeCacheKeys(
        scenario,
        files.map((one) => ({ ...one, place: "" })),
      ).world.key;
    const opened = open(PLACED, CHANNEL);
    expect(keyOf(open(PLACED, `# a comment\n${CHANNEL}`))).toBe(keyOf(opened));
    expect(keyOf(open(PLACED, CHANNEL.replace("4", "5")))).not.toBe(keyOf(opened));
    expect(keyOf(open(PLACED, CHANNEL, { links: "from,to,pathLoss\nnode-1,gateway,81\n" }))).not.toBe(keyOf(opened));
    expect(Object.keys(copyInputs(opened.files, opened.text).copies)).toEqual(["inputs/links.csv"]);
  });

  it.each([
    // Rows: scenario, fragment, and the location of the problem.
    [PLACED, CHANNEL.replace("links:", "lnks:"), { file: "channel.yaml", line: 3, path: "channel.lnks" }],
    [
      PLACED,
      "channel: { gains: { board: ./code.ts } }",
      { file: "channel.yaml", line: 1, path: "channel.gains.board" },
    ],
    [PLACED, `${CHANNEL}radio: lora\n`, { file: "channel.yaml", line: 1, path: "" }],
    [PLACED, "", { file: "channel.yaml", line: 1, path: "" }],
    [PLACED.replace("channel.yaml", "none.yaml"), CHANNEL, { file: "scenario.yaml", line: 1, path: "include" }],
    [`${PLACED}channel: {}`, CHANNEL, { file: "scenario.yaml", line: 8, path: "channel" }],
    [PLACED.replace("1 min", "1 m"), CHANNEL, { file: "scenario.yaml", line: 3, path: "duration" }],
  ])("names the file and line of problem %#", (text, fragment, place) => {
    expect(placesOf(open(text, fragment))).toEqual([place]);
  });

  it("is rejected by parseScenario, which cannot read files", () => {
    expect(parseScenario(PLACED, { file: "a.yaml" }).problems.map(({ path }) => path)).toEqual(["include"]);
  });
});
