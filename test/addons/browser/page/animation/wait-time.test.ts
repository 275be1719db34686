/** The animation's estimate of the time until an instant is simulated. */
import { afterEach, expect, it, vi } from "vitest";
import { Recording } from "../../../../../src/addons/browser/page/animation/recording.ts";
import { startRecording } from "../../../../../src/addons/browser/page/animation/recording-session.ts";

const DURATION_US = 3600e6;
afterEach(() => vi.restoreAllMocks());

it("does not extrapolate from a slow start-up", () => {
  let respond: (answer: object) => void;
  const engine = {
    ask: (_, onAnswer) => {
      respond = onAnswer;
      return () => {};
    },
  };
  const session = startRecording(engine, { scenario: "" }, "mqtt", new Recording(2, DURATION_US, 0));
  const clock = vi.spyOn(performance, "now");
  const reach = (atMs: number, done: number) => {
    clock.mockReturnValue(atMs);
    respond({ kind: "progress", done });
  };
  // At this pace, the run would take over two hours.
  for (let i = 1; i <= 3; i++) reach(500 * i, i / 20_000);
  expect(session.msUntil(DURATION_US)).toBeUndefined();
  for (let i = 1; i <= 8; i++) reach(2000 + 500 * i, i / 40);
  expect(session.msUntil(DURATION_US)).toBeCloseTo(16_000);
});
