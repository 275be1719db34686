import { expect, it } from "vitest";
import { knobsOf } from "../../run/setup/search-space/support.ts";

it("tune steps a stream's loss recovery, but neither its state nor its precision", () => {
  const knobs = knobsOf(["protocols.p=latent-stream"]);
  const own = Object.keys(knobs).filter((name) => !/^(radio|rpl)\b/.test(name));
  expect(own.sort()).toEqual(["answerAfter", "frame", "parity", "retransmit", "retryAfter", "streams"]);
  expect(knobs.parity.rungs[1]).toEqual({ "parity.data": 16, "parity.parity": 2 });
  expect(knobsOf(["protocols.p={ kind: latent-stream, parity: none }"]).parity).toBeUndefined();
});
