/** A protocol of `tuned.yaml` counts as tuned only while it has the settings that the search wrote. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { parse, stringify } from "yaml";
import { findTuned } from "../../../src/study/search/tuned-protocols.ts";
import { called } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const SITE = {
  duration: "40 min",
  warmup: "10 min",
  nodes: { count: 2, placement: { kind: "grid", spacing: "10 m" } },
  channel: { environment: "ideal" },
  radio: { kind: "ieee802154", listening: "lpl", leaves: "lpl", txPower: "0 dBm", retries: 3, ccaThreshold: "8 dB" },
  routing: "known",
  battery: "cr2032",
  traffic: { kind: "periodic", every: "1 min", size: "20 B" },
  protocols: { a: { kind: "send-all" }, b: { kind: "mqtt-sn" } },
  verdict: { by: "lifetime", require: ["pdr >= 95 %"] },
  tune: { seeds: 2, budget: 12 },
  repeat: { seeds: 2 },
};

let sweeps = 0;
async function sweep(scenario, ...flags) {
  const folder = join(temporary.folder, `${sweeps++}`);
  const file = temporary.write(`${sweeps}.yaml`, stringify(scenario));
  const { code, stdout, stderr } = await called("sweep", file, "--out", folder, "--json", "--workers", "1", ...flags);
  expect(code, stderr).toBe(0);
  return { folder, study: JSON.parse(stdout).study };
}
const tunedOf = async (site) => parse(readFileSync(join((await sweep(site)).folder, "tuned.yaml"), "utf8"));
async function tunedRows(scenario, ...flags) {
  const { study } = await sweep(scenario, ...flags);
  return ["a", "b"].filter((protocol) => findTuned(study, protocol, {}));
}

it("an edit, --set or a missing hash ends that for the one protocol", { timeout: 240_000 }, async () => {
  const tuned = await tunedOf(SITE);
  const edited = structuredClone(tuned);
  edited.protocols.b.qos = 1;
  const unhashed = structuredClone(tuned);
  delete unhashed.tuned[0].hash;
  expect(await tunedRows({ ...tuned, title: "Renamed" })).toEqual(["a", "b"]);
  expect(await tunedRows(edited)).toEqual(["a"]);
  expect(await tunedRows(tuned, "--set", "protocols.b.qos=1")).toEqual(["a"]);
  expect(await tunedRows(unhashed)).toEqual(["b"]);
});

it("the hash covers the settings that change with a factor", { timeout: 240_000 }, async () => {
  const tuned = await tunedOf({ ...SITE, sweep: { "traffic.every": ["5 s", "5 min"] } });
  expect(await tunedRows(tuned)).toEqual(["a", "b"]);
  tuned.sweep.together["protocols.a.radio.retries"] = [3, 7];
  expect(await tunedRows(tuned)).toEqual(["b"]);
});
