/** Measurements drawn from a known channel, frame by frame, with the radios' own curves. */
import { normalFromUniforms } from "../../../models/base/maths.ts";
import { setupStream } from "../../../models/base/random.ts";
import { distanceM } from "../../../models/placement/placement.ts";
import { layer } from "../../../sim/radio/ieee802154/phy.ts";
import { successProbability } from "../../../sim/radio/lora/demodulation.ts";
import type { Measurements } from "../../../src/features/calibrate/measurements.ts";

/** Noise floors of the default board and of LoRa at 125 kHz. */
const [NOISE_DBM, LORA_NOISE_DBM] = [-100.4, -117.03];

function draws() {
  const random = setupStream("calibration", "placement");
  return { random, gauss: () => normalFromUniforms(1 - random(), random()) };
}

export const SITE = { referenceLossDb: 40, exponent: 4, shadowingDb: 7, fadingDb: 3 };

/** A link table of all node pairs in a square, with 20 frames per link. Reported RSSI is too high by `offsetDb`. */
export function linkTest({ nodes = 50, sideM = 120, offsetDb = 0, hasLevels = true } = {}): Measurements {
  const { random, gauss } = draws();
  const places = Array.from(
    { length: nodes },
    (_, i) => [`a${i}`, { x: sideM * random(), y: sideM * random() }] as const,
  );
  const sent = 20;
  const links = places.flatMap(([from, here], i) =>
    places.slice(0, i).flatMap(([to, there]) => {
      const apartM = Math.max(1, distanceM(here, there));
      const meanDbm = -SITE.referenceLossDb - 10 * SITE.exponent * Math.log10(apartM) + SITE.shadowingDb * gauss();
      return [
        { from, to },
        { from: to, to: from },
      ].map((ends) => {
        const levels = Array.from({ length: sent }, () => meanDbm + SITE.fadingDb * gauss()).filter(
          (dbm) => random() < layer.chanceInNoise(20, dbm - NOISE_DBM),
        );
        const mean = Math.round(levels.reduce((a, b) => a + b, 0) / levels.length + offsetDb);
        const signalDb = hasLevels && levels.length > 0 ? mean : undefined;
        return { ...ends, distanceM: apartM, samples: [{ sent, heard: levels.length, signalDb }] };
      });
    }),
  );
  const signal = hasLevels ? "rssi" : undefined;
  return { kind: "link-table", signal, hasLosses: true, links, positions: new Map(places), diagnostics: [] };
}

export const DEVICES = [
  { pathLossDb: 115, deviationDb: 1.5 },
  { pathLossDb: 138, deviationDb: 8 },
  { pathLossDb: 136, deviationDb: 3 },
];

/** Uplinks at two rates and powers. All links weaken by `laterDb` in the second half. */
export function uplinkLog({ loss = 0, laterDb = 0 } = {}): Measurements {
  const { random, gauss } = draws();
  const frames = 2000;
  const links = DEVICES.map(({ pathLossDb, deviationDb }, device) => ({
    from: `device-${device}`,
    to: "gateway",
    distanceM: undefined,
    samples: Array.from({ length: frames }, (_, i) => {
      const [spreadingFactor, txPowerDbm] = i % 2 === 0 ? [7, 8] : [9, 14];
      const snrDb = txPowerDbm - pathLossDb - (i < frames / 2 ? 0 : laterDb) + deviationDb * gauss() - LORA_NOISE_DBM;
      const heard = Number(random() < (1 - loss) * successProbability(snrDb, spreadingFactor));
      const settings = { spreadingFactor, txPowerDbm, bandwidthHz: 125e3 };
      return { sent: 1, heard, signalDb: heard ? snrDb : undefined, timeUs: i * 60e6, ...settings };
    }),
  }));
  return { kind: "lorawan", signal: "snr", hasLosses: true, links, positions: new Map(), diagnostics: [] };
}

/** A link test as the files that the command reads. */
export function asFiles({ links, positions }: Measurements) {
  const rows = links.map(
    ({ from, to, samples: [one] }) => `${from},${to},${one.heard / one.sent},${one.signalDb ?? ""}\n`,
  );
  const places = Array.from(positions, ([name, { x, y }]) => `${name},${x},${y}\n`);
  return { table: `from,to,pdr,rssi\n${rows.join("")}`, places: `name,x,y\n${places.join("")}` };
}
