/** The radios that made the measurements, as the simulator models them. */
import { freeSpaceLossDb } from "../../../models/channel/path-loss.ts";
import type { PhysicalLayer } from "../../../sim/net/air/physical-layer.ts";
import type { RadioRows } from "../../../sim/net/air/power-rows.ts";
import { createMedium, findRadio } from "../../../sim/radio/medium-factory.ts";
import type { LinkSample } from "../../input/links/link-samples.ts";
import { InputError } from "../../run/input-error.ts";
import { buildTestWorld, type RadioSetup } from "./link-test.ts";
import type { Measurements } from "./measurements.ts";

/** A radio at one data rate and transmit power. */
export interface TestRadio extends RadioSetup {
  /** The settings that the log states: "SF7, 14 dBm". */
  readonly setting: string;
  readonly description: string;
  /** The path loss at which half of the frames arrive, and the standard deviation of that transition. */
  readonly budgetDb: number;
  readonly widthDb: number;
  /** The level that a receiver would report without any path loss. */
  readonly losslessDb: number;
  /** Free-space loss at 1 m. */
  readonly freeSpaceDb: number;
}

export interface TestSite {
  readonly measurements: Measurements;
  /** The same object for all samples with the same settings. */
  readonly radioOf: (sample: LinkSample) => TestRadio;
}

/** Radios whose nodes can all send and listen at any time. A LoRa mesh demodulates as a LoRaWAN gateway does. */
const SETUPS: { readonly [kind: string]: RadioSetup["settings"] } = {
  ieee802154: { radio: { kind: "ieee802154", listening: "always-on" }, board: "nrf52840" },
  lora: { radio: { kind: "lora", region: "none", dutyCycle: "none", txPower: "14 dBm" }, board: "rak4631" },
};
/** The length that sensitivity is defined for, as for topology files. */
const FRAME_BYTES = 20;

/**
 * Pairs measurements with their radios.
 * @param set overrides of `radio.*` and `nodes.board`
 * @throws InputError for other overrides, and for those that contradict the log
 */
export function createTestSite(measurements: Measurements, set: readonly string[]): TestSite {
  const given = new Map(
    set.map((assignment) => [assignment.split("=")[0].trim(), assignment.slice(assignment.indexOf("=") + 1).trim()]),
  );
  const other = [...given.keys()].find((path) => !path.startsWith("radio.") && path !== "nodes.board");
  if (other !== undefined)
    throw new InputError(`${other} cannot be set here.`, "Set radio.*, nodes.board or channel.pathLoss.floorHeight.");
  const isLora = measurements.isLora || measurements.kind === "lorawan" || measurements.signal === "snr";
  const kind = given.get("radio.kind") ?? (isLora ? "lora" : "ieee802154");
  if (!Object.hasOwn(SETUPS, kind))
    throw new InputError(`Links of ${kind} cannot be calibrated.`, `Use ${Object.keys(SETUPS).join(" or ")}.`);
  const radios = new Map<string, TestRadio>();
  const createRadio = ({ spreadingFactor, bandwidthHz, txPowerDbm }: LinkSample): TestRadio => {
    const logged = [
      ["radio.spreadingFactor", spreadingFactor, `SF${spreadingFactor}`, ""],
      ["radio.bandwidth", bandwidthHz, `${bandwidthHz! / 1000} kHz`, " Hz"],
      ["radio.txPower", txPowerDbm, `${txPowerDbm} dBm`, " dBm"],
    ].filter(([, value]) => value !== undefined);
    const differs = (text: string, value: number) => ![value, value / 1000].includes(Number.parseFloat(text));
    const twice = logged.find(([path, value]) => differs(given.get(path as string) ?? `${value}`, value as number));
    if (twice) throw new InputError(`The file states ${twice[0]} for its frames.`, "Leave that setting out.");
    const setup = {
      settings: SETUPS[kind],
      set: [...set, ...logged.map(([path, value, , unit]) => `${path}=${value}${unit}`)],
      frameBytes: measurements.frameBytes ?? FRAME_BYTES,
    };
    return describeRadio(setup, logged.map(([, , text]) => text).join(", "), measurements.signal);
  };
  const radioOf = (sample: LinkSample) => {
    const key = `${sample.spreadingFactor} ${sample.bandwidthHz} ${sample.txPowerDbm}`;
    return radios.getOrInsertComputed(key, () => createRadio(sample));
  };
  return { measurements, radioOf };
}

function describeRadio(setup: RadioSetup, setting: string, signal: Measurements["signal"]): TestRadio {
  const { world, settings } = buildTestWorld(setup, { fadingDb: 0, loss: 0, offsetDb: 0, links: [] }, ["node"]);
  if (!createMedium(world.medium).isAlwaysOn(0))
    throw new InputError(
      "A link test needs receivers that are always on.",
      "Omit radio.listening and LoRaWAN presets.",
    );
  const { rows, transmitPowerDbm } = world.medium as { rows: RadioRows; transmitPowerDbm: number };
  const layer = findRadio(settings.radio.kind)!.build(settings.radio);
  const { meanDb, widthDb } = transitionOf(layer, setup.frameBytes);
  const losslessSnrDb = transmitPowerDbm - rows.noiseDbm[0];
  return {
    ...setup,
    setting,
    description: `${settings.radio.kind} at ${transmitPowerDbm} dBm, noise floor ${rows.noiseDbm[0].toFixed(1)} dBm`,
    budgetDb: losslessSnrDb - meanDb,
    widthDb,
    losslessDb: signal === "snr" ? losslessSnrDb : transmitPowerDbm,
    freeSpaceDb: freeSpaceLossDb(1, layer.frequencyHz),
  };
}

/** Mean and standard deviation of the SNR that a frame needs. Every radio's curve rises within ±40 dB. */
function transitionOf(layer: PhysicalLayer, frameBytes: number): { meanDb: number; widthDb: number } {
  const stepDb = 0.05;
  let meanDb = 0;
  let square = 0;
  for (let snrDb = -40; snrDb < 40; snrDb += stepDb) {
    const rise =
      layer.chanceInNoise(frameBytes, snrDb + stepDb / 2) - layer.chanceInNoise(frameBytes, snrDb - stepDb / 2);
    meanDb += rise * snrDb;
    square += rise * snrDb ** 2;
  }
  return { meanDb, widthDb: Math.sqrt(square - meanDb ** 2) };
}
