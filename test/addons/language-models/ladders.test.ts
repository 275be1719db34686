import { expect, it } from "vitest";
import { parametersOf } from "../../study/search/space/support.ts";

it("tune steps a stream's loss recovery, but neither its state nor its precision", () => {
  const parameters = parametersOf(["protocols.p=latent-stream"]);
  const own = Object.keys(parameters).filter((name) => !/^(radio|rpl)\b/.test(name));
  expect(own.sort()).toEqual(["answerAfter", "frame", "parity", "retransmit", "retryAfter", "streams"]);
  expect(parameters.parity.patches[1]).toEqual({ "parity.data": 16, "parity.parity": 2 });
  expect(parametersOf(["protocols.p={ kind: latent-stream, parity: none }"]).parity).toBeUndefined();
});
