/** Break-even analysis: the energy of encoding and comparing a sample against that of sending it. */
import { US_PER_S } from "../../../sim/base/units.ts";
import { radioCatalogue } from "../../../sim/radio/catalogue.ts";
import { findRadio } from "../../../sim/radio/media.ts";
import type { PricedDevice, RadioModel } from "../../../sim/radio/radio-model.ts";
import { builtInScenario } from "../../scenario/load.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { buildBoard } from "../build/board.ts";
import type { RunResult } from "../result.ts";
import { run } from "../run.ts";
import { decisionEnergyJ } from "./deciding.ts";
import { countedEncoders } from "./encoders.ts";
import { measuredPrices, pricedProtocols, simulatedPrice } from "./messages.ts";
import { availableProcessors } from "./processors.ts";
import type { BreakEven, MessagePrice } from "./study.ts";

/** Sampling periods tried besides the scenario's own. */
const EVERY_S = [1, 60, 3600];

/**
 * Computes the analysis.
 * @param result a run of the priced protocols with these settings
 * @param batch samples decided at once
 */
export function computeBreakEven(result: RunResult, settings: Settings, batch = 1): BreakEven {
  const board = buildBoard(settings.nodes);
  const processors = availableProcessors(board, settings.nodes.accelerator);
  const simulated = simulatedPrice(result, radioName(settings));
  const everyS = [...new Set([scenarioPeriodS(result), ...EVERY_S])];
  return {
    scenario: result.scenario,
    board: settings.nodes.board,
    processor: settings.nodes.accelerator.kind,
    batch,
    everyS,
    messages: [...(simulated === undefined ? [] : [simulated]), ...otherPrices(), ...measuredPrices],
    encoders: countedEncoders().map(({ name, about, work }) => ({
      name,
      about,
      operations: work.operations,
      bytes: work.bytes,
      modelBytes: work.modelBytes ?? 0,
      decisions: processors.map(({ processor, ...named }) => ({
        ...named,
        processor: named.name,
        energyJ: everyS.map((every) => decisionEnergyJ(work, processor, board.supplyV, every * US_PER_S, batch) ?? null),
      })),
    })),
  };
}

/** The mean sampling period, to two digits. */
function scenarioPeriodS({ durationS, warmupS = 0, nodes, protocols }: RunResult): number {
  const { samples } = Object.values(protocols)[0]!.metrics;
  return Number((((durationS - warmupS) * nodes) / samples).toPrecision(2));
}

function radioName({ radio }: Settings): string {
  return findRadio(radio.kind)?.nameOf(radio) ?? "links";
}

/** The sampling period is long enough for duty-cycle limits. */
const singleDeviceScenario = ({ title, board }: PricedDevice) => `
title: ${title}
seed: any
duration: 1 h
nodes: { count: 1, board: ${board}, gateways: 1, placement: { kind: line, spacing: 20 m } }
channel: { pathLoss: { kind: log-distance } }
sensor: { kind: vibration, every: 5 min }
audience: sink
`;

/** Message costs of the reference radios, each simulated with a single device. */
function otherPrices(): readonly MessagePrice[] {
  return Object.entries<RadioModel>(radioCatalogue).flatMap(([kind, { priced }]) => {
    if (priced === undefined) return [];
    const device = singleDeviceScenario(priced);
    return Object.entries(priced.settings).map(([name, settings]) =>
      simulatePrice(name, `${device}radio: ${JSON.stringify({ kind, ...settings })}\n`),
    );
  });
}

function simulatePrice(name: string, text: string): MessagePrice {
  const { settings } = builtInScenario(`${text}protocols: { send-all: }`);
  const scenario = builtInScenario(`${text}protocols: ${JSON.stringify(pricedProtocols(settings))}`);
  const price = simulatedPrice(run(scenario, () => "").result, name);
  if (price === undefined) throw new Error(`A message by ${name} costs no energy.`);
  return { ...price, from: "simulated" };
}
