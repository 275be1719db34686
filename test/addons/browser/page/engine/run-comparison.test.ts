/**
 * A "judge" request compares protocols over at most `worlds` seeds. Each "judged" response is the result so far; one with 0 seeds is a
 * preliminary result from the first part of a run.
 */
import { expect, test } from "vitest";
import { handleComparisonRequest } from "../../../../../src/addons/browser/page/engine/run-comparison.ts";

const SCENARIO = `
title: Long enough for a first look
duration: 3 h
nodes: { count: 4 }
topology: { kind: line }
sensor: { kind: vibration, every: 10 s }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz], example: true } }
protocols: { send-all: {}, deadband: { delta: 5 Hz } }
`;

async function answersIn(set: readonly string[], worlds: number) {
  const answers = [];
  const request = { id: 1, kind: "judge", asked: { scenario: SCENARIO, set }, worlds } as const;
  await handleComparisonRequest(request, (one) => answers.push(one));
  return answers.filter(({ kind }) => kind !== "progress");
}

test("sends a preliminary result first, and reuses cached runs", async () => {
  const answers = await answersIn([], 2);
  const judged = answers.filter(({ kind }) => kind === "judged");
  expect(judged).toMatchObject([
    { worlds: 0, isSettled: false, headline: expect.stringMatching(/^First look: /), digests: {} },
    { worlds: 1, digests: { deadband: expect.any(String) } },
    { worlds: 2 },
  ]);
  // The page's headline omits the names of scenario keys.
  expect(judged.at(-1)).toMatchObject({ headline: expect.stringMatching(/limits are examples\.$/) });

  const again = (await answersIn([], 2)).filter(({ kind }) => kind === "judged");
  expect(again).toEqual(judged.slice(1));
});

test("short runs have no preliminary result", async () => {
  expect((await answersIn(["duration=10min"], 1)).find(({ kind }) => kind === "judged")).toMatchObject({ worlds: 1 });
});

test("a scenario with faults has no preliminary result, because its first part may lack them", async () => {
  const answers = await answersIn(['faults=[{"kind":"down","who":"all","at":"2 h","for":"10 min"}]'], 1);
  expect(answers.find(({ kind }) => kind === "judged")).toMatchObject({ worlds: 1, durationS: 10_800 });
});

test("a scenario that cannot be built is rejected with the cause", async () => {
  const answers = await answersIn(["nodes.gateways=[nobody]"], 1);
  expect(answers).toMatchObject([{ kind: "refused", problems: [expect.stringContaining("nodes.gateways")] }]);
});

const lastUpdate = async (set: readonly string[], worlds: number) => (await answersIn(set, worlds)).at(-2);

test("an open expectation keeps a settled comparison running", async () => {
  const set = ["duration=10min"];
  const plain = await lastUpdate(set, 12);
  expect(plain.worlds).toBeLessThan(12);
  expect(await lastUpdate([...set, "expect=[deliveryRatio > 1 %]"], 12)).toMatchObject({ worlds: 12, isSettled: true });
});

test("a clearly beaten protocol gets no further seeds", async () => {
  const { worlds, rows } = await lastUpdate(["duration=10min", "protocols.mqtt={}", "protocols.coap={}"], 6);
  const seeds = rows.map(({ energiesJ }) => energiesJ.filter((one) => one !== null).length);
  expect(Math.max(...seeds)).toBe(worlds);
  expect(Math.min(...seeds)).toBeLessThan(worlds);
});
