import fc from "fast-check";
import { expect, it } from "vitest";
import { extrapolateTrends } from "../../../src/run/estimates/estimate-record.ts";

const known = (news) => ({
  length: news.length,
  atUs: (i) => news[i].atUs,
  takenUs: (i) => news[i].takenUs,
  value: (i) => news[i].value,
});
const told = (course) => Array.from({ length: course.length }, (_, i) => [course.atUs(i), course.value(i)]);

it("moves a belief on with every sample, from when the news came until the next", () => {
  const news = [
    { atUs: 12, takenUs: 10, value: 5 },
    { atUs: 33, takenUs: 30, value: 1 },
  ];
  const trendOf = (i) => (i === 0 ? { perSample: 2, publishedUs: 11 } : undefined);
  expect(told(extrapolateTrends(known(news), trendOf, 10, 100))).toEqual([
    [12, 5],
    [20, 7],
    [30, 9],
    [33, 1],
  ]);
});

it("counts the samples that were taken while news were under way, and from a repetition on", () => {
  const late = [{ atUs: 35, takenUs: 10, value: 5 }];
  expect(told(extrapolateTrends(known(late), () => ({ perSample: 2, publishedUs: 11 }), 10, 50))).toEqual([
    [35, 9],
    [40, 11],
  ]);
  // Repeated at 28: the value is that of the sample at 20.
  expect(told(extrapolateTrends(known(late), () => ({ perSample: 2, publishedUs: 28 }), 10, 50))).toEqual([
    [35, 7],
    [40, 9],
  ]);
});

it("says at any time what the line says", () => {
  const delay = fc.integer({ min: 0, max: 25 });
  fc.assert(
    fc.property(fc.array(fc.tuple(delay, fc.integer({ min: -3, max: 3 })), { maxLength: 8 }), (list) => {
      const news = list.map(([lateUs, perSample], i) => ({
        atUs: 30 * i + 1 + lateUs,
        takenUs: 30 * i,
        value: i,
        perSample,
      }));
      const trendOf = (i) => ({ perSample: news[i].perSample, publishedUs: news[i].takenUs + 1 });
      const course = told(extrapolateTrends(known(news), trendOf, 10, 300));
      for (let atUs = 0; atUs < 300; atUs++) {
        const newest = news.findLast((one) => one.atUs <= atUs);
        const line = newest && newest.value + newest.perSample * Math.floor((atUs - newest.takenUs) / 10);
        expect(course.findLast(([fromUs]) => fromUs <= atUs)?.[1]).toBe(line);
      }
    }),
  );
});
