/**
 * In a sweep as in a single run, a node that is out of range on some seeds (through shadowing) counts as delivering nothing instead of failing the run.
 * An arm is one protocol at one setting, and its `worlds` are its metrics by seed. A cell is one combination of swept values, and a
 * digest a hash of a run's events. `called` runs the command line. Later tests reuse the folder that the first one writes.
 */
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { loadStoredStudy } from "../../../src/features/stored-sweep/stored-study.ts";
import { loadExampleRun } from "../../../src/features/sweep/example-run.ts";
import { sweep } from "../../../src/features/sweep/index.ts";
import { concludeStudy } from "../../../src/study/conclusion/conclusion.ts";
import { called } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { textsOf } from "../../support/diagnostics.ts";
import { runDerived } from "../../support/scenarios.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());
const at = (name) => join(temporary.folder, name);

const RANGE = `title: Delivery against distance
duration: 10 min
warmup: 0 s
nodes: { count: 1, placement: { kind: line, spacing: 100 m } }
radio: { kind: ieee802154, listening: always-on, retries: 0, sensitivity: -100 dBm }
channel: { pathLoss: { exponent: 3, shadowing: 8 dB } }
sensor: { kind: vibration, every: 30 s }
protocols: { send-all: }
sweep: { nodes.placement.spacing: [100 m, 200 m, 400 m] }
repeat: { seeds: 30 }
`;
const file = temporary.write("range.yaml", RANGE);

async function sweepJson(...words) {
  const { code, stdout } = await called("sweep", ...words, "--json");
  return { code, study: JSON.parse(stdout).study };
}

describe("a sweep over distance", () => {
  it("counts seeds with the node out of range as a PDR of 0, and warns once", async () => {
    const { code, study } = await sweepJson(file, "--out", at("range"));
    expect(code).toBe(0);
    expect(study.failures).toEqual([]);
    const meanPdrs = study.arms.map(({ worlds }) => worlds.reduce((sum, one) => sum + one.deliveryRatio, 0) / 30);
    expect(meanPdrs.map((mean) => mean.toFixed(2))).toEqual(["0.53", "0.19", "0.04"]);
    const warnings = study.diagnostics.filter(({ level, code }) => level === "warning" && /range|reach/.test(code));
    // Seeds out of range at each of the three distances.
    expect(warnings.map(({ values }) => values.counts.map(Number.parseFloat))).toEqual([[13, 23, 28]]);
    const { exampleCell, exampleSeed } = warnings[0].values;
    expect(study.arms[exampleCell].worlds[study.seeds.indexOf(exampleSeed)].nodesOutOfRange).toBe(1);
    expect(textsOf(await loadStoredStudy(at("range")))).toEqual(textsOf(study));
  });

  it("repeats such a seed with run --cell, in a folder that replay verifies", async () => {
    // Cell 2 is 400 m, and "1/2" is the second seed.
    const { code, stdout } = await called("run", at("range"), "--cell=2", "--seed=1/2", "--json", "--out", at("one"));
    const { digest, metrics } = JSON.parse(stdout).protocols["send-all"];
    const rows = JSON.parse((await called("results", at("range"), "--json")).stdout);
    expect(code).toBe(0);
    expect(metrics.deliveryRatio).toBe(0);
    expect(digest).toBe(rows.find(({ cell, seed }) => cell === 2 && seed === "1/2").digest);
    expect((await called("replay", at("one"), "--verify")).code).toBe(0);
  });

  it("a single run simulates such a seed too, unless the scenario refuses it", async () => {
    const far = [file, "--seed=1/2", "--set", "nodes.placement.spacing=400 m"];
    expect((await called("run", ...far)).code).toBe(0);
    expect((await called("run", ...far, "--set", "outOfRange=refuse")).code).toBe(2);
  });

  it("fails those seeds with outOfRange: refuse, and gives the others the same results", async () => {
    const near = ["--set", "nodes.placement.spacing=100 m"];
    const refused = await sweepJson(file, ...near, "--set", "outOfRange=refuse", "--out", at("refused"));
    const [{ worlds }] = (await sweepJson(file, ...near, "--out", at("range"))).study.arms;
    expect(refused.code).toBe(1);
    expect(refused.study.failures).toHaveLength(13);
    expect(worlds.filter((one) => !one.nodesOutOfRange)).toMatchObject(refused.study.arms[0].worlds.filter(Boolean));
    expect((await called("report", at("refused"), "--metric", "pdr")).code).toBe(0);
  });

  it.each(["--faults", "--flip"])("runs with %s although its first seed is out of range", async (flag) => {
    const far = ["--set", "nodes.placement.spacing=9 km", "--seeds=2"];
    const { code, study } = await sweepJson(file, ...far, flag, "--out", at(flag));
    expect(code).toBe(0);
    expect(study.failures).toEqual([]);
  });
});

const far = { count: 2, placement: { kind: "line", spacing: "200 km" } };
const disconnected = { nodes: { count: 2 }, topology: { kind: "random-geometric", radius: 0.001 } };
const lpl = { kind: "ieee802154", listening: "lpl" };
const ON_ANY_RADIO = ["send-all", "bluetooth-mesh"];
const USUAL = [
  ...ON_ANY_RADIO,
  "resonance",
  "resonance-por",
  "resonance-aligned",
  "mqtt",
  "mqtt-sn",
  "coap",
  "meshtastic",
  "meshcore",
];

it.each([
  ["IEEE 802.15.4", { nodes: far, radio: lpl }, USUAL],
  ["sleepy leaves", { nodes: { ...far, mains: "relays" }, radio: "ieee802154" }, USUAL],
  ["sleepy leaves and RPL", { nodes: { ...far, mains: "relays" }, radio: "ieee802154", routing: "rpl" }, USUAL],
  ["CSL leaves", { nodes: { ...far, mains: "relays" }, radio: { kind: "ieee802154", leaves: "csl" } }, USUAL],
  ["RPL and TLS", { nodes: far, radio: lpl, routing: "rpl", security: "tls" }, USUAL],
  ["LoRa", { nodes: { ...far, board: "rak4631" }, radio: { kind: "lora", preset: "LongFast" } }, [...USUAL, "lorawan"]],
  ["Wi-Fi", { nodes: { ...far, board: "esp32" }, radio: { kind: "wifi", sleep: "deep" } }, USUAL],
  ["Bluetooth LE", { nodes: far, radio: "ble", oversizedMessages: "simulate" }, ON_ANY_RADIO],
  ["disconnected links", disconnected, [...USUAL, "latent-stream"]],
  ["disconnected radios", { ...disconnected, radio: lpl }, USUAL],
])("with %s, every protocol has a PDR of 0 when out of range, in a run as in a sweep", async (_, network, names) => {
  const scenario = {
    title: "Out of range",
    duration: "10 min",
    warmup: "0 s",
    channel: { environment: "ideal" },
    sensor: { kind: "vibration", every: "60 s" },
    encoder: { kind: "level-hdc", range: ["0 Hz", "200 Hz"] },
    protocols: Object.fromEntries(
      names.map((name) => [name, name.startsWith("resonance") ? { threshold: 0.35 } : null]),
    ),
    ...network,
  };
  const { study } = await sweep(scenario);
  const expected = names.map((protocol) => ({ protocol, worlds: [{ deliveryRatio: 0, settledDeliveryRatio: 0 }] }));
  expect(study.arms).toMatchObject(expected);
  expect(textsOf(study).filter((one) => one.includes("1 of 1 seeds"))).toHaveLength(1);
  const single = runDerived(JSON.stringify(scenario));
  expect(names.map((name) => single.protocols[name].metrics.deliveryRatio)).toEqual(names.map(() => 0));
});

it("obstacles that cut off a sleeping leaf give a run the sweep's result, and a warning", async () => {
  const store = {
    duration: "20 min",
    nodes: { count: 12, placement: { kind: "grid", spacing: "25 m" } },
    channel: { environment: "office" },
    radio: { kind: "ieee802154", listening: "sleepy-leaf" },
    sensor: { kind: "vibration", every: "60 s" },
    protocols: ["send-all"],
  };
  const { study } = await sweep({ ...store, repeat: { seeds: 8 } });
  const runs = study.seeds.map((seed) => runDerived(JSON.stringify({ ...store, seed })));
  const swept = study.arms[0].worlds;
  expect(runs.map(({ protocols }) => protocols["send-all"].metrics.deliveryRatio)).toEqual(
    swept.map(({ deliveryRatio }) => deliveryRatio),
  );
  const isWarned = runs.map(({ diagnostics }) => diagnostics.some(({ code }) => code === "unreachable-nodes"));
  expect(isWarned).toEqual(swept.map(({ deliveryRatio }) => deliveryRatio < 0.95));
  expect(new Set(isWarned).size).toBe(2);
});

it.each(["10 m", "9 km"])("the page's command runs at %s", async (spacing) => {
  const folder = at(`page-${spacing}`);
  await sweepJson(file, "--set", `nodes.placement.spacing=${spacing}`, "--seeds=2", "--out", folder);
  const { options } = (await loadExampleRun(folder, concludeStudy(await loadStoredStudy(folder))))!;
  const words = execFileSync("sh", ["-c", `printf '%s\\n' ${options}`], { encoding: "utf8" }).split("\n");
  expect((await called("run", join(folder, "scenario.yaml"), ...words.slice(0, -1))).code).toBe(0);
});
