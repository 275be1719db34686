/**
 * The scenario sweeps two deadband deltas, and these tests add two node counts and two seeds ("three" and "three/2").
 * That makes 8 simulations of deadband and 4 of send-all, which does not depend on the delta. A cell is one combination of swept values,
 * an arm one protocol at one setting, and a digest a hash of a run's events.
 */
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { planStudyFromText } from "../../src/features/sweep/study-plan.ts";
import { sweepHere } from "../support/threads-here.ts";
import { calledIn } from "./call.ts";
import { SCENARIO, temporaryFolder } from "./temporary.ts";

sweepHere();
const temporary = temporaryFolder();
const called = (...words) => calledIn(temporary.folder, ...words);
const sweep = (out, ...flags) =>
  called("sweep", "./three.yaml", "--set", "nodes.count=2,3", "--seeds", "2", "--workers", "1", "--out", out, ...flags);
const rowsOf = async (folder, protocol = "send-all") =>
  JSON.parse((await called("results", folder, "--distinct", "--format", "json")).stdout).filter(
    (row) => row.protocol === protocol,
  );
const digestsOf = async (folder) => (await rowsOf(folder)).map(({ digest }) => digest);

beforeAll(async () => {
  temporary.write("three.yaml", `${SCENARIO}expect: ["deadband: deliveryRatio > 0.5"]\n`);
  await sweep("./all");
  expect(new Set(await digestsOf("./all")).size).toBe(4);
});
afterAll(() => temporary.remove());

describe("sweep --only", () => {
  it("gives the whole sweep's results for the kept protocols, and a folder that can be continued", async () => {
    const { code, stdout } = await sweep("./some", "--only", "send-all", "--json");
    const { study } = JSON.parse(stdout);
    expect(code).toBe(0);
    expect(study.axes.map(({ paths }) => paths)).toEqual([["nodes.count"]]);
    expect(study.arms.map(({ protocol }) => protocol)).toEqual(["send-all", "send-all"]);
    expect(study.command).toContain("--only send-all");
    expect(await digestsOf("./some")).toEqual(await digestsOf("./all"));
    expect((await called("report", "./some")).code).toBe(0);

    const cell = await called("run", "./some", "--cell", "1", "--seed", "three/2", "--json");
    const { digest } = (await rowsOf("./some")).find((row) => row.cell === 1 && row.seed === "three/2");
    expect(Object.entries(JSON.parse(cell.stdout).protocols)).toMatchObject([["send-all", { digest }]]);

    expect((await sweep("./some")).stderr).toContain(" 4 of 12 results");
    expect(await rowsOf("./some", "deadband")).toHaveLength(8);
  });

  it("works in shards", async () => {
    for (const part of [1, 2]) await sweep(`./part-${part}`, "--only", "send-all", "--shard", `${part}/2`);
    expect((await called("merge", "./merged", "./part-1", "./part-2")).code).toBe(0);
    expect(await digestsOf("./merged")).toEqual(await digestsOf("./all"));
  });

  it("refuses an unknown name as run does", async () => {
    const refused = await sweep("./none", "--only", "send-all,mqtt");
    expect(refused).toEqual(await called("run", "./three.yaml", "--only", "send-all,mqtt"));
    expect(refused.code).toBe(2);
  });
});

// The planned cells. A cell's `world` holds the settings that all its protocols share.
const cellsOf = (text, { only } = {}) => [...planStudyFromText(text, { file: "a.yaml", set: [], only }).cells()];

it.each([
  // `together` varies its settings in step, and `except` excludes combinations.
  ["{ together: { nodes.count: [2, 2, 3], protocols.deadband.delta: [1 Hz, 2 Hz, 3 Hz] } }", [2, 3]],
  ["{ together: { nodes.count: [2, 2], protocols.deadband.delta: [1 Hz, 2 Hz] } }", [2]],
  [
    "{ together: { nodes.count: [2, 3], protocols.deadband.delta: [1 Hz, 2 Hz] }, except: [protocols.deadband.delta = 1 Hz] }",
    [3],
  ],
  [
    "{ nodes.count: [2, 3], protocols.deadband.delta: [1 Hz, 2 Hz], except: [protocols.deadband.delta = 1 Hz and nodes.count = 2] }",
    [2, 3],
  ],
])("without deadband, the sweep %s keeps the node counts %j", (section, counts) => {
  const text = SCENARIO.replace(/^sweep:.*/m, `sweep: ${section}`).replace("{ delta: 10 Hz }", "");
  expect(cellsOf(text, { only: ["send-all"] }).map(({ world }) => world.settings.nodes.count)).toEqual(counts);
});

it("keeps a default that depends on an omitted protocol", () => {
  const text = `title: LoRa
duration: 1 h
nodes: { count: 3, placement: { kind: grid, spacing: 100 m } }
channel: { environment: ideal }
radio: { kind: lora }
sensor: { kind: vibration }
protocols: { mqtt: {}, send-all: {} }
`;
  const [{ world }] = cellsOf(text);
  expect(cellsOf(text, { only: ["send-all"] })[0].world).toEqual(world);
  expect(cellsOf(text.replace("mqtt: {}, ", ""))[0].world).not.toEqual(world);
});
