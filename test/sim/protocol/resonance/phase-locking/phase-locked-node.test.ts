/** `withPhaseLock` adds phase locking to another protocol; here to one that only records what it is passed. */
import { expect, it } from "vitest";
import type { Protocol, SendOutcome } from "../../../../../sim/host.ts";
import { BaseNode } from "../../../../../sim/protocol/framework/base-node.ts";
import { TOKEN } from "../../../../../sim/protocol/framework/send-tokens.ts";
import { TIMER } from "../../../../../sim/protocol/framework/timers.ts";
import { BeaconCodecs } from "../../../../../sim/protocol/resonance/phase-locking/beacon.ts";
import { withPhaseLock } from "../../../../../sim/protocol/resonance/phase-locking/phase-locked-node.ts";
import { FakeHost } from "../../../../support/fake-host.ts";

const passedOn: unknown[] = [];
class Inner extends BaseNode {
  start(): void {}
  scanSamples(_block: unknown, _from: number, to: number): number {
    return to;
  }
  onSample(): void {}
  onFrame(frame: Uint8Array): void {
    passedOn.push({ frame });
  }
  onTimer(timer: number): void {
    passedOn.push({ timer });
  }
  override onSendOutcome(token: number, outcome: SendOutcome): void {
    passedOn.push({ token, outcome });
  }
  snapshot(): null {
    return null;
  }
}
const inner: Protocol = {
  sampleWork: { operations: 0, bytes: 0 },
  create: () => new Inner(),
  restore: () => new Inner(),
};
const network = { rule: "mean", strength: 0.5, beaconUs: 60e6, searchUs: 5e6, guardUs: 5000, periodUs: 1e5 } as const;

it("hides beacons, their timer and their send outcomes from the wrapped protocol, and passes on the rest", () => {
  const host = new FakeHost();
  const node = withPhaseLock(inner, { ...network, codecs: new BeaconCodecs() }).create(host);
  node.start();
  host.nowUs += network.searchUs;
  node.onTimer(TIMER.beacon);
  const [{ frame, token }] = host.sent;
  expect(token).toBe(TOKEN.beacon);
  node.onSendOutcome(token, "sent");
  node.onFrame(frame, 1);
  expect(passedOn).toEqual([]);
  node.onTimer(1);
  node.onSendOutcome(0, "sent");
  const event = Uint8Array.of(10);
  node.onFrame(event, 1);
  expect(passedOn).toEqual([{ timer: 1 }, { token: 0, outcome: "sent" }, { frame: event }]);
});

it("randomises the round length by ±50 %, so that the order of beacons varies", () => {
  const delayWith = (draw: number) => {
    const host = new FakeHost({ draws: [draw] });
    const node = withPhaseLock(inner, { ...network, codecs: new BeaconCodecs() }).create(host);
    node.onTimer(TIMER.beacon);
    return (host.timers.get(TIMER.beacon)! - host.nowUs) / network.searchUs;
  };
  expect([0, 0.5, 0.999_999].map(delayWith)).toEqual([0.5, 1, 1.5].map((share) => expect.closeTo(share, 4)));
});
