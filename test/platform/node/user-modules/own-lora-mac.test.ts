/** A protocol with its own MAC on LoRa, from a scenario on. */
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { hunt, loadScenario, run } from "../../../../src/index.ts";
import { called } from "../../../cli/call.ts";
import { textsOf } from "../../../support/diagnostics.ts";
import { projects } from "./project.ts";

/** ALOHA that drops duplicates. */
const ALOHA = `import { AT_ONCE, decodeReading, defineProtocol, encodeReading, NEVER } from "resonance-sim/protocol";
export default defineProtocol({
  summary: "ALOHA",
  parameters: { factor: { type: "integer", doc: "Spreading factor.", default: 7 } },
  traits: () => ({ usesPhy: true, hasIntegrityCode: true }),
  node(host, { factor }) {
    const seen = new Set();
    return {
      start() {
        host.phy.configure({ spreadingFactor: factor, bandwidthHz: 125_000, frequencyKhz: 868_300, powerDbm: 14 });
        if (host.isGateway) host.phy.listen(AT_ONCE, NEVER);
      },
      onSample(block, index, takenAtUs) {
        const timestampMs = Math.floor(takenAtUs / 1000);
        host.published(block.firstOrdinal + index, timestampMs);
        host.phy.transmit(encodeReading({ node: host.name, timestampMs, value: 0, hopsLeft: 0 }), AT_ONCE);
      },
      onRxEnd(frame) {
        const reading = frame && decodeReading(frame.bytes);
        if (!reading || seen.has(reading.node + reading.timestampMs)) return;
        seen.add(reading.node + reading.timestampMs);
        host.deliver(reading.node, reading.timestampMs, reading.value, 1);
      },
    };
  },
});`;
const SCENARIO = `title: A star
duration: 10 min
warmup: 0 s
nodes: { count: 3, board: rak4631, placement: { kind: grid, spacing: 30 m } }
channel: { environment: factory, fading: none }
radio: { kind: lora, preset: ShortFast }
sensor: { kind: vibration, every: 20 s }
audience: sink
protocols: { mine: { from: ./mac.ts } }
`;
const project = projects();
const fileOf = (scenario = SCENARIO, files = {}) =>
  join(project({ "s.yaml": scenario, "mac.ts": ALOHA, ...files }), "s.yaml");
const resultOf = (...set: string[]) => run(loadScenario(fileOf(), { set }), { isChecked: true }).result;

describe("a protocol with its own MAC on LoRa", () => {
  it.each(["ShortFast", "DR5"])("delivers with the preset %s, and passes the checks", (preset) => {
    const { protocols, diagnostics } = resultOf(`radio.preset=${preset}`);
    const warnings = textsOf({ diagnostics });
    expect(protocols.mine.violations).toEqual([]);
    expect(protocols.mine.metrics.deliveryRatio).toBeGreaterThan(0.9);
    expect(warnings.join()).not.toContain("radio.region");
  });

  it("gains range from a slower spreading factor than the scenario's", () => {
    const far = [
      "radio.txPower=14 dBm",
      "nodes.count=1",
      "nodes.placement={ kind: line, spacing: 5 km, gateway: end }",
      "outOfRange=simulate",
    ];
    const pdr = (factor: number) => resultOf(...far, `protocols.mine.factor=${factor}`).protocols.mine.metrics;
    expect([pdr(7).deliveryRatio, pdr(12).deliveryRatio]).toEqual([0, 1]);
  });

  it("is warned, but not stopped, beyond the duty cycle", () => {
    const [limited, free] = ["eu868", "none"].map((one) => resultOf("protocols.mine.factor=12", `radio.region=${one}`));
    expect(limited.protocols.mine.violations).toEqual([]);
    expect(limited.protocols.mine.unchecked).toContain("duty-cycle");
    expect(limited.protocols.mine.metrics.airtimeS).toBe(free.protocols.mine.metrics.airtimeS);
    expect([limited, free].map((result) => /duty-cycle.*radio\.region/.test(textsOf(result).join("\n")))).toEqual([
      true,
      false,
    ]);
  });

  it("bypasses the built-in MAC's settings, and is warned of them", () => {
    const changed = resultOf("radio.access=aloha", "radio.dutyCycle=silence");
    expect(changed.protocols.mine.digest).toEqual(resultOf().protocols.mine.digest);
    expect(textsOf(changed).join()).toContain("radio.access, radio.dutyCycle");
  });

  it("loses frames to a jammer", () => {
    const { metrics, violations } = resultOf("faults=[{ kind: jammed, who: [gateway], at: 5 min }]").protocols.mine;
    expect(violations).toEqual([]);
    expect(metrics.deliveryRatio).toBeCloseTo(0.5, 1);
  });

  it("survives a hunt", async () => {
    const file = fileOf();
    await expect(hunt(file, { runs: 30, out: join(file, "../out") })).resolves.toBeDefined();
  });

  it("has the same digest with a trace", async () => {
    const file = fileOf();
    const { stdout } = await called("run", file, "--trace", "--out", join(file, "../traced"), "--json");
    expect(JSON.parse(stdout).protocols.mine.digest).toEqual(resultOf().protocols.mine.digest);
  });
});
