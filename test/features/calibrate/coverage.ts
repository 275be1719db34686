/** Draws channels, simulates a measurement of each frame by frame, and fits it. */
import { normalFromUniforms } from "../../../models/base/maths.ts";
import { setupStream } from "../../../models/base/random.ts";
import { meanOf } from "../../../models/base/sums.ts";
import { layer } from "../../../sim/radio/ieee802154/phy.ts";
import { successProbability } from "../../../sim/radio/lora/demodulation.ts";
import { fitChannel } from "../../../src/features/calibrate/channel-fit.ts";
import type { Intervals } from "../../../src/features/calibrate/intervals.ts";
import type { Measurements } from "../../../src/features/calibrate/measurements.ts";
import { createTestSite } from "../../../src/features/calibrate/test-radio.ts";

const [LINKS, FRAMES, BURSTS] = [40, 50, 16];

/** The default radios. `reachDb` is added to the path losses, so that some links of each radio are weak. */
const IEEE = { powerDbm: 0, noiseDbm: -100.4, freeSpaceDb: 40.05, reachDb: 0, excessDb: 5 };
/** Links this long hardly show the loss at 1 m, whose interval then rests on the prior: the draws vary about as much as it assumes. */
const LORA = { powerDbm: 14, noiseDbm: -117.03, freeSpaceDb: 31.2, reachDb: 48, excessDb: 15 };

interface Form {
  readonly kind: Measurements["kind"];
  readonly signal?: Measurements["signal"];
  readonly hasLosses?: boolean;
  /** The table omits links that deliver less. */
  readonly cutOff?: number;
  /** LoRa frames take these in turn. */
  readonly spreadingFactors?: readonly number[];
  readonly parameters: readonly (keyof Intervals)[];
}

const OF_COUNTS = ["exponent", "shadowingDb", "fadingDb"] as const;
const OF_LEVELS = ["referenceLossDb", "exponent", "shadowingDb"] as const;
const ALL = [...OF_LEVELS, "fadingDb", "offsetDb", "loss"] as const;

export const FORMS: { readonly [name: string]: Form } = {
  "counts alone": { kind: "link-table", parameters: OF_COUNTS },
  "counts above a cut-off": { kind: "link-table", cutOff: 0.2, parameters: OF_COUNTS },
  "levels alone": { kind: "link-table", hasLosses: false, signal: "rssi", parameters: OF_LEVELS },
  "counts and mean levels": { kind: "link-table", signal: "rssi", parameters: ALL },
  "single frames": { kind: "frame-log", signal: "rssi", parameters: ALL },
  "LoRa table": { kind: "link-table", signal: "rssi", spreadingFactors: [9], parameters: ALL },
  "LoRaWAN uplinks": { kind: "lorawan", signal: "snr", spreadingFactors: [7, 9], parameters: ALL },
  "K7 bursts": { kind: "k7", signal: "rssi", parameters: ALL },
};

function draw(seed: number, { kind, signal, hasLosses = true, cutOff = 0, spreadingFactors }: Form) {
  const random = setupStream(`coverage ${seed}`, "placement");
  const gauss = () => normalFromUniforms(1 - random(), random());
  const between = (low: number, high: number) => low + (high - low) * random();
  const { powerDbm, noiseDbm, freeSpaceDb, reachDb, excessDb } = spreadingFactors ? LORA : IEEE;
  // Counts alone can show neither another loss at 1 m, nor an offset or a loss at any level.
  const hasBoth = hasLosses && signal !== undefined;
  const truth = {
    referenceLossDb: freeSpaceDb + (signal ? between(-excessDb, excessDb) : 0),
    exponent: between(2.5, 4),
    shadowingDb: between(3, 8),
    fadingDb: between(2, 5),
    offsetDb: hasBoth ? between(-3, 3) : 0,
    loss: hasBoth ? between(0.01, 0.1) : 0,
  };
  /** Sends frames that share one draw of the fading, as those of a K7 burst on one channel do. */
  const send = (meanDbm: number, sent: number, spreadingFactor?: number) => {
    const dbm = meanDbm + truth.fadingDb * gauss();
    const snrDb = dbm - noiseDbm;
    const delivery = spreadingFactor ? successProbability(snrDb, spreadingFactor) : layer.chanceInNoise(20, snrDb);
    let heard = 0;
    for (let i = 0; i < sent; i++) heard += Number(random() < (1 - truth.loss) * delivery);
    const signalDb = heard > 0 ? Math.round((signal === "snr" ? snrDb : dbm) + truth.offsetDb) : undefined;
    return { sent, heard, signalDb, spreadingFactor, bandwidthHz: spreadingFactor && 125e3 };
  };
  const samplesAt = (meanDbm: number) => {
    if (kind === "k7") return Array.from({ length: BURSTS }, () => send(meanDbm, 100));
    const frames = Array.from({ length: FRAMES }, (_, i) =>
      send(meanDbm, 1, spreadingFactors?.[i % spreadingFactors.length]),
    );
    if (kind !== "link-table") return frames;
    const levels = frames.flatMap(({ signalDb }) => signalDb ?? []);
    const heard = levels.length < cutOff * FRAMES ? 0 : levels.length;
    const signalDb = signal && heard > 0 ? meanOf(levels) : undefined;
    const sent = hasLosses ? FRAMES : 1;
    return [{ ...frames[0], sent, heard: Math.min(sent, heard), signalDb }];
  };
  const beyondDb = reachDb && reachDb + freeSpaceDb - truth.referenceLossDb;
  const links = Array.from({ length: LINKS }, (_, i) => {
    const spanDb = beyondDb + (hasLosses ? between(35, 70) : between(10, 40));
    const samples = samplesAt(powerDbm - truth.referenceLossDb - spanDb + truth.shadowingDb * gauss());
    return { from: `n${i}`, to: "base", distanceM: 10 ** (spanDb / 10 / truth.exponent), samples };
  });
  const diagnostics = cutOff > 0 ? [{ code: "assumed", text: "Pairs without a row count as not heard." } as const] : [];
  const isLora = spreadingFactors !== undefined;
  return { truth, measurements: { kind, isLora, signal, hasLosses, links, positions: new Map(), diagnostics } };
}

/** The true and the fitted channel of each seed. */
export function fitDraws(form: Form, seeds: readonly number[]) {
  const { radioOf } = createTestSite(draw(0, form).measurements, []);
  return seeds.map((seed) => {
    const { truth, measurements } = draw(seed, form);
    return { truth, fit: fitChannel(measurements.links, { measurements, radioOf }) };
  });
}
