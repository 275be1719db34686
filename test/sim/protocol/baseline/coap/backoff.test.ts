/** Retransmission timeouts against RFC 7252 §4.2 and §4.8. */
import { expect, it } from "vitest";
import { NO_BYTES } from "../../../../../models/base/bytes.ts";
import { ConfirmableExchange } from "../../../../../sim/protocol/baseline/coap/confirmable-exchange.ts";
import type { CoapMessage } from "../../../../../sim/protocol/baseline/coap/message.ts";
import { evenDraws, expectUniform } from "../../../../support/uniform.ts";

const MESSAGE: CoapMessage = { type: "con", code: 1, id: 1, token: NO_BYTES, options: [], payload: NO_BYTES };

it("the first timeout is uniform from 2 to 3 s, and doubles with each of four retransmissions", () => {
  const draws = evenDraws(200);
  const timeoutsUs: number[] = [];
  const port = {
    random: () => draws.pop()!,
    send() {},
    startTimer: (us: number) => timeoutsUs.push(us),
    stopTimer() {},
  };
  const exchange = new ConfirmableExchange(port);
  const firstsUs = Array.from({ length: 200 }, () => {
    exchange.begin(MESSAGE);
    while (exchange.retransmit());
    const [firstUs, ...laterUs] = timeoutsUs.splice(0);
    expect(laterUs.map((us) => us / firstUs)).toEqual([2, 4, 8, 16]);
    return firstUs;
  });
  expectUniform(firstsUs, 2_000_000, 3_000_000);
});
