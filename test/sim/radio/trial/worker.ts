/**
 * Runs scenarios with the fictional radio and posts their results. It runs in a worker thread, so that the catalogues of
 * other tests stay unchanged.
 */
import { parentPort } from "node:worker_threads";
import { boardCatalogue } from "../../../../models/board/catalogue.ts";
import { nrf52840 } from "../../../../models/board/nrf52-boards.ts";
import { radioCatalogue } from "../../../../sim/radio/catalogue.ts";
import type { SetupError } from "../../../../src/run/base/setup-error.ts";
import { trial } from "./radio.ts";

const { receiveA, transmitA } = nrf52840.radios.ieee802154;
// Adding a radio takes a catalogue entry and a board that has it.
Object.assign(radioCatalogue, { trial });
Object.assign(boardCatalogue, { "trial-board": { ...nrf52840, radios: { trial: { receiveA, transmitA } } } });

// These read the catalogues as they are loaded.
const { runText, scenarioOf } = await import("../../../support/scenarios.ts");
const { run } = await import("../../../../src/run/run.ts");

const textOf = (protocols: string, more = "", spacing = "20 m") => `title: A trial
seed: any
duration: 10 min
nodes: { count: 3, gateways: 1, placement: { kind: line, spacing: ${spacing} } }
radio: trial
sensor: { kind: vibration, every: 10 s }
audience: sink
protocols: ${protocols}
${more}`;

/** The fields of the scenario's `SetupError`, which would be lost if the error itself were posted. */
function refusalOf(text: string): object | undefined {
  try {
    runText(text);
    return undefined;
  } catch (error) {
    const { path, found, expected, hint } = error as SetupError;
    return { path, found, expected, hint };
  }
}

const { settings, readable } = scenarioOf(textOf("{ mqtt: }"));

async function breakEven() {
  const { computeBreakEven: breakEvenOf } = await import("../../../../src/features/break-even/compute.ts");
  const { pricedProtocols } = await import("../../../../src/features/break-even/message-cost.ts");
  const priced = scenarioOf(textOf(JSON.stringify(pricedProtocols(settings))));
  return {
    messages: breakEvenOf(run(priced, () => "").result, settings).messages,
    forms: Object.keys(pricedProtocols(settings)),
  };
}

parentPort!.postMessage({
  readable,
  small: runText(textOf("{ mqtt: , send-all: }")),
  // Four bytes a dimension.
  large: runText(
    textOf(
      "{ resonance: { vector: float32 } }",
      "encoder: { kind: level-hdc, dimensions: 256, range: [20 Hz, 80 Hz] }",
    ),
  ),
  ...(await breakEven()),
  outOfReach: refusalOf(textOf("{ send-all: }", "outOfRange: refuse", "9 km")),
  lorawan: refusalOf(textOf("{ lorawan: }")),
});
