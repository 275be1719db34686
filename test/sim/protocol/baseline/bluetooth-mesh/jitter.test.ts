/** Random delays of the advertising bearer (Mesh Profile 3.4.6.3; Core Specification, volume 6, part B, 4.4.2.2.1). */
import { it } from "vitest";
import { AdvertisingBearer } from "../../../../../sim/protocol/baseline/bluetooth-mesh/advertising-bearer.ts";
import { FakeHost } from "../../../../support/fake-host.ts";
import { evenDraws, expectUniform } from "../../../../support/uniform.ts";

/** For 200 random draws spread evenly over [0, 1): the delay before a relayed message's transmission number 0, 1 or 2. */
function delaysUs(transmission: number): number[] {
  return evenDraws(200).map((draw) => {
    const host = new FakeHost({ draws: [draw] });
    const bearer = new AdvertisingBearer(host, { buffers: 1 });
    const isRelayed = true;
    bearer.add(Uint8Array.of(1), { times: 3, interval: 30_000 }, isRelayed);
    while (host.sent.length < transmission) {
      host.nowUs = host.earliestTimer()!.dueUs;
      bearer.onTimer();
    }
    return host.earliestTimer()!.dueUs - host.nowUs;
  });
}

it("a relay waits for a random part of one interval", () => {
  expectUniform(delaysUs(0), 0, 30_000);
});

it.each([1, 2])("retransmission %i follows after the interval and an advDelay of 0 to 10 ms", (transmission) => {
  expectUniform(delaysUs(transmission), 30_000, 40_000);
});
