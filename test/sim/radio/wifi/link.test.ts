/** `radio.link`: protocols that need no IP use ESP-NOW, or UDP through the access point. */
import { describe, expect, it } from "vitest";
import { studyFacts } from "../../../../src/features/answer/study-text.ts";
import { concludeStudy } from "../../../../src/study/conclusion/index.ts";
import { runAsStudy } from "../../../../src/study/single-run-study.ts";
import { footingOf } from "../../../../src/study/versus/footing.ts";
import { writeAnswer } from "../../../../src/views/conclusion/headline.ts";
import { protocolsOf } from "../../../../src/views/protocols/arm-names.ts";
import { runText } from "../../../support/scenarios.ts";

const SCENARIO = `
duration: 1 h
nodes: { count: 1, board: esp32, bootSpread: 0 s, samplingPhase: aligned, placement: { kind: line, spacing: 5 m } }
radio: { kind: wifi }
sensor: { kind: vibration, every: 10 min }
encoder: { kind: level-hdc, range: [0, 200], dimensions: 16 }
protocols: { send-all: , resonance: }
`;
const ACCESS_POINT = "radio.link=access-point";
const simulate = (...set: string[]) => runText(SCENARIO, set);
const raw = (...set: string[]) => simulate(...set).protocols["send-all"];
const unusedPaths = (...set: string[]) =>
  simulate(...set).diagnostics.flatMap(({ code, path }) => (code === "no-effect" ? path : []));

describe("radio.link: access-point", () => {
  it("makes a raw message cost about as much as CoAP's", () => {
    const { coap, "send-all": udp } = simulate(ACCESS_POINT, "protocols.coap={}").protocols;
    expect(udp.metrics.energyJ / coap.metrics.energyJ).toBeCloseTo(1, 1);
    expect(udp.metrics.energyJ).toBeGreaterThan(5 * raw().metrics.energyJ);
    expect(udp.metrics.deliveryRatio).toBe(1);
  });

  it.each([
    [100, 1],
    [600, 3],
  ])("sends %i B with one set of IP headers instead of %i of ESP-NOW", (bytes, frames) => {
    const set = ["sensor=", "protocols={ send-all: }", `traffic={ kind: periodic, every: 10 min, size: ${bytes} B }`];
    const [udp, espNow] = [raw(...set, ACCESS_POINT).metrics, raw(...set).metrics];
    expect((udp.bytesOnAir - espNow.bytesOnAir) / udp.transmissions).toBe(82 - 43 * frames);
  });

  it("changes neither MQTT nor a flood, and warns of the flood", () => {
    const set = ["protocols={ mqtt: , resonance: { route: flood } }"];
    const [usual, changed] = [simulate(...set).protocols, simulate(...set, ACCESS_POINT).protocols];
    for (const name of ["mqtt", "resonance"]) expect(changed[name].digest).toBe(usual[name].digest);
    expect(changed.resonance.footing?.link).toBe("esp-now");
    expect(unusedPaths(...set, ACCESS_POINT)).toEqual(["radio.link"]);
  });

  it("has no relays, and names the stations that needed one", () => {
    // The gateway stands in the middle.
    const line = ["nodes.placement=", "topology=line", "nodes.count=4", "radio.sleep=off"];
    expect(raw(...line).metrics.deliveryRatio).toBe(1);
    const { protocols, diagnostics } = simulate(...line, ACCESS_POINT);
    expect(protocols["send-all"].metrics.deliveryRatio).toBe(0.5);
    expect(diagnostics).toContainEqual(expect.objectContaining({ code: "beyond-access-point", protocol: "send-all" }));
  });

  it("decides which other settings apply", () => {
    const set = ["radio.address=fixed", "radio.retries=3"];
    expect(unusedPaths(...set)).toEqual(["radio.address"]);
    expect(unusedPaths(...set, ACCESS_POINT)).toEqual(["radio.retries"]);
    expect(unusedPaths(ACCESS_POINT, "security=tls", "radio.tlsHandshake=1 s")).toEqual(["radio.tlsHandshake"]);
    const onlyIp = ["protocols.send-all.kind=mqtt", "protocols.resonance.kind=coap", "encoder="];
    expect(unusedPaths("radio.link=esp-now", ...onlyIp)).toEqual(["radio.link"]);
  });

  it.each(["none", "[node-1]"])("is recorded and names the row, with mains: %s", (mains) => {
    const own = "protocols.deadband={ delta: 1, radio: { link: esp-now } }";
    const study = runAsStudy(simulate(ACCESS_POINT, own, `nodes.mains=${mains}`));
    expect(footingOf(study, study.arms[1]).link).toBe("access-point");
    expect([...protocolsOf(study).values()].map(({ name }) => name)).toEqual([
      "Raw UDP",
      "Resonance",
      "ESP-NOW (deadband)",
    ]);
  });
});

it.each([
  [[], ["radio.link"]],
  [[ACCESS_POINT], []],
  [[ACCESS_POINT, "security=tls"], ["TLS"]],
])("with %j, a ranking without Resonance names %j", (set, named) => {
  const result = simulate("protocols={ mqtt: , send-all: }", "verdict={ by: lifetime, mayMiss: 100 % }", ...set);
  const answer = writeAnswer(concludeStudy(runAsStudy(result))).join();
  expect(["radio.link", "TLS"].filter((word) => answer.includes(word))).toEqual(named);
});

it("states the rate only if all protocols share it", () => {
  const facts = (...set: string[]) => studyFacts(runAsStudy(simulate("radio.rate=MCS7", ...set))).join();
  expect(facts()).toContain("MCS7");
  expect(facts("protocols.resonance={ radio: { link: access-point } }")).toContain("MCS7");
  expect(facts("protocols.resonance={ radio: { rate: MCS2 } }")).not.toContain("MCS");
});
