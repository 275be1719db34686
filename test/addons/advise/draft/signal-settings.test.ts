import * as fc from "fast-check";
import { expect, it } from "vitest";
import { wholeSamples } from "../../../../models/sensor/signal/signal-sensor.ts";
import { suggestWindow } from "../../../../src/addons/advise/draft/signal-settings.ts";

it("suggests whole samples that fit the recordings", async () => {
  const rates = fc.constantFrom(0.03333, 1, 62.5, 99.4, 421, 8000, 44_100, 96_000, 192_000, 250_000, 384_000);
  await fc.assert(
    fc.property(rates, fc.integer({ min: 200, max: 5000 }), (rateHz, samples) => {
      const { windowS, everyS } = suggestWindow({
        sensor: { rateHz, channels: ["x"] },
        recordings: [{ rateHz, samples }],
      });
      for (const timeS of [windowS, everyS])
        expect(wholeSamples("window", Math.round(timeS * 1e6), rateHz)).toBeLessThanOrEqual(samples);
    }),
  );
});
