/** A sweep reuses no stored run that its modules would not repeat. Here they read their data by a path, which no cache key covers. */
import { cpSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { calledIn } from "../../cli/call.ts";
import { resonance } from "../../cli/launch.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const { folder, write, remove } = temporaryFolder();
afterAll(remove);

/** The modules read the file when they are used, since these tests' threads share the loaded modules. */
const READ = `import { readFileSync } from "node:fs";
const data = () => JSON.parse(readFileSync(import.meta.dirname + "/data.json", "utf8"));`;
write(
  "noisy.ts",
  `${READ}
  import { defineSensor } from "resonance-sim/models";
  export default defineSensor({ summary: "Noise.", source: "made up", parameters: {}, node({ normal }) {
    const { noise } = data();
    return () => 4 + noise * normal();
  } });`,
);
write(
  "counting.ts",
  `${READ}
  import { defineProtocol } from "resonance-sim/protocol";
  export default defineProtocol({ summary: "Sends nothing.", parameters: {}, node(host) {
    const { level } = data();
    return { onSample: () => host.record("level", level) };
  } });`,
);
const SITE = "duration: 20 min\nnodes: { count: 2 }\ntopology: { kind: line }\n";
const SENSOR = `${SITE}sensor: { from: ./noisy.ts, every: 1 min }\n`;
write("sensor.yaml", `${SENSOR}protocols: { send-all: {}, deadband: { delta: 0.3 } }\n`);
write("protocol.yaml", `${SITE}sensor: { kind: vibration }\nprotocols: { send-all: {}, counting: ./counting.ts }\n`);
write(
  "tuned.yaml",
  `${SITE}sensor: { kind: vibration }\nprotocols: { deadband: {}, counting: ./counting.ts }\nverdict: { by: messages, require: [error <= 20 %] }\ntune: { budget: 20 }\n`,
);

const setData = (noise: number, level = 1) => write("data.json", JSON.stringify({ noise, level }));

async function sweep(name: string, out: string, seeds: number) {
  const words = [`./${name}.yaml`, "--seeds", `${seeds}`, "--out", `./${out}`];
  const { code, stdout, stderr } = await calledIn(folder, "sweep", ...words);
  expect(code, stderr).toBe(0);
  const stores = name === "tuned" ? [out, `${out}/search`] : [out];
  const rows = [];
  for (const store of stores) rows.push((await calledIn(folder, "results", `./${store}`)).stdout);
  const discarded = Array.from(stderr.matchAll(/discarded (\d+)/g), ([, count]) => Number(count));
  return { results: { stdout, rows }, discarded };
}

it.each(["sensor", "tuned"])(
  "after an edit of a module's data, a sweep of %s.yaml equals one in a new folder",
  async (name) => {
    setData(0.1);
    const before = await sweep(name, name, 2);
    expect(await sweep(name, name, 2)).toEqual({ results: before.results, discarded: [] });
    setData(2, 2);
    const [continued, fresh] = [await sweep(name, name, 3), await sweep(name, `${name}-fresh`, 3)];
    expect(continued.results).toEqual(fresh.results);
    expect(continued.discarded.length).toBeGreaterThan(0);
    expect(before.results.rows[0].split("\r\n").filter((row) => !fresh.results.rows[0].includes(row))).not.toEqual([]);
  },
);

it("a change that shows only in a metric discards that protocol's runs, and no others", async () => {
  setData(0.1, 1);
  await sweep("protocol", "protocol", 2);
  setData(0.1, 2);
  const continued = await sweep("protocol", "protocol", 2);
  expect(continued).toEqual({ results: (await sweep("protocol", "protocol-fresh", 2)).results, discarded: [2] });
});

it("a finished sweep simulates one run for each setting of a module", async () => {
  write(
    "tallied.ts",
    `import { appendFileSync } from "node:fs";
    import { defineProtocol } from "resonance-sim/protocol";
    export default defineProtocol({ summary: "Adds a mark to a file for each simulation.",
      parameters: { level: { type: "number", doc: "It has no effect.", default: 1 } },
      node(host) {
        if (host.name === "node-1") appendFileSync(import.meta.dirname + "/tally.txt", "|");
        return {};
      } });`,
  );
  write(
    "tallied.yaml",
    `${SITE}sensor: { kind: vibration }\nprotocols: { tallied: ./tallied.ts }\nsweep: { protocols.tallied.level: [1, 2, 3] }\n`,
  );
  await sweep("tallied", "tallied", 2);
  const tally = write("tally.txt", "");
  // This test's own thread has checked the module already.
  expect(resonance(["sweep", "tallied.yaml", "--seeds", "2", "--out", "tallied"], { cwd: folder }).code).toBe(0);
  expect(readFileSync(tally, "utf8")).toBe("|||");
});

it("a module that fails now stops the sweep, and its stored runs stay", async () => {
  setData(0.1);
  const before = await sweep("protocol", "failing", 2);
  rmSync(join(folder, "data.json"));
  expect((await calledIn(folder, "sweep", "./protocol.yaml", "--seeds", "2", "--out", "./failing")).code).toBe(2);
  expect((await calledIn(folder, "results", "./failing")).stdout).toBe(before.results.rows[0]);
});

it("the discarded runs can be restored", async () => {
  setData(0.1);
  const before = await sweep("sensor", "restored", 2);
  setData(2);
  await sweep("sensor", "restored", 2);
  setData(0.1);
  cpSync(join(folder, "restored/earlier-files/results.sqlite"), join(folder, "restored/results.sqlite"));
  expect(await sweep("sensor", "restored", 2)).toEqual(before);
});

it("a change of the data that only one value of a module's setting reads is noticed", async () => {
  write(
    "sites.ts",
    `${READ}
    import { defineSensor } from "resonance-sim/models";
    export default defineSensor({ summary: "Noise.", source: "made up",
      parameters: { site: { type: "text", doc: "Whose data.", default: "noise" } },
      node({ normal }, { site }) {
        const noise = data()[site];
        return () => 4 + noise * normal();
      } });`,
  );
  write(
    "sites.yaml",
    `${SITE}sensor: { from: ./sites.ts, every: 1 min }\nprotocols: { deadband: { delta: 0.3 } }\nsweep: { sensor.site: [noise, level] }\n`,
  );
  setData(0.1, 0.1);
  await sweep("sites", "sites", 2);
  setData(0.1, 2);
  expect(await sweep("sites", "sites", 3)).toEqual({ ...(await sweep("sites", "sites-fresh", 3)), discarded: [4] });
});

it.each([
  [1, 0],
  [2, 2],
])("shards whose module read the levels 1 and %d are merged with the exit code %d", async (level, code) => {
  const shards = [1, 2].map((part) => `./shard-${level}-${part}`);
  for (const [at, shard] of shards.entries()) {
    setData(0.1, at === 0 ? 1 : level);
    await calledIn(folder, "sweep", "./protocol.yaml", "--seeds", "2", "--shard", `${at + 1}/2`, "--out", shard);
  }
  expect((await calledIn(folder, "merge", `./merged-${level}`, ...shards)).code).toBe(code);
});
