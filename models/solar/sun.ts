/**
 * Solar position and irradiance on a panel.
 * Declination: P. Cooper, "The absorption of radiation in solar stills", Solar Energy 12, 1969.
 * Clear sky: B. Haurwitz, "Insolation in relation to cloudiness and cloud density", J. Meteorology 2, 1945, as in pvlib
 * (`clearsky.haurwitz`).
 * Diffuse fraction: D. Erbs, S. Klein, J. Duffie, Solar Energy 28, 1982.
 * Tilted panel under an isotropic sky: B. Liu, R. Jordan, Solar Energy 4, 1960.
 */
import { cos, exp, PI, sin } from "../../sim/base/maths.ts";

const RADIANS = PI / 180;
const HOURS_PER_DAY = 24;
/** W/m² (G. Kopp, J. Lean, Geophysical Research Letters 38, 2011). */
const SOLAR_CONSTANT = 1361;
/** For ordinary ground (Liu and Jordan). */
const GROUND_ALBEDO = 0.2;

/** Location and orientation of a panel, in degrees. */
export interface PanelSite {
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
 * @param level global horizontal irradiance
 * @param clearness clearness index
 */
export function panelIrradiance({ tilt }: PanelSite, sun: SunPosition, level: number, clearness: number): number {
  if (tilt === 0 || level === 0) return level;
  const diffuse = level * diffuseShare(clearness);
  const skyViewFactor = (1 + cos(tilt * RADIANS)) / 2;
  const direct = ((level - diffuse) * Math.max(0, sun.panel)) / sun.zenith;
  return direct + diffuse * skyViewFactor + level * GROUND_ALBEDO * (1 - skyViewFactor);
}

/** Diffuse fraction of the horizontal irradiance at clearness index `k`. */
function diffuseShare(k: number): number {
  if (k <= 0.22) return 1 - 0.09 * k;
  return k > 0.8 ? 0.165 : 0.9511 + k * (-0.1604 + k * (4.388 + k * (-16.638 + k * 12.336)));
}
