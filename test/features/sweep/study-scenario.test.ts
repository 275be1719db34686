import { expect, it } from "vitest";
import { pickInferenceProtocols } from "../../../src/features/sweep/write-page.ts";

const way = (protocol: string, bytesOnAir: number, kind = "inference") =>
  ({ arm: { protocol, kind, worlds: [undefined, { bytesOnAir }] } }) as never;

it("films begin with the best way to share a language model, beside the best of one machine", () => {
  const [mini, pi, pipeline, json] = [way("mini", 0), way("pi", 0), way("pipeline", 9), way("json", 99)];
  expect(pickInferenceProtocols([mini, pi, pipeline, json])).toEqual(["pipeline", "mini"]);
  expect(pickInferenceProtocols([pipeline, json, mini])).toEqual(["pipeline", "mini"]);
  expect(pickInferenceProtocols([pipeline, json])).toEqual(["pipeline", "json"]);
  expect(pickInferenceProtocols([mini, pi])).toEqual([]);
  expect(pickInferenceProtocols([way("mqtt", 9, "mqtt")])).toEqual([]);
});
