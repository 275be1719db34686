// Bursts of texts at a slow processor, against a queue that is worked out sample by sample.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { SampleQueue } from "../../../sim/node/sample-queue.ts";

const small = fc.integer({ min: 1, max: 12 });

it("a sample begins when it has arrived and its predecessors since the boot are done", async () => {
  await fc.assert(
    fc.property(
      fc.array(small, { maxLength: 20 }),
      small,
      fc.nat(30),
      fc.nat(30),
      (gapsUs, sampleUs, firstBootUs, upUs) => {
        const timesUs = gapsUs.map((_, at) => gapsUs.slice(0, at).reduce((sum, gap) => sum + gap, 0));
        const countBefore = (atUs: number) => timesUs.filter((one) => one < atUs).length;
        const queue = new SampleQueue({ count: timesUs.length, timeUs: (at) => timesUs[at], countBefore }, sampleUs);
        for (const bootUs of [firstBootUs, firstBootUs + upUs]) {
          queue.powerUp(bootUs);
          const first = countBefore(bootUs);
          const startsUs: number[] = [];
          for (const atUs of timesUs.slice(first))
            startsUs.push(Math.max(atUs, (startsUs.at(-1) ?? -sampleUs) + sampleUs));
          expect(startsUs.map((_, at) => queue.timeUs(first + at))).toEqual(startsUs);
          const instantsUs = Array.from({ length: 250 }, (_, at) => bootUs + at);
          expect(instantsUs.map((atUs) => queue.countBefore(atUs) - first)).toEqual(
            instantsUs.map((atUs) => startsUs.filter((one) => one < atUs).length),
          );
        }
      },
    ),
  );
});
