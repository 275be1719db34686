/**
 * Worlds with the made-up radio beside it, in a thread of their own: the catalogues that other tests see do not have it. Tells what
 * becomes of them.
 */
import { parentPort } from "node:worker_threads";
import { boardCatalogue } from "../../../../models/board/catalogue.ts";
import { nrf52840 } from "../../../../models/board/nrf52-boards.ts";
import { radioCatalogue } from "../../../../sim/radio/catalogue.ts";
import { trial } from "./radio.ts";

const { receiveA, transmitA } = nrf52840.radios.ieee802154;
// What adds a radio: its line, and a board that has it.
Object.assign(radioCatalogue, { trial });
Object.assign(boardCatalogue, { "trial-board": { ...nrf52840, radios: { trial: { receiveA, transmitA } } } });

// These read the catalogues as they are loaded.
const { runText, scenarioOf } = await import("../../../support/scenarios.ts");
const { run } = await import("../../../../src/run/run.ts");
const { computeBreakEven: breakEvenOf } = await import("../../../../src/features/break-even/compute.ts");
const { pricedProtocols } = await import("../../../../src/features/break-even/message-cost.ts");

const textOf = (protocols: string, more = "", spacing = "20 m") => `title: A trial
seed: any
duration: 10 min
nodes: { count: 3, gateways: 1, placement: { kind: line, spacing: ${spacing} } }
radio: trial
sensor: { kind: vibration, every: 10 s }
audience: sink
protocols: ${protocols}
${more}`;

function refusalOf(text: string): string {
  try {
    runText(text);
    return "none";
  } catch (error) {
    return `${(error as Error).message}; ${(error as { readonly hint?: string }).hint}`;
  }
}

const { settings, readable } = scenarioOf(textOf("{ mqtt: }"));
const priced = scenarioOf(textOf(JSON.stringify(pricedProtocols(settings))));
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
  messages: breakEvenOf(run(priced, () => "").result, settings).messages,
  forms: Object.keys(pricedProtocols(settings)),
  outOfReach: refusalOf(textOf("{ send-all: }", "", "9 km")),
  lorawan: refusalOf(textOf("{ lorawan: }")),
});
