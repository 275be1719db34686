/**
 * Small scenarios, from one level of each factor (a row). The levels come from the catalogues, so a new kind joins with its
 * defaults. If it requires a setting, add an example to `requiredSettings`.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { trafficGenerators } from "../../../models/sensor/traffic.ts";
import { macModes } from "../../../sim/radio/ieee802154/modes/catalogue.ts";
import { validateScenario } from "../../../src/features/validate/index.ts";
import { loadScenario, run } from "../../../src/index.ts";
import { builtInCatalogues as catalogues } from "../../../src/scenario/built-in-catalogues.ts";
import { scenarioDescription } from "../../../src/scenario/description.ts";
import { build } from "../../../src/tools/build-firmware.ts";
import { root } from "../../../src/tools/project.ts";
import { hasClang } from "../../platform/node/guests/firmware/toolchain.ts";

const { settings } = scenarioDescription;
const faultKinds = settings.faults.of.catalogue;
const byKind = (catalogue: object) => Object.fromEntries(Object.keys(catalogue).map((kind) => [kind, { kind }]));

const PROTOCOLS = {
  ...byKind(catalogues.protocols),
  "mqtt-qos2": { kind: "mqtt", qos: 2, cleanSession: false },
  gossip: { kind: "resonance", route: "flood" },
  "full-stack": { kind: "resonance", route: "flood", framing: "v-frame", alignment: { with: "neighbour" }, phase: {} },
  module: { from: join(import.meta.dirname, "guests/module.mjs") },
  program: { program: join(import.meta.dirname, "guests/program.mjs") },
  ...(hasClang && { firmware: { firmware: "./firmware/firmware.wasm" } }),
};

const { ieee802154: _, ...otherRadios } = catalogues.radios;
const RADIOS = {
  ...Object.fromEntries(Object.keys(macModes).map((listening) => [listening, { kind: "ieee802154", listening }])),
  ...byKind(otherRadios),
  "sleepy-leaf": { kind: "ieee802154", listening: { kind: "sleepy-leaf", pollInterval: "5 s" } },
  // Without a link or a preset, the list of protocols would choose the network.
  wifi: { kind: "wifi", link: "esp-now", sleep: "deep" },
  lora: { kind: "lora", preset: "ShortFast" },
  lorawan: { kind: "lora", preset: "DR5" },
  "lorawan-adr": { kind: "lora", preset: "DR5", adaptive: true },
  "wifi-awake": { kind: "wifi", link: "esp-now", sleep: "off" },
  links: undefined,
};

/** Beside a sensor, they are those of a second, generated workload. */
const ENDPOINTS = {
  downlink: { from: "gateways", to: "random" },
  "node-to-node": { from: "node-1", to: "random" },
  multicast: { from: "node-2", to: ["node-1", "node-5", "gateway"] },
};

// The windows of a recording need a model that is trained on it; `bearing` has one, and stands for them.
const sensors = Object.keys(catalogues.sensors).filter((kind) => kind !== "windows");

export const FACTORS = {
  protocol: Object.keys(PROTOCOLS),
  radio: Object.keys(RADIOS),
  workload: [...sensors, ...(sensors.includes("text") ? ["questions"] : []), ...Object.keys(trafficGenerators)],
  routing: [...settings.routing.options] as string[],
  mobility: Object.keys(catalogues.mobilities),
  fault: ["none", "gateway-down", ...Object.keys(faultKinds)],
  gateways: ["0", "1", "2"],
  subscribers: ["sink", "all"],
  security: [...settings.security.options] as string[],
  layout: ["one-hop", "multi-hop"],
  destinations: ["none", ...Object.keys(ENDPOINTS)],
  silent: ["none", "first"],
  battery: ["lasts", "empties", "solar"],
  processing: ["none", "short", "long"],
  scope: ["own", "mesh"],
  loss: ["none", "independent", "bursts"],
};
export type Factor = keyof typeof FACTORS;
export type Row = { readonly [factor in Factor]: string };
export const FACTOR_NAMES = Object.keys(FACTORS) as Factor[];

export const PLAIN: Row = {
  ...{ protocol: "send-all", radio: "always-on", workload: "episodes", routing: "known", mobility: "none" },
  ...{ fault: "none", gateways: "1", subscribers: "sink", security: "none", layout: "one-hop", destinations: "none" },
  ...{ silent: "none", battery: "lasts", processing: "none", scope: "own", loss: "none" },
};

/** The levels in which a row differs from the plain one. */
export const labelOf = (row: Row) =>
  FACTOR_NAMES.flatMap((factor) => (row[factor] === PLAIN[factor] ? [] : `${factor}=${row[factor]}`)).join(" ");

/** Gives a row the plain level of each factor that its protocol does not read. */
export function withoutIdleLevels(row: Row): Row {
  const { kind } = PROTOCOLS[row.protocol];
  const parameters = catalogues.protocols[kind]?.parameters ?? {};
  const encodes = "threshold" in parameters || kind === "asking" || (row.workload === "bearing" && "of" in parameters);
  return {
    ...row,
    ...(!encodes && { processing: PLAIN.processing }),
    ...(parameters.filter?.members.scope === undefined && { scope: PLAIN.scope }),
  };
}

/** Rows that `validate` accepts. They shrink towards the plain one. */
export function arbitraryRow(levels: Partial<typeof FACTORS> = {}): fc.Arbitrary<Row> {
  const arbitraries = Object.entries({ ...FACTORS, ...levels }).map(([factor, all]) => [
    factor,
    fc.constantFrom(...all.toSorted((a, b) => Number(b === PLAIN[factor]) - Number(a === PLAIN[factor]))),
  ]);
  return fc
    .record<Row>(Object.fromEntries(arbitraries))
    .map(withoutIdleLevels)
    .filter((row) => isAccepted(scenarioOf(row)));
}

/** A time in sampling periods, which are long enough to leave the channel uncongested. Saturated runs must be short. */
export function periods({ radio, workload }: Row, count: number): string {
  return `${(count * (radio.startsWith("lora") ? 600 : 30)) / (workload === "saturated" ? 60 : 1)} s`;
}

/** Examples of the settings that a kind requires. */
function requiredSettings({ parameters }, row: Row) {
  const examples = {
    ...{ every: periods(row, 1), onTime: periods(row, 3), offTime: periods(row, 2), size: "12 B" },
    ...{ speed: "1 m/s", path: "./tracks.txt", file: "./readings.csv", noise: 1 },
    delta: { quantities: 0.1, bearing: 0.2, text: 0, questions: 0 }[row.workload] ?? 2,
    quantities: ["t", "h"].map((name) => ({ name, range: [0, 100] })),
  };
  const isRequired = (name: string) =>
    name in parameters && parameters[name].default === undefined && !parameters[name].optional;
  return Object.fromEntries(Object.entries(examples).filter(([name]) => isRequired(name)));
}

function workloadOf(row: Row) {
  const every = periods(row, 1);
  const fault = { every: periods(row, 6), lasts: periods(row, 3) };
  const levels = { kind: "level-hdc", dimensions: 32, range: [0, 100] };
  const letters = { kind: "letter-grams", dimensions: 32 };
  if (row.workload in trafficGenerators)
    return { traffic: { kind: row.workload, ...requiredSettings(trafficGenerators[row.workload], row) } };
  if (row.workload === "questions")
    return { sensor: { kind: "text", questions: { every } }, encoder: { ...letters, form: "steps" } };
  const model = catalogues.sensors[row.workload];
  const [own, encoder = levels] = {
    episodes: [{ episode: fault, jitter: every }],
    csv: [{ speedup: 600 / Number.parseFloat(every) }],
    quantities: [{ machine: { every, fault } }, { kind: "level-bundle", dimensions: 32 }],
    text: [{ machine: { every, matter: periods(row, 4), fault } }, letters],
    bearing: [{}, { kind: "trained", model: join(root, "scenarios/data/bearing-encoder.json") }],
  }[row.workload] ?? [{}];
  const sensor = {
    kind: row.workload,
    ...requiredSettings(model, row),
    ...("every" in model.parameters && { every }),
    ...own,
  };
  return { sensor, encoder };
}

function addressedTrafficOf(row: Row) {
  const commands = { kind: "poisson", every: periods(row, 1), size: "8 B" };
  const generator = row.workload in trafficGenerators ? workloadOf(row).traffic : commands;
  return row.destinations !== "none" && { traffic: { ...generator, ...ENDPOINTS[row.destinations] } };
}

/** A row's protocol, with messages that are small enough for most radios. */
export function protocolOf(row: Row): object {
  const entry = PROTOCOLS[row.protocol];
  const model = catalogues.protocols[entry.kind];
  if (model === undefined) return entry;
  const hasWindows = row.workload === "bearing";
  const floods =
    entry.route === "flood" || model.profile.takesAllParts || row.subscribers === "all" || row.gateways === "0";
  return {
    ...requiredSettings(model, row),
    ...("threshold" in model.parameters && { threshold: 0.02 }),
    // Some laws let the nodes move, which asks for it.
    ...(floods && "route" in model.parameters && { ttl: "auto" }),
    ...(row.scope !== "own" && model.parameters.filter?.members.scope && { filter: { scope: row.scope } }),
    ...(hasWindows && "of" in model.parameters && "delta" in model.parameters && { of: "features", delta: 0.2 }),
    ...{
      "latent-stream": { dimensions: 16, tokens: 1 },
      inference: { model: "tinyllama-1.1b", prompt: 1, answer: 1, handling: "1 s" },
      asking: { who: "gateway", weights: 256 },
    }[entry.kind],
    // The default timers would fire far too often in the hours of a LoRa run.
    ...(row.radio.startsWith("lora") &&
      { por: { period: "2.5 s" }, "latent-stream": { retryAfter: "20 s" } }[entry.kind]),
    // A saturated neighbour can hold up a relay until the firmware's 160 entries have forgotten the packet.
    ...(row.workload === "saturated" && entry.kind === "meshtastic" && { seenCache: 4096 }),
    ...entry,
  };
}

/** A fault hits one node for two periods. */
function faultOf(row: Row) {
  const kind = row.fault === "gateway-down" ? "down" : row.fault;
  return {
    ...{ kind, who: row.fault === "gateway-down" ? "gateways" : "all", pick: 1, at: periods(row, 10) },
    ...("for" in faultKinds[kind].parameters && { for: periods(row, 2) }),
    ...requiredSettings(faultKinds[kind], row),
    ...{
      clock: { ahead: "1 s" },
      "sensor-drift": { offset: 5 },
      babbling: { interval: periods(row, 0.02) },
      replaying: { age: periods(row, 2) },
    }[kind],
  };
}

/**
 * An accelerator whose wake-up sets the processing time. Only windows may take longer than their period, since they can be dropped.
 * Other samples must keep up on average, so a long time exceeds only the short gaps of jitter and bursts.
 */
function acceleratorOf(row: Row) {
  const longPeriods = row.workload === "bearing" ? 1.5 : 0.7;
  return { kind: "mcu-dsp", wakeUp: periods(row, row.processing === "short" ? 0.05 : longPeriods) };
}

function lossOf(row: Row) {
  return {
    independent: { kind: "bernoulli", rate: "10 %" },
    bursts: { kind: "gilbert-elliott", rate: "10 %", burst: periods(row, 1) },
  }[row.loss];
}

function siteOf(row: Row) {
  const radio = RADIOS[row.radio];
  const isWide = row.layout === "multi-hop";
  const loss = lossOf(row);
  // Links without airtime or retries have a link layer of their own.
  const link = { kind: "lossy", loss, ...(row.loss === "independent" && { bitRate: "unlimited", retries: 0 }) };
  if (radio === undefined) return { topology: { kind: isWide ? "line" : "complete", ...(loss && { link }) } };
  // The ends of this line are two hops from the gateway. The other radios' devices do not relay, or reach much further.
  const placement =
    isWide && radio.kind === "ieee802154"
      ? { kind: "line", spacing: "44 m" }
      : { kind: "grid", spacing: isWide ? "12 m" : "6 m" };
  return { radio, channel: { pathLoss: { shadowing: "0 dB" }, ...(loss && { loss }) }, placement };
}

const plainCurrentsA = new Map<string, number>();

/** The panel's power, per ampere of a node's current, that supplies about half of that current at noon on the equator. */
const PANEL_W_PER_A = 4;

/** A battery that the plain row empties in the first half of its run. The radios' currents are too far apart for one capacity. */
function smallBatteryOf(row: Row): object {
  const { radio } = row;
  if (!plainCurrentsA.has(radio)) {
    const { result } = run(loadScenario(fileOf(scenarioOf({ ...PLAIN, radio }))));
    plainCurrentsA.set(radio, result.protocols.subject.metrics.meanCurrentA!);
  }
  const currentA = plainCurrentsA.get(radio)!;
  const isSolar = row.battery === "solar";
  const chargeC = currentA * Number.parseFloat(periods(row, isSolar ? 4 : 15));
  const solar = { panel: `${(currentA * PANEL_W_PER_A).toFixed(9)} W`, latitude: 0, clearness: "50 %" };
  return { kind: "linear", capacity: `${(chargeC / 3.6).toFixed(9)} mAh`, ...(isSolar && { solar }) };
}

export function scenarioOf(row: Row) {
  const groups = [
    ...(row.silent === "first" ? [{ who: ["node-1"], sensor: "none" }] : []),
    ...(row.battery !== "lasts" ? [{ who: ["node-2"], battery: smallBatteryOf(row) }] : []),
  ];
  const { placement, ...site } = siteOf(row) as { placement?: object };
  const mobility = {
    kind: row.mobility,
    ...requiredSettings(catalogues.mobilities[row.mobility], row),
    // A new course every second would take most of the time of a LoRa run.
    ...(row.mobility === "gauss-markov" && row.radio.startsWith("lora") && { every: "20 s" }),
  };
  return {
    title: "A combination",
    // A solar node stays down for at least one whole step of the sun, which is 10 min.
    duration: periods(row, row.battery === "solar" ? 50 : 30),
    ...(row.battery === "solar" && { epoch: "2026-03-21T11:00:00Z" }),
    warmup: periods(row, 8),
    nodes: {
      ...{ count: row.workload === "published-vibration" ? 1 : 5, gateways: Number(row.gateways), placement },
      ...(row.mobility !== "none" && { mobility }),
      ...(groups.length > 0 && { groups }),
      ...(row.processing !== "none" && { accelerator: acceleratorOf(row) }),
      ...(row.protocol === "inference" && { board: "raspberry-pi-4" }),
    },
    ...site,
    ...workloadOf(row),
    ...addressedTrafficOf(row),
    ...{ routing: row.routing, security: row.security, audience: row.subscribers },
    ...(row.fault !== "none" && { faults: [faultOf(row)] }),
    protocols: { subject: protocolOf(row) },
  };
}

let folder: string | undefined;

function createInputs(): string {
  const made = mkdtempSync(join(tmpdir(), "resonance-composition-"));
  const readings = Array.from(
    { length: 200 },
    (_, i) => `${new Date(1.7e12 + i * 600_000).toISOString()},${20 + ((i * 7) % 30)}`,
  );
  writeFileSync(join(made, "readings.csv"), ["timestamp,value", ...readings].join("\n"));
  writeFileSync(join(made, "tracks.txt"), "0 1 1 600 20 5");
  if (hasClang) build(join(made, "firmware"), (example) => example);
  return made;
}

/** Writes a file beside the input files, and returns its path. */
export function writeInput(name: string, text: string): string {
  folder ??= createInputs();
  const file = join(folder, name);
  writeFileSync(file, text);
  return file;
}

/** Writes a scenario in place of the previous one. */
export const fileOf = (scenario: object) => writeInput("scenario.yaml", JSON.stringify(scenario));

export function removeFiles(): void {
  if (folder !== undefined) rmSync(folder, { recursive: true });
  folder = undefined;
}

export const isAccepted = (scenario: object) => validateScenario(fileOf(scenario), []).isValid;
