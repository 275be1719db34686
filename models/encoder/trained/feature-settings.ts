/** The setting `features` of a trained encoder, and the features that it selects for a sensor's windows. */
import { flag, integer, quantity, setting, type Value } from "../../base/parameters.ts";
import { SettingError } from "../../base/setting-error.ts";
import { type Band, type FeatureLayout, MAX_BANDS, MIN_SEGMENT_LENGTH } from "./features.ts";
import { isWaveform, type WindowFormat } from "./inputs.ts";
import { fftSize } from "./spectrum.ts";

const frequencyRange = setting({
  type: "interval",
  of: quantity("frequency", { minimum: 0, doc: "A frequency." }),
  doc: "Lowest and highest frequency.",
});
const bandChoice = {
  type: "one-of",
  optional: true,
  options: [
    integer({ minimum: 0, maximum: MAX_BANDS, doc: "So many bands up to half the rate; the lower ones are narrower." }),
    { type: "list", of: frequencyRange, maximumLength: MAX_BANDS, doc: "The bands." },
  ],
} as const;

export const featuresParameter = setting({
  type: "group",
  optional: true,
  doc: "The hand-made features of each channel.",
  members: {
    statistics: flag({ optional: true, doc: "Whether they include statistics of the samples. Default: true." }),
    bands: {
      ...bandChoice,
      doc: "Band energies. Default: 4 to 8 bands for a waveform, up to 12 at 8 kHz or more, and none for slow channels.",
    },
    envelope: { ...bandChoice, doc: "Bands of the envelope spectrum, which shows repeated impacts. Default: none." },
    segments: integer({
      minimum: 1,
      maximum: 64,
      optional: true,
      doc: "Consecutive parts of a window, each with its own spectra. Default: 1, and up to 4 at 8 kHz or more.",
    }),
  },
});

export type FeatureSettings = Value<typeof featuresParameter>;

/** Our choices, on the training groups of HAPT, of the sensor `bearing` and of spoken digits. */
const MAX_DEFAULT_BANDS = 8;
const MAX_AUDIO_BANDS = 12;
const MAX_DEFAULT_SEGMENTS = 4;
const AUDIO_RATE_HZ = 8000;
const AUDIO_SEGMENT_S = 0.06;

/**
 * Fills in the defaults, and converts frequencies to bins.
 * @throws SettingError if the windows cannot have these features
 */
export function resolveFeatures(settings: FeatureSettings, format: WindowFormat): FeatureLayout {
  const { length, rateHz } = format;
  const segments = settings?.segments ?? defaultSegments(format);
  const segmentLength = Math.floor(length / segments);
  const bins = fftSize(segmentLength) / 2;
  const mostBands = rateHz < AUDIO_RATE_HZ ? MAX_DEFAULT_BANDS : MAX_AUDIO_BANDS;
  const defaultBands = isWaveform(format) ? Math.min(mostBands, Math.floor(Math.sqrt(bins))) : 0;
  const bands = resolveBands("features.bands", settings?.bands ?? defaultBands, bins, rateHz);
  const envelope = resolveBands("features.envelope", settings?.envelope ?? 0, bins, rateHz);
  const statistics = settings?.statistics ?? true;
  const hasSpectrum = bands.length + envelope.length > 0;
  if (!hasSpectrum && (!statistics || settings?.segments !== undefined))
    throw new SettingError({
      path: "features",
      found: statistics ? "segments without a spectrum" : "no feature",
      expected: "bands or envelope",
    });
  if (hasSpectrum && segmentLength < MIN_SEGMENT_LENGTH)
    throw new SettingError({
      path: "features",
      found: `a spectrum of ${segmentLength} samples`,
      expected: `at least ${MIN_SEGMENT_LENGTH}`,
      hint: LONGER_HINT,
    });
  return { statistics, segments, bands, envelope };
}

const LONGER_HINT = "lengthen sensor.window, or use fewer segments";

/** Sounds differ in how their spectrum changes within a window. */
function defaultSegments({ length, rateHz }: WindowFormat): number {
  if (rateHz < AUDIO_RATE_HZ) return 1;
  return Math.max(1, Math.min(MAX_DEFAULT_SEGMENTS, Math.floor(length / rateHz / AUDIO_SEGMENT_S)));
}

function resolveBands(
  path: string,
  given: Value<(typeof bandChoice.options)[number]>,
  bins: number,
  rateHz: number,
): Band[] {
  if (typeof given === "number") {
    if (given > bins)
      throw new SettingError({ path, found: `${given} bands`, expected: `at most ${bins}`, hint: LONGER_HINT });
    // Widths grow linearly, much as on the mel scale; octaves would leave half of the spectrum to one band.
    const edge = (band: number) => band + Math.round(((bins - given) * band * band) / (given * given));
    return Array.from({ length: given }, (_, band) => [edge(band) + 1, edge(band + 1)]);
  }
  const binHz = rateHz / 2 / bins;
  return given.map(([lowHz, highHz], at) => {
    if (highHz > rateHz / 2 || highHz < binHz / 2)
      throw new SettingError({
        path: `${path}.${at}`,
        found: `a band up to ${highHz} Hz`,
        expected: `one that ends between ${binHz / 2} and ${rateHz / 2} Hz`,
        hint: highHz > rateHz / 2 ? "a spectrum ends at half of sensor.rate, so lower the band" : LONGER_HINT,
      });
    return [Math.max(1, Math.round(lowHz / binHz)), Math.round(highHz / binHz)];
  });
}
