import { describe, expect, it } from "vitest";
import type { Processor } from "../../../models/accelerator/processor.ts";
import { computeBreakEven, countOwnEncoders, decisionEnergyJ } from "../../../src/features/break-even/compute.ts";
import { pricedProtocols } from "../../../src/features/break-even/message-cost.ts";
import { run } from "../../../src/run/run.ts";
import { ifKind } from "../../support/kinds.ts";
import { scenarioOf } from "../../support/scenarios.ts";

describe("the energy per send-or-suppress decision", () => {
  const by: Processor = { wakeUs: 1000, operationsPerS: 1e6, bytesPerS: 1e9, activeA: 0.1, sleepA: 1e-3 };
  const work = { operations: 500, bytes: 1 };

  it("is one computation plus sleep until the next sample", () => {
    expect(decisionEnergyJ(work, by, 3, 10_000)).toBeCloseTo(3 * (0.1 * 1.5e-3 + 1e-3 * 10e-3), 12);
  });

  it("is lower if several samples share a wake-up", () => {
    const each = 3 * (0.1 * (1e-3 / 10 + 0.5e-3) + 1e-3 * 10e-3);
    expect(decisionEnergyJ(work, by, 3, 10_000, 10)).toBeCloseTo(each, 12);
  });

  it("assumes no sleep if samples arrive within the wake-up time, and is undefined if the processor is too slow", () => {
    expect(decisionEnergyJ(work, by, 3, 1400)).toBeCloseTo(3 * 0.101 * 1.4e-3, 12);
    expect(decisionEnergyJ(work, by, 3, 499)).toBeUndefined();
  });
});

describe("message costs are measured for the payload formats that the scenario supports", () => {
  const formsOf = (yaml: string) => {
    const { settings } = scenarioOf(
      `{ title: Two, seed: any, duration: 1 h, audience: sink, protocols: { resonance: }, channel: { pathLoss: { kind: log-distance } }, ${yaml} }`,
    );
    return Object.keys(pricedProtocols(settings)).filter((name) => !name.endsWith("-kept"));
  };
  const nodes = "nodes: { count: 2, gateways: 1, board: rak4631, placement: { kind: line, spacing: 20 m } }";
  const machine = "{ every: 1 h, fault: { every: 7 d, lasts: 4 h } }";

  it.each([
    ["numbers", "radio: ieee802154, sensor: { kind: vibration, every: 1 min }", ["number", "mqtt"]],
    ...ifKind("text", [
      "texts",
      `radio: ieee802154, sensor: { kind: text, machine: ${machine} }, encoder: letter-grams`,
      ["mqtt"],
    ]),
    ...ifKind("quantities", [
      "several quantities",
      `radio: ieee802154, sensor: { kind: quantities, quantities: [{ name: a, range: [0, 1] }, { name: b, range: [0, 1] }], machine: { every: 1 min, fault: { every: 6 h, lasts: 5 min, shift: [0.1, 0.2] } } }, encoder: level-bundle`,
      ["mqtt"],
    ]),
    ["numbers in a LoRa mesh", "radio: lora, sensor: { kind: vibration, every: 1 min }", ["number"]],
  ])("%s", (_, yaml, forms) => {
    expect(formsOf(`${nodes}, ${yaml}`)).toEqual(forms);
  });
});

/** The same scenario with the protocols that measure the cost of its messages. */
function withPricingProtocols(text: string) {
  const { settings } = scenarioOf(`${text}protocols: { mqtt: }`);
  return scenarioOf(`${text}protocols: ${JSON.stringify(pricedProtocols(settings))}`);
}

function studyOf(text: string) {
  const scenario = withPricingProtocols(text);
  const { result } = run(scenario, () => "");
  return { result, study: computeBreakEven(result, scenario.settings) };
}

describe("the break-even study", () => {
  const text = `title: Two nodes
seed: any
duration: 20 min
nodes: { count: 2, accelerator: cortex-m33, placement: { kind: line, spacing: 20 m } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms } }
channel: { pathLoss: { kind: log-distance } }
sensor: { kind: vibration, every: 10 s }
audience: sink
`;
  const { result, study } = studyOf(text);

  it("derives the cost of a message from the energy that suppression saves in the simulation", () => {
    const [hall, ...others] = study.messages;
    expect(hall).toMatchObject({ name: "802.15.4", from: "scenario" });
    const { number, "number-kept": kept } = result.protocols;
    expect(kept!.metrics.updates).toBe(2);
    const saved = number!.metrics.energyJ - kept!.metrics.energyJ;
    expect(hall!.energyJ[0]).toBeCloseTo(saved / (number!.metrics.transmissions - kept!.metrics.transmissions), 12);
    // A frame of about 30 bytes costs at least its airtime, and less than on the next, more expensive radio.
    expect(hall!.energyJ[0]).toBeGreaterThan(1e-3 * 6.4e-3 * 3);
    expect(hall!.energyJ[1]).toBeLessThan(others[0]!.energyJ[0]);
  });

  it("compares every encoder on every processor, starting with the scenario's sampling interval", () => {
    expect(study).toMatchObject({ processor: "cortex-m33", everyS: [10, 1, 60, 3600] });
    for (const { decisions } of study.encoders) expect(decisions.map((one) => one.processor)).toContain("memristor");
    const network = study.encoders.find(({ weights }) => weights === "int8")!;
    const m33 = network.decisions.find((one) => one.processor === "cortex-m33")!;
    // 256 million operations at 120 MOPS and 10.6 MB at 40 MB/s, at 25.8 mW: 62 mJ. It cannot process one sample per
    // second.
    expect(m33.energyJ[0]! * 1e3).toBeCloseTo(62, 0);
    expect(m33.energyJ[1]).toBeNull();
  });

  it("gives a ternary chip only ternary weights, which are hypothetical for MiniLM", () => {
    const networks = study.encoders.filter(({ weights }) => weights !== null);
    const onChip = networks.map(({ weights, isHypothetical, decisions }) => {
      const [board, chip] = ["cpu", "slim-llama"].map((name) => decisions.find((one) => one.processor === name)!);
      return [
        weights,
        isHypothetical,
        chip.isUnfit,
        chip.isUnfit ? chip.energyJ[0] === board.energyJ[0] : chip.energyJ[0],
      ];
    });
    // 1 ms to wake, 2.65 MB at 40 MB/s and 2.4 ms to compute, at 82 mW.
    expect(onChip).toEqual([
      ["float", false, true, true],
      ["int8", false, true, true],
      ["ternary", true, false, expect.closeTo(5.7e-3, 4)],
    ]);
  });

  it("puts a LoRaWAN message above its transmit energy (33 bytes at 89 mA and 3.3 V), because of the receive windows", () => {
    const lora = study.messages.filter(({ name }) => name.startsWith("LoRa"));
    expect(lora.map(({ name }) => name)).toEqual(["LoRa SF7", "LoRa SF10", "LoRa SF12"]);
    const onAirJ = [0.0719, 0.4526, 1.8104].map((seconds) => seconds * 0.0893 * 3.3);
    for (const [i, { energyJ }] of lora.entries()) {
      expect(energyJ[1] / onAirJ[i]!).toBeGreaterThan(1);
      expect(energyJ[1] / onAirJ[i]!).toBeLessThan(1.5);
    }
  });

  it("has no simulated message cost if transmission costs no energy", () => {
    const links = text.replace(/^radio.*\nchannel.*\n/m, "topology: line\n").replace(/, placement: \{[^}]*\}/, "");
    expect(studyOf(links).study.messages.every(({ from }) => from !== "scenario")).toBe(true);
  });
});

it("lists a level encoder only if it states a model's cost", () => {
  const operationsOf = (cost) => {
    const scenario = scenarioOf(
      `{ duration: 1 h, nodes: { count: 2 }, topology: line, sensor: vibration, protocols: [resonance], encoder: { kind: level-hdc, range: [20 Hz, 80 Hz], ${cost} } }`,
    );
    return countOwnEncoders(scenario, () => "").map(({ work }) => Math.round(work.operations / 1e6));
  };
  expect(operationsOf("")).toEqual([]);
  expect(operationsOf("operations: 3000000")).toEqual([3]);
});
