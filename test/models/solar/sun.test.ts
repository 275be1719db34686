import { describe, expect, it } from "vitest";
import {
  clearSkyIrradiance,
  extraterrestrialIrradiance,
  panelIrradiance,
  sunPosition,
} from "../../../models/solar/panel.ts";

/** Days of the year: equinox in March, solstice in June, and in December. */
const [MARCH, JUNE, DECEMBER] = [81, 172, 355];
const level = (latitude: number) => ({ latitude, tilt: 0 });
// The sun's elevation in degrees; `zenith` is the cosine of the zenith angle.
const heightOf = (latitude: number, day: number, hour: number) =>
  (Math.asin(sunPosition(level(latitude), day, hour).zenith) * 180) / Math.PI;

describe("the sun", () => {
  it("has a noon elevation of 90° minus the latitude, ± 23.45° at the solstices", () => {
    for (const latitude of [0, 30, 48, -34]) {
      expect(heightOf(latitude, MARCH, 12)).toBeCloseTo(90 - Math.abs(latitude), 0);
      if (latitude < 24) continue;
      expect(heightOf(latitude, JUNE, 12)).toBeCloseTo(90 - latitude + 23.45, 1);
      expect(heightOf(latitude, DECEMBER, 12)).toBeCloseTo(90 - latitude - 23.45, 1);
    }
  });

  it("rises at six at the equinox, never in a polar night, and never sets on a polar day", () => {
    expect(Math.abs(heightOf(50, MARCH, 6))).toBeLessThan(0.5);
    expect(heightOf(70, DECEMBER, 12)).toBeLessThan(0);
    expect(heightOf(70, JUNE, 0)).toBeGreaterThan(0);
    expect(clearSkyIrradiance(sunPosition(level(70), DECEMBER, 12))).toBe(0);
  });

  it("gives 1098 · e^(−0.059) = 1035 W/m² at the zenith (Haurwitz), and never exceeds extraterrestrial irradiance", () => {
    expect(clearSkyIrradiance({ zenith: 1, panel: 1 })).toBeCloseTo(1035.1, 1);
    for (let hour = 0; hour < 24; hour++) {
      const sun = sunPosition(level(48), JUNE, hour);
      expect(clearSkyIrradiance(sun)).toBeLessThanOrEqual(extraterrestrialIrradiance(sun, JUNE));
    }
  });

  it("gives a flat panel the horizontal irradiance, and a steep one more in winter and less in summer", () => {
    const noon = (tilt: number, day: number, latitude = 48) => {
      const site = { latitude, tilt };
      const sun = sunPosition(site, day, 12);
      return panelIrradiance(
        site,
        sun,
        clearSkyIrradiance(sun),
        clearSkyIrradiance(sun) / extraterrestrialIrradiance(sun, day),
      );
    };
    expect(noon(0, DECEMBER)).toBe(clearSkyIrradiance(sunPosition(level(48), DECEMBER, 12)));
    expect(noon(60, DECEMBER)).toBeGreaterThan(1.8 * noon(0, DECEMBER));
    expect(noon(60, JUNE)).toBeLessThan(noon(0, JUNE));
    // South of the equator a panel faces north.
    const gain = noon(60, JUNE, -48) / noon(0, JUNE, -48);
    expect(Math.abs((gain * noon(0, DECEMBER)) / noon(60, DECEMBER) - 1)).toBeLessThan(0.1);
  });
});
