import { expect, test } from "vitest";
import { handleSimulationRequest } from "../../../src/page/engine/run-requests.ts";

const SCENARIO = `
title: Long enough for a first look
duration: 3 h
nodes: { count: 4 }
topology: { kind: line }
sensor: { kind: vibration, every: 10 s }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz], example: true } }
protocols: { send-all: {}, deadband: { delta: 5 Hz } }
`;

const answersIn = (set: readonly string[], worlds: number) =>
  [...handleSimulationRequest({ id: 1, kind: "judge", asked: { scenario: SCENARIO, set }, worlds })].flatMap((one) =>
    one === undefined || one.kind === "progress" ? [] : [one],
  );

test("a rough answer comes first, and what was simulated is not simulated again", () => {
  const answers = answersIn([], 2);
  const judged = answers.filter(({ kind }) => kind === "judged");
  expect(judged).toMatchObject([
    { worlds: 0, isSettled: false, headline: expect.stringMatching(/^First look: /), digests: {} },
    { worlds: 1, digests: { deadband: expect.any(String) } },
    { worlds: 2 },
  ]);
  // Of names in files, pages have none.
  expect(judged.at(-1)).toMatchObject({ headline: expect.stringMatching(/limits are examples\.$/) });

  const again = answersIn([], 2).filter(({ kind }) => kind === "judged");
  expect(again).toEqual(judged.slice(1));
});

test("short worlds need no first look", () => {
  expect(answersIn(["duration=10min"], 1).find(({ kind }) => kind === "judged")).toMatchObject({ worlds: 1 });
});

test("where something breaks, there is no first look: the beginning may not have it", () => {
  const answers = answersIn(['faults=[{"kind":"down","who":"all","at":"2 h","for":"10 min"}]'], 1);
  expect(answers.find(({ kind }) => kind === "judged")).toMatchObject({ worlds: 1, durationS: 10_800 });
});

test("a world that cannot be built is refused with the cause", () => {
  const answers = answersIn(["nodes.gateways=[nobody]"], 1);
  expect(answers).toMatchObject([{ kind: "refused", problems: [expect.stringContaining("nodes.gateways")] }]);
});
