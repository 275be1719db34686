/** The gateway's ordering of CoAP notifications (RFC 7641 §3.4). `report` takes a reading at the node, and `wait` takes seconds. */
import { describe, expect, it } from "vitest";
import { encodeMessage } from "../../../../../sim/protocol/baseline/coap/message.ts";
import { Pair, S } from "./support.ts";

const valuesAt = ({ gatewayHost }) => gatewayHost.deliveries.map(({ value }) => value);

/** A pair whose gateway observes the node. */
function observed() {
  const pair = new Pair();
  pair.report(0);
  pair.wait(1);
  pair.takeSent();
  return pair;
}

describe("an observer", () => {
  it("accepts notifications immediately from a node that rebooted after its clock was 5 min ahead", () => {
    const pair = observed();
    pair.host.timeOfDayUs = (clockUs) => clockUs + 300 * S;
    pair.report(1);
    pair.host.timeOfDayUs = undefined;
    // After the reboot, message IDs start at another random value.
    pair.host.random = () => 0.7;
    pair.node = pair.protocol.create(pair.host);
    pair.node.start();
    pair.report(2);
    pair.wait(1);
    pair.report(3);
    expect(valuesAt(pair)).toEqual([0, 1, 2, 3]);
    expect(pair.gatewayHost.deliveries[2].timestampMs).toBeLessThan(pair.gatewayHost.deliveries[1].timestampMs);
  });

  it("discards a replayed notification, also after the 128 s freshness window", () => {
    const pair = observed();
    for (const value of [1, 2]) pair.report(value);
    const [first] = pair.sent;
    for (const seconds of [1, 129]) {
      pair.wait(seconds);
      // 7 is the node's address.
      pair.gateway.onDatagram(encodeMessage(first), 7);
    }
    expect(valuesAt(pair)).toEqual([0, 1, 2]);
    expect(pair.gatewayHost.notes).toEqual(["outdated", "outdated"]);
    pair.report(3);
    expect(valuesAt(pair)).toEqual([0, 1, 2, 3]);
  });
});
