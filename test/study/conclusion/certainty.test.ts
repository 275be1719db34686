/** When `--until certain` stops. The studies are synthetic. */
import { expect, it } from "vitest";
import { concludeStudy, isCertain } from "../../../src/study/conclusion/index.ts";
import { type MadeArm, studyOf } from "./made-study.ts";

const stops = (...arms: MadeArm[]): boolean => isCertain(concludeStudy(studyOf(arms, 12), { isSequential: true }));
const mqtt: MadeArm = { protocol: "mqtt", energyJ: 100 };

it("waits for a close pair only if one of the two may win", () => {
  const close: MadeArm = { protocol: "resonance", energyJ: (seed) => (seed % 2 === 0 ? 80 : 125) };
  expect([10, 1000].map((energyJ) => stops(mqtt, close, { protocol: "send-all", energyJ }))).toEqual([true, false]);
});

it("goes on while every run of the only rival has failed", () => {
  const study = studyOf([mqtt, { protocol: "coap", energyJ: 1, world: () => undefined }], 12);
  const arms = [study.arms[0], { ...study.arms[1], hasFailed: true }];
  expect([isCertain(concludeStudy({ ...study, arms }, { isSequential: true })), stops(mqtt)]).toEqual([false, true]);
});
