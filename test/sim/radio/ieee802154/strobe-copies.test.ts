/**
 * Receivers of a strobe's copies: retries, shared events, and nodes that go down during a copy.
 * Under low-power listening (LPL), a sender repeats its frame (a strobe) until the receivers wake. `isTaken` injects frame losses.
 * `Harness` runs the MAC, given the SNR of each link in dB and the MAC mode of each node; `of(kind, node)` queries its event log.
 */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { Kernel } from "../../../../sim/kernel/kernel.ts";
import { RADIO_MODE, TO_ALL } from "../../../../sim/net/air/channel-types.ts";
import { CopySchedule, NO_COPY } from "../../../../sim/radio/ieee802154/copy-schedule.ts";
import { COPY_GAP_US } from "../../../../sim/radio/ieee802154/lpl-timing.ts";
import { ALWAYS_ON, Harness, SILENT, send } from "./harness.ts";

const LPL = {
  kind: "lpl",
  intervalUs: 125_000,
  guardUs: 1000,
  phase: "independent",
  spreadUs: 0,
  clockTolerancePpm: 20,
} as const;
const LOCKED = { ...LPL, phase: "locked" } as const;
/** Airtime of the harness's frame of 50 bytes. */
const COPY_US = 2144;
const PERIOD_US = COPY_US + COPY_GAP_US;
const RUN_US = 1_000_000;
const strongSnrDb = () => 20;

const outcomesAt = (harness: Harness, node: number) => harness.of("outcome", node).map(({ detail }) => detail);
const KINDS = [
  ["broadcast", TO_ALL],
  ["unicast", 1],
] as const;

// Node 0 sends and node 1 receives.
describe.each(KINDS)("the receiver of a %s", (_, to) => {
  const afterLosing = (copies: number) => {
    let left = copies;
    const harness = new Harness(strongSnrDb, [LPL, LPL], { isTaken: (from) => from === 0 && left-- > 0 });
    send(harness, { atUs: 0, from: 0, to });
    return harness.run(RUN_US);
  };

  test.each([1, 2, 3])("wakes up once and listens through %i lost copies", (copies) => {
    const [direct, retried] = [afterLosing(0), afterLosing(copies)];
    expect(outcomesAt(retried, 1)).toEqual(["received"]);
    expect(retried.of("delivered")[0].atUs - direct.of("delivered")[0].atUs).toBe(copies * PERIOD_US);
    expect(retried.spentUs(1, "listen") - direct.spentUs(1, "listen")).toBe(copies * PERIOD_US);
    expect(direct.wakeUps[1]).toBe(1);
    expect(retried.wakeUps[1]).toBe(1);
  });

  test("wakes up again for the next strobe", () => {
    const harness = new Harness(strongSnrDb, [LPL, LPL]);
    send(harness, { atUs: 0, from: 0, to });
    send(harness, { atUs: 500_000, from: 0, to });
    expect(harness.run(RUN_US).wakeUps[1]).toBe(2);
  });

  test("sleeps again if the sender goes down during its copy", () => {
    const harness = new Harness(strongSnrDb, [LPL, LPL]);
    send(harness, { atUs: 0, from: 0, to });
    harness.at(afterLosing(0).of("delivered")[0].atUs - 1000, () => harness.medium.powerDown(0));
    harness.run(RUN_US);
    expect(outcomesAt(harness, 1)).toEqual(["sender-died"]);
    expect(harness.medium.air.mode[1]).toBe(RADIO_MODE.asleep);
  });

  test("sleeps again if the sender goes down while it waits out a jammed copy", () => {
    // Node 2 receives nothing, and its strobe for node 3 jams node 0's at node 1.
    const snrDb = (from: number, to: number) => {
      if (to === 1) return from === 2 ? 40 : 20;
      return from === 2 && to === 3 ? 20 : SILENT;
    };
    const harness = new Harness(snrDb, [LPL, LPL, LPL, LPL]);
    send(harness, { atUs: 0, from: 0, to });
    send(harness, { atUs: 0, from: 2, to: 3 });
    const downUs = afterLosing(0).of("delivered")[0].atUs - 1000;
    harness.run(downUs);
    expect(harness.medium.air.mode[1]).toBe(RADIO_MODE.listening);
    harness.medium.powerDown(0);
    harness.run(downUs + PERIOD_US);
    expect(harness.medium.air.mode[1]).toBe(RADIO_MODE.asleep);
  });
});

describe("a broadcast", () => {
  /** A broadcast by node 0 in a phase-locked network, not yet run. */
  const broadcast = (receivers: number) => {
    const harness = new Harness(strongSnrDb, new Array(receivers + 1).fill(LOCKED));
    send(harness, { atUs: 0, from: 0 });
    return harness;
  };

  test("takes no more events for thirty phase-locked receivers than for one", () => {
    const [one, many] = [broadcast(1).run(RUN_US), broadcast(30).run(RUN_US)];
    expect(many.of("delivered")).toHaveLength(30);
    expect(many.kernel.fired).toBe(one.kernel.fired);
  });

  test("reaches the other receivers of a copy during which one goes down", () => {
    const { atUs } = broadcast(3).run(RUN_US).of("delivered")[0];
    const harness = broadcast(3);
    harness.at(atUs - 1000, () => harness.medium.powerDown(2));
    harness.run(RUN_US);
    expect(harness.of("delivered")).toMatchObject([1, 3].map((node) => ({ node, atUs })));
    expect(outcomesAt(harness, 2)).toEqual(["receiver-down"]);
  });

  test("reaches a receiver that restarts during a copy with the whole next copy", () => {
    const build = () => {
      const harness = new Harness(strongSnrDb, [LPL, ALWAYS_ON, LPL]);
      send(harness, { atUs: 0, from: 0 });
      return harness;
    };
    const { atUs } = build().run(RUN_US).of("delivered", 1)[0];
    const harness = build();
    harness.at(atUs - 1500, () => harness.medium.powerDown(1));
    harness.at(atUs - 1400, () => harness.medium.powerUp(1));
    expect(harness.run(RUN_US).of("delivered", 1)).toMatchObject([{ atUs: atUs + PERIOD_US }]);
  });

  test("arrives at most once, at the end of a copy, and leaves no radio on, under outages and any order of ties", async () => {
    const node = fc.nat(5);
    const outage = fc.record({ node, atUs: fc.integer({ min: 110_000, max: 150_000 }), forUs: fc.nat(5000) });
    let delivered = 0;
    await fc.assert(
      fc.property(
        fc.uniqueArray(node, { minLength: 1 }),
        fc.uniqueArray(outage, { selector: ({ node }) => node }),
        fc.constantFrom(LPL, { ...LOCKED, spreadUs: 500 }),
        fc.nat(1000),
        (senders, outages, policy, key) => {
          // A third of the pairs are hidden from each other.
          const snrDb = (from: number, to: number) => ((from + to) % 3 === 0 ? SILENT : 12 + 4 * from);
          const harness = new Harness(snrDb, new Array(6).fill(policy), {
            seed: `${key}`,
            kernel: new Kernel(key),
            isTaken: (from, to, atUs) => (from + to + atUs) % 3 === 0,
          });
          for (const sender of senders) send(harness, { atUs: 50_000, from: sender });
          for (const { node, atUs, forUs } of outages) {
            harness.at(atUs, () => harness.medium.powerDown(node));
            harness.at(atUs + forUs, () => harness.medium.powerUp(node));
          }
          const deliveries = harness.run(10 * RUN_US).of("delivered");
          const links = new Set(deliveries.map(({ node: receiver, other: sender }) => `${sender} to ${receiver}`));
          expect(links.size).toBe(deliveries.length);
          for (const { atUs, other: sender } of deliveries) {
            const strobeStartUs = harness.of("air", sender)[0].atUs;
            expect((atUs - strobeStartUs) % PERIOD_US).toBe(COPY_US);
          }
          expect([...harness.medium.air.mode]).toEqual(new Array(6).fill(RADIO_MODE.asleep));
          delivered += deliveries.length;
        },
      ),
      { numRuns: 300 },
    );
    expect(delivered).toBeGreaterThan(300);
  });
});

test("a schedule yields each receiver at its first copy and at each retry, and no empty copy", async () => {
  const schedule = new CopySchedule(20);
  const taken = new Int32Array(20);
  await fc.assert(
    fc.property(fc.array(fc.record({ first: fc.nat(12), retries: fc.nat(3) }), { maxLength: 20 }), (receivers) => {
      schedule.clear();
      for (const [receiver, { first }] of receivers.entries()) schedule.add(receiver, first);
      const copies: number[][] = receivers.map(() => []);
      while (schedule.nextCopy() !== NO_COPY) {
        const { retryCount } = schedule;
        const count = schedule.take(taken);
        expect(count).toBeGreaterThan(0);
        for (const [i, receiver] of taken.subarray(0, count).entries()) {
          // Receivers that retry come first.
          const isRetry = copies[receiver].length > 0;
          expect(i < retryCount).toBe(isRetry);
          copies[receiver].push(schedule.copy);
          if (copies[receiver].length <= receivers[receiver].retries) schedule.retry(receiver);
        }
      }
      expect(copies).toEqual(
        receivers.map(({ first, retries }) => Array.from({ length: retries + 1 }, (_, i) => first + i)),
      );
    }),
  );
});
