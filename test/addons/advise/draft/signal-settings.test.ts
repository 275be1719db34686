import { expect, it } from "vitest";
import { sampleMessageFrames, suggestWindow } from "../../../../src/addons/advise/draft/signal-settings.ts";

const windowFor = (shortest) =>
  suggestWindow({
    sensor: { rateHz: 100, channels: ["x"] },
    recordings: [shortest, ...Array(40).fill(500)].map((samples) => ({ rateHz: 100, samples })),
  });

it("shortens the window for a slightly shorter recording, but not for a stub", () => {
  expect(windowFor(190)).toMatchObject({ samples: 190, isShortened: true });
  expect(windowFor(12)).toMatchObject({ samples: 200, isShortened: false });
});

it("sizes the queue for a window's samples, unless they fit no packet", () => {
  expect([1, 6, 7].map((channels) => sampleMessageFrames(windowFor(500), channels))).toEqual([4, 16, undefined]);
});
