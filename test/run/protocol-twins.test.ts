/** A protocol's twin is its model under another name. No result may tell the two apart. */
import { readFileSync } from "node:fs";
import { afterAll, describe, expect, it } from "vitest";
import { resultDocument } from "../../src/features/answer/index.ts";
import { parseScenario } from "../../src/loader/load.ts";
import { run } from "../../src/run/run.ts";
import { builtInCatalogues, protocolFamilies } from "../../src/scenario/built-in-catalogues.ts";
import { scenarioDescription } from "../../src/scenario/description.ts";
import { isResonance } from "../../src/scenario/protocol-profile.ts";
import { root } from "../../src/tools/project.ts";
import { hasKind } from "../support/kinds.ts";

const MODELS = builtInCatalogues.protocols;
const KINDS = Object.keys(MODELS);
const CATALOGUES = [MODELS, scenarioDescription.protocol.catalogue, ...Object.values(protocolFamilies)];
const twins = new Set<string>();

/** Enters a kind again, under a name that suggests the other side. It is hidden from lists, which messages quote. */
function twinOf(kind: string, changes = {}): string {
  const name = `${isResonance(kind) ? "mqtt" : "resonance"}-twin-${twins.size}x`;
  twins.add(name);
  for (const catalogue of CATALOGUES.filter((catalogue) => kind in catalogue))
    Object.defineProperty(catalogue, name, { value: { ...catalogue[kind], ...changes }, configurable: true });
  return name;
}

afterAll(() => {
  for (const catalogue of CATALOGUES) for (const name of twins) delete catalogue[name];
});

const episode = { every: "4 min", lasts: "2 min", magnitude: ["15 Hz", "30 Hz"] };
const sensor = { kind: "episodes", every: "1 min", baseline: "50 Hz", noise: "2 Hz", episode };
const line = (spacing: string) => ({ count: 2, placement: { kind: "line", spacing } });
const lpl = { kind: "ieee802154", listening: { kind: "lpl", interval: "500 ms" } };
const readings = { duration: "6 min", sensor, nodes: line("20 m"), channel: { environment: "ideal" }, radio: lpl };

/** Each has rivals where the comparison or a shared link depends on them. */
const SITES = {
  "low-power listening": { ...readings, protocols: { mqtt: {}, resonance: { threshold: "7 Hz" } } },
  "all subscribe": { ...readings, audience: "all" },
  "moving subscribers": {
    ...readings,
    audience: "all",
    nodes: { ...readings.nodes, mobility: { kind: "gauss-markov", speed: "1 m/s" } },
  },
  "a relay fails": { ...readings, faults: [{ kind: "down", who: ["node-1"], at: "4 min" }] },
  "Wi-Fi beside MQTT": { ...readings, radio: { kind: "wifi", sleep: "deep" }, protocols: { mqtt: {} } },
  "Wi-Fi beside raw UDP": { ...readings, radio: { kind: "wifi", sleep: "deep" }, protocols: { "send-all": {} } },
  LoRa: { ...readings, nodes: line("300 m"), radio: "lora" },
  Bluetooth: { ...readings, nodes: line("5 m"), radio: "ble" },
};

/** For the kinds that run on none of those. */
const OWN_SITES = {
  "label-on-change": {
    ...readings,
    sensor: { kind: "bearing", every: "1 min" },
    encoder: { kind: "trained", model: `${root}/scenarios/data/bearing-encoder.json` },
  },
  ...(hasKind("asking") && {
    asking: {
      ...readings,
      sensor: { kind: "text", questions: { every: "1 min" } },
      encoder: { kind: "letter-grams", dimensions: 32, form: "steps" },
    },
  }),
  ...(hasKind("inference") && {
    inference: { duration: "1 min", nodes: { count: 2, gateways: 0, board: "raspberry-pi-4" }, topology: "line" },
  }),
};

/** What a kind must state. The threshold is in the sensor's unit, which only Resonance's side converts. */
function settingsOf(kind: string): object {
  const own = {
    asking: { who: "gateway", weights: 256 },
    inference: { model: "tinyllama-1.1b", prompt: 1, answer: 1 },
    "latent-stream": { dimensions: 32 },
  };
  const { parameters } = MODELS[kind];
  const filter = ["delta", "threshold"].find((key) => key in parameters);
  return { ...(filter && { [filter]: "7 Hz" }), ...own[kind] };
}

/** The questions and refusals of a scenario, or else its derived values and its whole result, with the comparison. */
function outcomeOf(site, kind: string, name = kind) {
  const data = { ...site, protocols: { p: { kind: name, ...settingsOf(kind) }, ...site.protocols } };
  const asOriginal = (outcome: object) => JSON.parse(JSON.stringify(outcome).replaceAll(name, kind));
  const loaded = parseScenario({ data }, { file: "twins.yaml" });
  if (!loaded.ok) return asOriginal({ problems: loaded.problems });
  const { derived, readable } = loaded.scenario;
  try {
    const { protocols, diagnostics, versus } = resultDocument(
      run(loaded.scenario, (path) => readFileSync(path, "utf8")).result,
    );
    return asOriginal({ derived, readable, protocols, diagnostics, versus });
  } catch (error) {
    if (error.name !== "SetupError") throw error;
    return asOriginal({ derived, refusal: error.message });
  }
}

describe("under another name, a protocol gets the same questions, derived values, digests and comparison", () => {
  it.each(KINDS)("%s", (kind) => {
    const twin = twinOf(kind);
    const sites = Object.entries({ ...SITES, ...(kind in OWN_SITES && { "its own": OWN_SITES[kind] }) });
    const outcomes = sites.map(([name, site]) => {
      const original = outcomeOf(site, kind);
      expect(outcomeOf(site, kind, twin), name).toEqual(original);
      return original;
    });
    expect(outcomes.some(({ protocols }) => protocols?.p.digest)).toBe(true);
  });

  it.each([
    ["questions", "deadband", "moving subscribers", { route: () => "tree" }, ({ problems }) => problems],
    ["derived values", "por", "low-power listening", { profile: {} }, ({ derived }) => derived],
    ["digests", "deadband", "Wi-Fi beside MQTT", { route: () => "flood" }, ({ protocols }) => protocols.p.digest],
    ["comparison", "mqtt-sn", "low-power listening", { profile: { transport: "udp" } }, ({ versus }) => versus],
  ])("a twin that misdescribes itself gets other %s", (_, kind, site, changes, partOf) => {
    const original = partOf(outcomeOf(SITES[site], kind));
    expect(original).toBeDefined();
    expect(partOf(outcomeOf(SITES[site], kind, twinOf(kind, changes)))).not.toEqual(original);
  });
});
