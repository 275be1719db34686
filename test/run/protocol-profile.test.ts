/** What follows from a protocol's description, for modules, presets and the bare phase lock. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { loadScenario, run } from "../../src/index.ts";
import { parseScenario } from "../../src/loader/load.ts";
import { build } from "../../src/run/setup/build.ts";
import { upgradeScenario } from "../../src/run/store/upgrade-scenario.ts";
import { builtInCatalogues } from "../../src/scenario/built-in-catalogues.ts";
import { codesOf } from "../support/diagnostics.ts";
import { runDerived } from "../support/scenarios.ts";

const folder = mkdtempSync(join(tmpdir(), "protocol-profile-"));
afterAll(() => rmSync(folder, { recursive: true }));
let modules = 0;

/** Writes a module that sends each change along the routes. @param members further ones of its definition */
function moduleWith(members: string, name = `module-${modules++}`): string {
  const path = join(folder, `${name}.mjs`);
  writeFileSync(
    path,
    `import { decodeReading, defineProtocol, encodeReading } from "resonance-sim/protocol";
export default defineProtocol({
  summary: "Sends each change to the gateway.",
  parameters: {
    threshold: { type: "quantity", dimension: "sensor", doc: "The change that is sent.", default: "0" },
    floods: { type: "boolean", doc: "Selects its needs.", default: false },
  },
  ${members}
  node(host, { threshold }) {
    let last = Number.NaN;
    const pass = (frame) => host.send(host.nextHopToGateway(), frame, 0);
    return {
      onSample(block, index, takenAtUs) {
        const value = block.values[index];
        if (Math.abs(value - last) <= threshold) return;
        last = value;
        const timestampMs = Math.floor(takenAtUs / 1000);
        host.published(block.firstOrdinal + index, timestampMs);
        pass(encodeReading({ node: host.name, timestampMs, value, hopsLeft: 0 }, host.codec));
      },
      onFrame(frame) {
        const reading = decodeReading(frame, host.codec);
        if (host.isGateway) host.deliver(reading.node, reading.timestampMs, reading.value, 0);
        else pass(frame);
      },
    };
  },
});`,
  );
  return path;
}

const ROUTED = "needs: { routes: true },";
const BY_SETTING = "traits: ({ floods }) => ({ needs: floods ? { broadcast: true } : { routes: true } }),";
const BY_AUDIENCE = `traits: (_, { audience }) => ({ needs: { routes: audience === "sink" } }),`;
const episode = { every: "10 min", lasts: "2 min", magnitude: ["15 Hz", "30 Hz"] };
const SITE = {
  duration: "20 min",
  nodes: { count: 3, placement: { kind: "line", spacing: "10 m" } },
  channel: { environment: "ideal" },
  radio: { kind: "ieee802154", listening: "lpl" },
  sensor: { kind: "episodes", every: "30 s", baseline: "50 Hz", noise: "2 Hz", episode },
};
const resultOf = (protocols: object, site = {}) => run(loadScenario({ ...SITE, ...site, protocols })).result;
const load = (protocols: object, site = {}) =>
  parseScenario({ data: { ...SITE, ...site, protocols } }, { file: "test.yaml" });

describe("a module", () => {
  it("keeps its threshold if its file is named like Resonance", () => {
    const [plain, named] = ["lite", "resonance-lite"].map((name) => {
      const mine = { from: moduleWith(ROUTED, name), threshold: "7 Hz" };
      return resultOf({ resonance: { threshold: "7 Hz" }, mine }).protocols.mine;
    });
    expect(named.filter).toMatchObject({ value: "7 Hz" });
    expect(named.digest).toBe(plain.digest);
  });

  it.each([
    ["declares routes", ROUTED, true],
    ["returns them from traits", BY_SETTING, true],
    ["declares nothing", "", false],
  ])("on Wi-Fi beside MQTT does not depend on a third row, if it %s", (_, members, sharesLink) => {
    const rows = { "mqtt-deadband": { delta: "7 Hz" }, mine: { from: moduleWith(members), threshold: "7 Hz" } };
    const [two, three] = [rows, { ...rows, deadband: { delta: "7 Hz" } }].map((all) =>
      resultOf(all, { radio: { kind: "wifi", sleep: "deep" } }),
    );
    expect(two.protocols.mine.digest).toBe(three.protocols.mine.digest);
    const alone = resultOf({ mine: rows.mine }, { radio: { kind: "wifi", sleep: "deep" } });
    expect(two.protocols.mine.digest !== alone.protocols.mine.digest).toBe(sharesLink);
    expect(two.diagnostics.some(({ code, path }) => code === "no-effect" && path === "radio.link")).toBe(!sharesLink);
  });

  it("that opens streams takes Resonance to its access point, as MQTT does", () => {
    const mine = { from: moduleWith("needs: { routes: true, streams: true },") };
    const { scenario } = load({ mine, resonance: { threshold: "7 Hz" } }, { radio: { kind: "wifi", sleep: "deep" } });
    expect(scenario.settings.radio.link).toBe("access-point");
  });

  it.each([
    ["declares routes", ROUTED, {}, {}, true],
    ["declares nothing", "", {}, {}, true],
    ["declares broadcasts", "needs: { broadcast: true },", {}, {}, false],
    ["has a MAC of its own", "traits: () => ({ usesPhy: true }),", {}, {}, false],
    ["needs routes by default", BY_SETTING, {}, {}, true],
    ["floods by a setting", BY_SETTING, { floods: true }, {}, false],
    ["needs routes for a sink", BY_AUDIENCE, {}, {}, true],
    [
      "needs none for this audience",
      BY_AUDIENCE,
      {},
      { audience: "all", nodes: { ...SITE.nodes, gateways: 1 } },
      false,
    ],
    ["decides by the built network", "traits: (_, { nodes }) => ({ needs: { routes: nodes > 2 } }),", {}, {}, true],
  ])("has its routes repaired where a relay fails, or not, if it %s", (_, members, own, site, isRepaired) => {
    const faults = [{ kind: "down", who: ["node-1"], at: "15 min" }];
    const { scenario } = load({ mine: { from: moduleWith(members), ...own } }, { faults, ...site });
    const [{ protocol }] = build(scenario, () => "").protocols;
    expect(protocol.routes).toBe(isRepaired ? "repaired" : "precomputed");
  });

  it("keeps its own link in a stored scenario, which has that written out", () => {
    const rows = { mqtt: {}, mine: { from: moduleWith(ROUTED) } };
    const stored = resultOf(rows, { radio: "wifi", resolved: true });
    const alone = resultOf({ mine: rows.mine }, { radio: "wifi", resolved: true });
    expect(stored.protocols.mine.digest).toBe(alone.protocols.mine.digest);
  });
});

describe("the bare phase lock", () => {
  const radio = { kind: "ieee802154", listening: { kind: "lpl", interval: "1 s" } };
  const site = { radio, duration: "2 h", warmup: "1 h", sensor: { ...SITE.sensor, every: "2 h" } };

  it("is steered, and costs what the lock within Resonance costs", () => {
    const silent = { kind: "resonance", threshold: "7 Hz", heartbeat: "off" };
    const steered = { kind: "por", radio: { listening: { phase: "steered" } } };
    const { protocols } = resultOf({ por: {}, steered, unlocked: silent, locked: { ...silent, phase: {} } }, site);
    expect(protocols.por.digest).toBe(protocols.steered.digest);
    const costOf = (name: string) => protocols[name].metrics.energyJ - protocols.unlocked.metrics.energyJ;
    expect(costOf("por") / costOf("locked")).toBeGreaterThan(0.8);
    expect(costOf("por") / costOf("locked")).toBeLessThan(1.25);
  });

  it("is warned about where the radio does not follow it, as in a stored scenario", () => {
    const warned = (more: object) => codesOf(resultOf({ por: {} }, { duration: "2 min", ...more }).diagnostics);
    expect(warned({ resolved: true })).toContain("phase-not-followed");
    expect(warned({})).not.toContain("phase-not-followed");
  });
});

describe.each([
  ["resonance-por", { phase: {} }],
  ["resonance-aligned", { alignment: { with: "gateway" }, vector: "i8" }],
])("the preset %s", (kind, writtenOut) => {
  const both = (own: object) => [
    { kind, ...own },
    { kind: "resonance", ...writtenOut, ...own },
  ];

  it("differs from resonance only in its defaults", () => {
    const { resonance, [kind]: preset } = builtInCatalogues.protocols;
    const withoutDefaults = ({ summary, source, parameters, ...rest }) => ({
      ...rest,
      parameters: JSON.stringify(parameters, (key, value) => (["default", "source"].includes(key) ? undefined : value)),
    });
    expect(withoutDefaults(preset)).toEqual(withoutDefaults(resonance));
  });

  it.each([
    ["in a list", { threshold: "7 Hz" }, {}],
    ["under compare", {}, { compare: { deadband: "7 Hz", only: ["mqtt"] }, audience: "all" }],
  ])("gets the settings of its written-out form %s", (_, own, site) => {
    const [preset, plain] = both(own).map((x) => load({ x }, site).scenario.settings.protocols.x);
    expect(preset).toEqual({ ...plain, kind });
  });

  const bluetooth = {
    ...SITE,
    radio: "ble",
    encoder: { kind: "level-hdc", range: ["20 Hz", "80 Hz"], dimensions: 64 },
  };
  const runOn = (x: object, more = {}) => runDerived(JSON.stringify({ ...bluetooth, ...more, protocols: { x } }));

  it("is refused on Bluetooth, like its written-out form", () => {
    for (const x of both({ threshold: 0.1 }))
      expect(() => runOn(x)).toThrow(expect.objectContaining({ name: "SetupError", path: ["protocols", "x"] }));
  });

  it("still runs on Bluetooth from a scenario that 0.17.0 stored", () => {
    const { readable } = load({ x: { kind, threshold: 0.1 } }, bluetooth).scenario;
    const stored = Object.entries(readable).map(([key, value]) => `${key}: ${JSON.stringify(value)}\n`);
    const origin = { version: "0.17.0", readDiagnostics: () => [] };
    const upgraded = upgradeScenario(stored.join(""), origin);
    expect(runDerived(upgraded).protocols.x.metrics.deliveries).toBe(0);
    expect(upgradeScenario(upgraded, origin)).toBe(upgraded);
  });
});
