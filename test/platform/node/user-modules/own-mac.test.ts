/** Protocols with their own MAC, from a scenario on: the examples of TDMA and CSMA-CA. */
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { hunt, loadScenario, run } from "../../../../src/index.ts";
import { read } from "../../../../src/tools/project.ts";
import { called } from "../../../cli/call.ts";
import { textsOf } from "../../../support/diagnostics.ts";
import { projects } from "./project.ts";

const TDMA = read("scenarios/own/tdma.ts");
const CSMA = read("scenarios/own/csma-ca.ts");
const SCENARIO = `title: A star
duration: 2 min
nodes: { count: 4, placement: { kind: grid, spacing: 10 m, columns: 2 } }
channel: { environment: factory, fading: none }
radio: { kind: ieee802154 }
sensor: { kind: vibration, every: 5 s }
audience: sink
protocols: { mine: { from: ./mac.ts } }
`;
const project = projects();
const fileWith = (module: string, scenario = SCENARIO) =>
  join(project({ "s.yaml": scenario, "mac.ts": module }), "s.yaml");
const resultOf = (module: string, ...set: string[]) =>
  run(loadScenario(fileWith(module), { set }), { isChecked: true }).result;
const starting = (code: string, traits = "usesPhy: true") => `import { defineProtocol } from "resonance-sim/protocol";
export default defineProtocol({ summary: "s", traits: () => ({ ${traits} }), node: (host) => ({ start() { ${code}; } }) });`;

describe("the example TDMA", () => {
  it("delivers while its nodes sleep, unless the guard is too short for the drift", () => {
    const { metrics, violations } = resultOf(TDMA).protocols.mine;
    expect(violations).toEqual([]);
    expect(metrics.deliveryRatio).toBeGreaterThan(0.95);
    const unguarded = resultOf(TDMA, "protocols.mine.guard=1 us").protocols.mine.metrics;
    expect(unguarded.energyJ).toBeGreaterThan(10 * metrics.energyJ);
  });
});

describe("the example CSMA-CA", () => {
  it("has its bytes attributed to layers by their MAC headers", () => {
    const { bytesByLayer, transmissions } = resultOf(CSMA, "nodes.bootSpread=0 s").protocols.mine.metrics;
    const frames = bytesByLayer.link / 17;
    expect(frames).toBeGreaterThanOrEqual(transmissions);
    expect(bytesByLayer).toMatchObject({ application: 18 * frames, acknowledgements: 11 * transmissions, network: 0 });
  });

  it("survives a hunt", async () => {
    const file = fileWith(CSMA);
    await expect(hunt(file, { runs: 60, out: join(file, "../out") })).resolves.toBeDefined();
  });

  it("has the same digest with a trace, and after a checkpoint", async () => {
    const file = fileWith(CSMA);
    const digestOf = async (...words: string[]) =>
      JSON.parse((await called(...words, "--json")).stdout).protocols.mine.digest;
    const [saved, traced] = ["saved", "traced"].map((name) => join(file, "..", name));
    const digest = await digestOf("run", file, "--save-at", "1 min", "--out", saved);
    expect(digest).toBeDefined();
    expect(await digestOf("run", file, "--trace", "--out", traced)).toEqual(digest);
    expect(await digestOf("resume", saved, "--trust-code", "--set", "protocols.mine.queue=9")).toEqual(digest);
    expect(await digestOf("resume", saved, "--trust-code", "--set", "protocols.mine.padding=9")).not.toEqual(digest);
  });
});

describe("a protocol with its own MAC", () => {
  it.each([
    ["wifi", "esp32"],
    ["ble", "nrf52840"],
  ])("is refused with %s", (radio, board) => {
    expect(() => resultOf(TDMA, `radio=${radio}`, `nodes.board=${board}`)).toThrow(/usesPhy.*over the radio/);
  });

  it("is refused over links, and with saturated traffic", () => {
    const links = SCENARIO.replace(/nodes.*radio[^\n]*/s, "nodes: { count: 4 }\ntopology: { kind: line }");
    expect(() => run(loadScenario(fileWith(TDMA, links)))).toThrow(/usesPhy.*abstract links/);
    const saturated = SCENARIO.replace(/sensor.*/, "traffic: { kind: saturated, size: 20 B }");
    expect(() => run(loadScenario(fileWith(TDMA, saturated)))).toThrow(/usesPhy.*saturated/);
  });

  it("is warned once of refused calls, unless the radio was busy", () => {
    const send = (atUs: number) => `host.phy.transmit(Uint8Array.of(7), ${atUs});`;
    const warningsOf = (code: string) => textsOf(resultOf(starting(code))).filter((one) => one.includes("refused"));
    expect(warningsOf(send(0) + send(0))).toEqual([]);
    expect(warningsOf(`${send(1)} host.phy.configure({ powerDbm: 30 })`)).toEqual([
      expect.stringMatching(/transmit.*5 in all.*192 µs.*configure.*radio\.txPower/),
    ]);
  });

  it("has the built-in MAC's settings among its assumptions only beside a protocol that uses them", () => {
    const isListed = (...set: string[]) =>
      /radio\.listening|segmentSize/.test(resultOf(TDMA, ...set).assumptions.join());
    expect([isListed(), isListed("protocols.other={ kind: mqtt }", "radio.listening=lpl")]).toEqual([false, true]);
  });

  it("bypasses the built-in MAC's settings, and is warned of them", () => {
    const changed = resultOf(TDMA, "radio.retries=1", "security=link");
    expect(changed.protocols.mine.digest).toEqual(resultOf(TDMA).protocols.mine.digest);
    expect(textsOf(changed).join()).toContain("radio.retries, security");
  });

  it.each([
    ["host.send(0, Uint8Array.of(1), 0)", /host\.send.*usesPhy/],
    ["host.broadcast(Uint8Array.of(1), 0)", /host\.broadcast.*usesPhy/],
    ["host.restRadio(true)", /host\.restRadio.*usesPhy/],
    ["host.phy.transmit([1], 0)", /transmit.*Uint8Array/],
    ["host.phy.transmit(new Uint8Array(126), 0)", /transmit.*125/],
    ["host.phy.transmit(Uint8Array.of(1))", /transmit.*undefined/],
    ["host.phy.listen(5, 4)", /listen.*4/],
    ["host.phy.sense(NaN)", /sense.*NaN/],
    ["host.phy.configure({ channel: 11 })", /configure.*channel/],
    ["host.phy.filter({ pan: 1 })", /filter.*pan/],
  ])("gets an error for %s", (code, message) => {
    expect(() => run(loadScenario(fileWith(starting(code))))).toThrow(message);
  });

  it("must declare the trait", () => {
    expect(() => run(loadScenario(fileWith(starting("host.phy.micros()", ""))))).toThrow(/usesPhy/);
  });
});
