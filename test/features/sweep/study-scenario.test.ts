import { expect, it } from "vitest";
import { pickInferenceProtocols } from "../../../src/features/sweep/write-page.ts";

const entry = (protocol: string, bytesOnAir: number, kind = "inference") =>
  ({ arm: { protocol, kind, worlds: [undefined, { bytesOnAir }] } }) as never;

it("the animation starts with the best distributed inference protocol, beside the best single-machine one", () => {
  const [mini, pi, pipeline, json] = [entry("mini", 0), entry("pi", 0), entry("pipeline", 9), entry("json", 99)];
  expect(pickInferenceProtocols([mini, pi, pipeline, json])).toEqual(["pipeline", "mini"]);
  expect(pickInferenceProtocols([pipeline, json, mini])).toEqual(["pipeline", "mini"]);
  expect(pickInferenceProtocols([pipeline, json])).toEqual(["pipeline", "json"]);
  expect(pickInferenceProtocols([mini, pi])).toEqual([]);
  expect(pickInferenceProtocols([entry("mqtt", 9, "mqtt")])).toEqual([]);
});
