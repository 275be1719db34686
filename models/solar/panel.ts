/** Solar panel that charges a node's battery: settings and charging current per time step. */

import { cos, erfc, exp, expm1, ln, PI, sin } from "../base/maths.ts";
import { describe, quantity, real, setting, type Values } from "../base/parameters.ts";
import { normal, type RngKey } from "../base/random.ts";
import { sumBy } from "../base/sums.ts";
import { MS_PER_DAY, US_PER_MIN } from "../base/units.ts";

// Daily clearness index: the fraction of extraterrestrial irradiation that reaches the ground, common to all nodes.
// Its distribution depends only on its mean (B. Liu, R. Jordan, Solar Energy 4, 1960) and is exponential between an overcast and a clear
// day (P. Bendt, M. Collares-Pereira, A. Rabl, Solar Energy 27, 1981). The normal scores of successive days form an AR(1) process (V.
// Graham, K. Hollands, T. Unny, Solar Energy 40, 1988).

/** Minimum clearness index (Bendt et al.). */
const OVERCAST = 0.05;
/** Lag-one autocorrelation. Our choice, after Graham et al., who found similar values in all climates. */
const AUTOCORRELATION = 0.3;
const BISECTIONS = 60;

export class CloudModel {
  private readonly key: RngKey;
  /** Each day's quantile rank: 0 is darkest, 1 clearest. */
  private readonly ranks: number[] = [];
  private score = 0;

  constructor(key: RngKey) {
    this.key = key;
  }

  /**
   * Returns a day's clearness index.
   * @param day 0-based
   * @param mean mean clearness of such days
   * @param maxClearness clearness under a cloudless sky
   */
  clearnessOf(day: number, mean: number, maxClearness: number): number {
    return quantile(this.rankOf(day), mean, maxClearness);
  }

  private rankOf(day: number): number {
    for (let next = this.ranks.length; next <= day; next++) {
      const innovation = normal(this.key, next);
      const share = next === 0 ? 0 : AUTOCORRELATION;
      this.score = share * this.score + Math.sqrt(1 - share * share) * innovation;
      this.ranks.push(erfc(-this.score / Math.sqrt(2)) / 2);
    }
    return this.ranks[day];
  }
}

/** Inverse CDF of the clearness index. */
function quantile(rank: number, mean: number, maxClearness: number): number {
  const width = maxClearness - OVERCAST;
  const at = (mean - OVERCAST) / width;
  if (!(width > 0) || at >= 1) return maxClearness;
  if (at <= 0) return OVERCAST;
  const slope = exponentForMean(at);
  if (slope === 0) return OVERCAST + width * rank;
  return OVERCAST + (width * ln(1 + rank * expm1(slope))) / slope;
}

/** Solves for the exponent of an exponential density on [0, 1] with this mean. */
function exponentForMean(mean: number): number {
  let low = -700;
  let high = 700;
  for (let step = 0; step < BISECTIONS; step++) {
    const middle = (low + high) / 2;
    if (meanForExponent(middle) < mean) low = middle;
    else high = middle;
  }
  return (low + high) / 2;
}

function meanForExponent(slope: number): number {
  if (Math.abs(slope) < 1e-4) return 0.5 + slope / 12;
  return 1 / (1 - exp(-slope)) - 1 / slope;
}

// Solar position and irradiance on a panel.
// Declination: P. Cooper, "The absorption of radiation in solar stills", Solar Energy 12, 1969.
// Clear sky: B. Haurwitz, "Insolation in relation to cloudiness and cloud density", J. Meteorology 2, 1945, as in pvlib
// (`clearsky.haurwitz`).
// Diffuse fraction: D. Erbs, S. Klein, J. Duffie, Solar Energy 28, 1982.
// Tilted panel under an isotropic sky: B. Liu, R. Jordan, Solar Energy 4, 1960.

const RADIANS = PI / 180;
const HOURS_PER_DAY = 24;
/** W/m² (G. Kopp, J. Lean, Geophysical Research Letters 38, 2011). */
const SOLAR_CONSTANT = 1361;
/** For ordinary ground (Liu and Jordan). */
const GROUND_ALBEDO = 0.2;

/** Location and orientation of a panel, in degrees. */
interface PanelSite {
  /** North of the equator; south is negative. */
  readonly latitude: number;
  /** Tilt from the horizontal, towards the equator. */
  readonly tilt: number;
}

/** Cosines of the sun's zenith angle and of its angle of incidence on the panel. */
export interface SunPosition {
  readonly zenith: number;
  readonly panel: number;
}

/**
 * Computes the sun's position.
 * @param day day of the year, from 1
 * @param hour solar time; 12 is solar noon
 */
export function sunPosition({ latitude, tilt }: PanelSite, day: number, hour: number): SunPosition {
  const declination = 23.45 * RADIANS * sin((2 * PI * (284 + day)) / 365);
  const hourAngle = 2 * PI * (hour / HOURS_PER_DAY - 0.5);
  const cosineAt = (degrees: number) =>
    sin(declination) * sin(degrees * RADIANS) + cos(declination) * cos(degrees * RADIANS) * cos(hourAngle);
  return { zenith: cosineAt(latitude), panel: cosineAt(latitude < 0 ? latitude + tilt : latitude - tilt) };
}

/** Horizontal irradiance above the atmosphere, W/m². */
export function extraterrestrialIrradiance({ zenith }: SunPosition, day: number): number {
  return SOLAR_CONSTANT * (1 + 0.033 * cos((2 * PI * day) / 365)) * Math.max(0, zenith);
}

/** Global horizontal irradiance under a clear sky, W/m². */
export function clearSkyIrradiance({ zenith }: SunPosition): number {
  return zenith > 0 ? 1098 * zenith * exp(-0.059 / zenith) : 0;
}

/**
 * Irradiance on the tilted panel, W/m².
 * @param ghi global horizontal irradiance
 * @param clearness clearness index
 */
export function panelIrradiance({ tilt }: PanelSite, sun: SunPosition, ghi: number, clearness: number): number {
  if (tilt === 0 || ghi === 0) return ghi;
  const diffuse = ghi * diffuseShare(clearness);
  const skyViewFactor = (1 + cos(tilt * RADIANS)) / 2;
  const direct = ((ghi - diffuse) * Math.max(0, sun.panel)) / sun.zenith;
  return direct + diffuse * skyViewFactor + ghi * GROUND_ALBEDO * (1 - skyViewFactor);
}

/** Diffuse fraction of the horizontal irradiance at clearness index `k`. */
function diffuseShare(k: number): number {
  if (k <= 0.22) return 1 - 0.09 * k;
  return k > 0.8 ? 0.165 : 0.9511 + k * (-0.1604 + k * (4.388 + k * (-16.638 + k * 12.336)));
}

/** A charging source whose current is constant within each step of {@link stepUs}. */
export interface Panel {
  readonly stepUs: number;
  /** State of charge at which a depleted node restarts. */
  readonly restart: number;
  /** @param step 0-based, from the start of the run */
  currentA(step: number): number;
}

/** The settings of `battery.solar`. */
export const solarSettings = describe({
  panel: quantity("watts", {
    doc: "Rated peak power of the panel; about 2 W per square decimetre.",
    exclusiveMinimum: 0,
  }),
  latitude: real({
    doc: "Degrees north of the equator; south is negative. Day and hour are those of the scenario's epoch, taken as solar time.",
    minimum: -90,
    maximum: 90,
  }),
  tilt: real({
    doc: "Panel tilt from the horizontal, in degrees, towards the equator; 0 lies flat.",
    default: 0,
    minimum: 0,
    maximum: 90,
    source: "own choice: flat needs no direction; in winter a steep panel gets up to twice as much",
  }),
  clearness: {
    type: "one-of",
    example: "25 %",
    doc: `Mean clearness index: the fraction of extraterrestrial irradiation that reaches the ground (as in NASA POWER); or a list of twelve, one a month. Monthly means range from 25 % (December in London) to 75 % (June in Phoenix), by HOMER Pro's manual. It must be written.`,
    options: [
      quantity("fraction", { doc: "The same all year.", minimum: 0.05 }),
      {
        type: "list",
        doc: "From January to December.",
        of: quantity("fraction", { doc: "Of one month.", minimum: 0.05 }),
        minimumLength: 12,
        maximumLength: 12,
      },
    ],
  },
  efficiency: quantity("fraction", {
    doc: "Charging efficiency, from panel to battery.",
    default: "67 %",
    exclusiveMinimum: 0,
    source:
      "own choice: a panel of 5.5 V at a linear charger, which passes its current on to a cell of 3.7 V, as on most boards; MPPT chargers reach 90 %",
  }),
  restart: quantity("fraction", {
    doc: "State of charge at which a depleted node reboots.",
    default: "5 %",
    exclusiveMinimum: 0,
    source: "own choice: enough for hours, so that nodes do not reboot every few minutes",
  }),
});

/** The `solar` setting, common to battery models. */
export const solar = setting({
  type: "group",
  doc: "A solar panel that charges the battery. Lithium-ion cells lose some 3 % a month: set selfDischarge too.",
  optional: true,
  members: solarSettings,
});

const STEP_MIN = 10;
const STEPS_PER_DAY = 1440 / STEP_MIN;
/** Irradiance at which peak power is rated, W/m². */
const PEAK_IRRADIANCE = 1000;
const DAYS_BEFORE_MONTH = [0, 31, 59, 90, 120, 151, 181, 212, 243, 273, 304, 334];
const DAYS_PER_YEAR = 365.2425;

/** Mean voltage of a lithium-ion cell; board currents are drawn at this voltage too. */
const CELL_V = 3.7;

export interface PanelContext {
  /** Start of the run, Unix time. */
  readonly epochMs: number;
  /** RNG key of the clouds. */
  readonly key: RngKey;
}

/** Creates a panel. Panels with the same key have the same clouds. */
export function createPanel(settings: Values<typeof solarSettings>, { epochMs, key }: PanelContext): Panel {
  const { panel, efficiency, restart, clearness } = settings;
  const clouds = new CloudModel(key);
  const firstDay = Math.floor(epochMs / MS_PER_DAY);
  const startStep = Math.floor((epochMs - firstDay * MS_PER_DAY) / (STEP_MIN * 60_000));
  const days: Float64Array[] = [];
  const ampsPerIrradiance = (panel * efficiency) / PEAK_IRRADIANCE / CELL_V;
  const irradianceOf = (day: number) => {
    const yearDay = dayOfYear(firstDay + day);
    const mean = typeof clearness === "number" ? clearness : clearness[monthOf(yearDay)];
    return dailyIrradiance(settings, yearDay, (maxClearness) => clouds.clearnessOf(day, mean, maxClearness));
  };
  return {
    stepUs: STEP_MIN * US_PER_MIN,
    restart,
    currentA(step) {
      const day = Math.floor((startStep + step) / STEPS_PER_DAY);
      for (let next = days.length; next <= day; next++) days.push(irradianceOf(next));
      return days[day][startStep + step - day * STEPS_PER_DAY] * ampsPerIrradiance;
    },
  };
}

/**
 * Irradiance on the panel in each step of a day, W/m².
 * @param drawClearness maps the cloudless clearness to the day's actual one
 */
function dailyIrradiance(site: PanelSite, day: number, drawClearness: (maxClearness: number) => number): Float64Array {
  const suns = Array.from({ length: STEPS_PER_DAY }, (_, step) =>
    sunPosition(site, day, ((step + 0.5) * 24) / STEPS_PER_DAY),
  );
  const extraterrestrial = sumBy(suns, (sun) => extraterrestrialIrradiance(sun, day));
  const clearSky = sumBy(suns, clearSkyIrradiance);
  if (clearSky === 0) return new Float64Array(STEPS_PER_DAY);
  const clearness = drawClearness(clearSky / extraterrestrial);
  const cloudFactor = (clearness * extraterrestrial) / clearSky;
  return Float64Array.from(suns, (sun) => panelIrradiance(site, sun, cloudFactor * clearSkyIrradiance(sun), clearness));
}

/**
 * 1-based; accurate to one day.
 * @param days since 1970-01-01
 */
function dayOfYear(days: number): number {
  return 1 + Math.floor(days - Math.floor(days / DAYS_PER_YEAR) * DAYS_PER_YEAR);
}

function monthOf(day: number): number {
  return DAYS_BEFORE_MONTH.filter((before) => before < day).length - 1;
}
