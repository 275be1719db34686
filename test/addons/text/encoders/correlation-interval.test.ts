import seedrandom from "seedrandom";
import { expect, it } from "vitest";
import { correlation, correlationInterval } from "../../../../src/addons/text/encoders/filter-error-rates.ts";

const STUDIES = 1000;
const SAMPLE_SIZE = 30;
const TRUE_CORRELATION = 0.6;

it("the 95 % confidence interval of a correlation contains the true value in about 95 % of studies", () => {
  const uniform = seedrandom(`coverage ${TRUE_CORRELATION}`);
  const normal = () => Math.sqrt(-2 * Math.log(1 - uniform())) * Math.cos(2 * Math.PI * uniform());
  const intervals = Array.from({ length: STUDIES }, () => {
    const x = Array.from({ length: SAMPLE_SIZE }, normal);
    const y = x.map((value) => TRUE_CORRELATION * value + Math.sqrt(1 - TRUE_CORRELATION ** 2) * normal());
    return correlationInterval(correlation(x, y), SAMPLE_SIZE);
  });
  const covering = intervals.filter(({ low, high }) => low <= TRUE_CORRELATION && TRUE_CORRELATION <= high);
  expect(Math.abs(covering.length / STUDIES - 0.95)).toBeLessThan(0.025);
});
