/** The progress line on stderr, with a fake stream and clock. */
import { describe, expect, it } from "vitest";
import { createProgress, stageText } from "../../src/cli/progress.ts";
import { progressText } from "../../src/cli/sweep-progress.ts";

function fakeStderr({ isTTY }: { isTTY: boolean }) {
  const written: string[] = [];
  const stream = { isTTY, write: (text: string) => written.push(text) > 0 };
  return { stream: stream as unknown as NodeJS.WriteStream, written };
}

// `done` is the finished fraction of the run. In a terminal, "\r\u001b[K" clears the line.
const simulating = (done: number) => ({ name: "simulating", done }) as const;

describe("progress", () => {
  it("prints a line every 30 s if stderr is not a terminal, and none in a short run", () => {
    const { stream, written } = fakeStderr({ isTTY: false });
    let nowMs = 5000;
    const progress = createProgress(stream, () => nowMs);
    for (; nowMs < 34_900; nowMs += 100) progress.show(simulating(nowMs / 80_000));
    expect(written).toEqual([]);
    for (; nowMs < 70_000; nowMs += 100) progress.show(simulating(nowMs / 80_000));
    progress.show({ name: "drawing" });
    progress.clear();
    // The run takes 80 s and the display starts at 5 s, so lines are due at 35 s and 65 s.
    expect(written).toEqual(["Simulating: 43 %, about 45 s left.\n", "Simulating: 81 %, about 15 s left.\n"]);
  });

  it("redraws its line at a limited rate, and clears it", () => {
    const { stream, written } = fakeStderr({ isTTY: true });
    let nowMs = 0;
    const progress = createProgress(stream, () => nowMs);
    for (; nowMs < 1000; nowMs += 10) progress.show(simulating(nowMs / 1000));
    progress.show({ name: "drawing" });
    progress.clear();
    // Ten updates 100 ms apart, the drawing stage, and the final clear.
    expect(written).toHaveLength(12);
    expect(written[1]).toBe(`\r\u001b[K${stageText(simulating(0.1))}`);
    expect(written.at(-2)).toBe("\r\u001b[Krendering the page");
    expect(written.at(-1)).toBe("\r\u001b[K");
  });

  it("shows the build stage: always on a terminal, and in a log only for large networks", () => {
    const shownOn = ({ isTTY, nodes }: { isTTY: boolean; nodes?: number }) => {
      const { stream, written } = fakeStderr({ isTTY });
      createProgress(stream, () => 0).show({ name: "building", nodes });
      return written.join("");
    };
    expect(shownOn({ isTTY: true })).toBe("\r\u001b[Kbuilding the network");
    expect(shownOn({ isTTY: true, nodes: 12 })).toContain("12 nodes");
    expect(shownOn({ isTTY: false })).toBe("");
    expect(shownOn({ isTTY: false, nodes: 10_000 })).toBe("");
    expect(shownOn({ isTTY: false, nodes: 100_000 })).toMatch(/^\w.*100,000 nodes.*\n$/);
  });

  it.each([true, false])("excludes the build time from the estimate (terminal: %s)", (isTTY) => {
    const { stream, written } = fakeStderr({ isTTY });
    let nowMs = 0;
    const progress = createProgress(stream, () => nowMs);
    progress.show({ name: "building", nodes: 10 });
    for (nowMs = 300_000; nowMs <= 340_000; nowMs += 1000) progress.show(simulating((nowMs - 300_000) / 80_000));
    // The simulation takes 80 s. The last update is 40 s into it on a terminal, and 30 s in a log.
    expect(written.at(-1)).toMatch(isTTY ? /50 %, about 40 s left \[5:40\]$/ : /37 %, about 50 s left\.\n$/);
  });

  /** The seconds left that are shown after each of the 100 steps of each protocol. */
  function secondsLeft(stepsMs: readonly number[]) {
    const { stream, written } = fakeStderr({ isTTY: true });
    let nowMs = 0;
    const progress = createProgress(stream, () => nowMs);
    progress.show({ ...simulating(0), protocol: { name: "p0", done: 0, isLast: false } });
    return stepsMs.map((stepMs, index) =>
      Array.from({ length: 100 }, (_, step) => {
        nowMs += stepMs;
        const protocol = { name: `p${index}`, done: (step + 1) / 100, isLast: index === stepsMs.length - 1 };
        progress.show({ ...simulating((index + protocol.done) / stepsMs.length), protocol });
        return Number(/(\d+) s left/.exec(written.at(-1)!)?.[1]);
      }),
    );
  }

  it("estimates the whole run, also as it moves to the next protocol", () => {
    // 9 protocols × 100 steps of 0.12 s. The first 30 steps cover the estimator's 3 s warm-up; the display rounds up to seconds.
    const errorsS = secondsLeft(Array(9).fill(120))
      .flat()
      .map((seconds, step) => Math.abs(seconds - 0.12 * (899 - step)));
    expect(Math.max(...errorsS.slice(30))).toBeLessThan(1.01);
  });

  it("estimates the last protocol from its own rate", () => {
    // Halfway through the second protocol, 50 steps of 200 ms are left.
    const [, duringSecond] = secondsLeft([10_000, 200]);
    expect(duringSecond[49]).toBeOneOf([10, 11]);
  });

  it("estimates the time left for a network in training", () => {
    const { stream, written } = fakeStderr({ isTTY: false });
    let nowMs = 0;
    const progress = createProgress(stream, () => nowMs);
    for (; nowMs <= 30_000; nowMs += 500) progress.show({ name: "training", network: "n", done: nowMs / 64_000 });
    // 30 s of 64 s.
    expect(written.at(-1)).toMatch(/46 %, about 34 s left/);
  });

  it("follows one of the networks that train in parallel, and then the next", () => {
    const { stream, written } = fakeStderr({ isTTY: true });
    let nowMs = 0;
    const progress = createProgress(stream, () => (nowMs += 500));
    const show = (network: string, done: number) => progress.show({ name: "training", network, done });
    show("a", 0);
    show("b", 0);
    show("a", 0.5);
    show("b", 0.25);
    expect(written.at(-1)).toContain("50 %");
    show("a", 1);
    show("b", 0.75);
    expect(written.at(-1)).toContain("75 %");
  });

  it("shows the remaining time once there is an estimate", () => {
    expect(stageText(simulating(0.5))).toMatch(/^50 %\D*$/);
    expect(stageText({ name: "simulating", done: 0.5, isRepeat: true })).not.toBe(stageText(simulating(0.5)));
    expect(stageText(simulating(0.5), 9001)).toBe("50 %, about 10 s left");
    expect(stageText(simulating(0.01), 99 * 60_000)).toBe("1 %, about 99 min left");
  });
});

it.each([undefined, "searching"])("a sweep's progress counts a queue's workers and cores in the phase %s", (phase) => {
  const progress = { phase, cells: 1, seedsDone: 3, seeds: 20, simulationsDone: 47, simulations: 220, leftS: 90 };
  const text = progressText({ ...progress, queue: { workers: 16, cores: 128 } }, 40);
  expect(text).toMatch(/16 .*128 /);
  expect(text.length).toBeLessThanOrEqual(40);
});

it("a sweep's progress fits the line, and keeps the leader while there is room", () => {
  // The text that names the leading protocol.
  const leader = "x".repeat(50);
  const progress = { cells: 1, seedsDone: 3, seeds: 20, simulationsDone: 47, simulations: 220, leftS: 90, leader };
  const shown = [200, 100, 60, 20].map((width) => {
    const text = progressText(progress, width);
    return { fits: text.length <= width, simulations: text.includes("220"), leader: text.includes(leader) };
  });
  expect(shown).toEqual([
    { fits: true, simulations: true, leader: true },
    { fits: true, simulations: false, leader: true },
    { fits: true, simulations: true, leader: false },
    { fits: true, simulations: false, leader: false },
  ]);
});
