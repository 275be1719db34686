import seedrandom from "seedrandom";
import { describe, expect, it } from "vitest";
import { correlation, correlationInterval } from "../../../../src/addons/text/encoders/filter-error-rates.ts";

const STUDIES = 1000;

function randomSource(seed) {
  const uniform = seedrandom(seed);
  const normal = () => Math.sqrt(-2 * Math.log(1 - uniform())) * Math.cos(2 * Math.PI * uniform());
  return { normal };
}

/** The share of the studies whose interval contains the true value. */
function coverage(truth, drawInterval, studies = STUDIES) {
  const random = randomSource(`coverage ${truth}`);
  const intervals = Array.from({ length: studies }, () => drawInterval(random));
  return intervals.filter(({ low, high }) => low <= truth && truth <= high).length / studies;
}

describe("confidence intervals", () => {
  const expectNominal = (share) => expect(Math.abs(share - 0.95)).toBeLessThan(0.025);

  it("cover a correlation", () => {
    const interval = ({ normal }) => {
      const x = Array.from({ length: 30 }, normal);
      return correlationInterval(
        correlation(
          x,
          x.map((value) => 0.6 * value + 0.8 * normal()),
        ),
        x.length,
      );
    };
    expectNominal(coverage(0.6, interval));
  });
});
