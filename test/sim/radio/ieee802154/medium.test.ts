/**
 * The IEEE 802.15.4 MAC with always-on radios. Times: back-off period 320 µs, CCA 128, turnaround 192, ACK 352, default frame 2,144.
 * `Harness` runs the MAC, given each link's SNR in dB and each node's MAC mode. `of(kind, node)` and `count(kind, detail)` query its log.
 * In the log, "air" has "start airtime bytes" as `detail`; `other` is the sender for "delivered" and "outcome", and the token for "ended".
 */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { TO_ALL } from "../../../../sim/net/air/channel-types.ts";
import * as phy from "../../../../sim/radio/ieee802154/standard.ts";
import { ALWAYS_ON, Harness, SILENT, send } from "./harness.ts";

const TWO_NODES = [ALWAYS_ON, ALWAYS_ON];
const THREE_NODES = [ALWAYS_ON, ALWAYS_ON, ALWAYS_ON];
const strongSnrDb = (): number => 20;
/** Nodes 0 and 2 are hidden from each other. Node 1 receives both, and node 2 more strongly. */
function hidden(from: number, to: number): number {
  if (from !== 1 && to !== 1) return SILENT;
  return from === 2 ? 40 : 20;
}

describe("one frame", () => {
  test("arrives after back-off, CCA, turnaround and airtime", () => {
    const harness = new Harness(strongSnrDb, TWO_NODES);
    send(harness, { atUs: 1000, from: 0, bytes: 50 });
    harness.run(20_000);
    const [delivered] = harness.of("delivered");
    const [air] = harness.of("air");
    // 61 bytes of MPDU: (6 + 61) · 32 µs.
    expect(air.detail).toBe(`${air.atUs} 2144 67`);
    expect(delivered.atUs - air.atUs).toBe(2144);
    const backoffUs = air.atUs - 1000 - 128 - 192;
    expect(backoffUs % 320).toBe(0);
    expect(backoffUs / 320).toBeLessThan(8);
    expect(harness.of("ended")[0].detail).toBe("sent");
  });

  test("a unicast is acknowledged on the air, and reported as acknowledged", () => {
    const harness = new Harness(strongSnrDb, THREE_NODES);
    send(harness, { atUs: 0, from: 0, to: 1 });
    harness.run(20_000);
    const [data, ack] = harness.of("air");
    expect(ack.node).toBe(1);
    // Turnaround after the data frame's 2144 µs; 11 bytes on air.
    expect(ack.atUs).toBe(data.atUs + 2144 + 192);
    expect(ack.detail).toBe(`${ack.atUs} 352 11`);
    expect(harness.of("ended")).toMatchObject([{ atUs: ack.atUs + 352, node: 0, detail: "acknowledged" }]);
    expect(harness.of("delivered")).toHaveLength(1);
  });

  test("a unicast to an unreachable node is transmitted four times and reported as lost", () => {
    const harness = new Harness((from, to) => (from === 0 && to === 1 ? SILENT : 20), TWO_NODES);
    send(harness, { atUs: 0, from: 0, to: 1 });
    harness.run(200_000);
    expect(harness.of("air")).toHaveLength(4);
    expect(harness.of("ended")[0].detail).toBe("lost");
    expect(harness.count("outcome", "no-acknowledgement")).toBe(1);
  });

  test("is retransmitted if its ACK is lost, but delivered once", () => {
    const harness = new Harness((from, to) => (from === 1 && to === 0 ? SILENT : 20), TWO_NODES);
    send(harness, { atUs: 0, from: 0, to: 1 });
    harness.run(200_000);
    expect(harness.of("air", 0)).toHaveLength(4);
    expect(harness.of("air", 1)).toHaveLength(4);
    expect(harness.of("delivered")).toHaveLength(1);
    expect(harness.of("ended")[0].detail).toBe("lost");
  });

  test("is lost to noise at the rate of the error model", () => {
    // 50 + 11 + 6 bytes at 0 dB: 1 − BER as in the error model's golden values, (1 − .0255152)^(536/160).
    const harness = new Harness(() => 0, TWO_NODES);
    for (let i = 0; i < 2000; i++) send(harness, { atUs: i * 20_000, from: 0 });
    harness.run(2000 * 20_000);
    const expected = 2000 * (1 - 0.0255152) ** (536 / 160);
    // Four standard deviations; 0.083 is the loss probability.
    expect(Math.abs(harness.of("delivered").length - expected)).toBeLessThan(4 * Math.sqrt(expected * 0.083));
    expect(harness.count("outcome", "below-sensitivity")).toBe(2000 - harness.of("delivered").length);
  });
});

describe("several frames", () => {
  test("a stronger hidden terminal destroys a frame, and the receiver stays locked on it until it ends", () => {
    const harness = new Harness(hidden, THREE_NODES, { access: "aloha" });
    send(harness, { atUs: 0, from: 0 });
    send(harness, { atUs: 500, from: 2 });
    harness.run(20_000);
    expect(harness.of("delivered")).toHaveLength(0);
    expect(harness.of("outcome", 1)).toMatchObject([
      { other: 2, detail: "receiver-busy" },
      { other: 0, detail: "collision" },
    ]);
  });

  test("a much stronger frame survives interference", () => {
    const harness = new Harness(hidden, THREE_NODES, { access: "aloha" });
    send(harness, { atUs: 0, from: 2 });
    send(harness, { atUs: 500, from: 0 });
    harness.run(20_000);
    expect(harness.of("delivered")).toMatchObject([{ node: 1, other: 2 }]);
  });

  test("interference that ends within a frame counts, but not by ns-3's rule", () => {
    const collide = (errorRule: "physical" | "ns3"): Harness => {
      const harness = new Harness(hidden, THREE_NODES, { access: "aloha", errorRule });
      send(harness, { atUs: 0, from: 0, bytes: 100 });
      send(harness, { atUs: 500, from: 2, bytes: 1 });
      return harness.run(20_000);
    };
    expect(collide("physical").of("delivered")).toHaveLength(0);
    expect(collide("ns3").of("delivered")).toHaveLength(1);
  });

  test("a transmitting node receives nothing (half duplex)", () => {
    const harness = new Harness(strongSnrDb, TWO_NODES, { access: "aloha" });
    send(harness, { atUs: 0, from: 0 });
    send(harness, { atUs: 500, from: 1 });
    harness.run(20_000);
    expect(harness.of("delivered")).toHaveLength(0);
    expect(harness.count("outcome", "half-duplex")).toBe(2);
  });

  test("carrier sensing avoids most collisions between nodes in range", () => {
    const harness = new Harness(strongSnrDb, THREE_NODES);
    for (let i = 0; i < 200; i++)
      for (let node = 0; node < 2; node++) send(harness, { atUs: i * 50_000 + node * 700, from: node });
    harness.run(200 * 50_000);
    // Two back-offs may end within one turnaround: about one pair in ten collides, of 400 frames.
    expect(harness.of("delivered", 2).length).toBeGreaterThan(340);
    expect(harness.of("ended").every(({ detail }) => detail === "sent")).toBe(true);
  });

  test("frames beyond the queue capacity are dropped", () => {
    const harness = new Harness(strongSnrDb, TWO_NODES);
    for (let i = 0; i < 30; i++) send(harness, { atUs: i, from: 0, bytes: 116 });
    send(harness, { atUs: 10, from: 1, bytes: 10 });
    harness.run(1_000_000);
    const dropped = harness.of("ended", 0).filter(({ detail }) => detail === "dropped");
    // The harness's queues hold 8 frames.
    expect(dropped).toHaveLength(30 - 8);
    expect(harness.count("outcome", "queue-full")).toBe(30 - 8);
  });
});

describe("random draws", () => {
  /** Broadcasts and unicasts among nodes 0 to 3. Any further nodes are out of range. */
  const traffic = (nodes: number, seed: string): Harness => {
    const snr = (from: number, to: number): number => (Math.max(from, to) > 3 ? SILENT : 1);
    const harness = new Harness(snr, new Array(nodes).fill(ALWAYS_ON), { seed });
    for (let i = 0; i < 300; i++)
      send(harness, { atUs: i * 1700, from: i % 4, to: i % 3 === 0 ? (i + 1) % 4 : TO_ALL });
    return harness.run(1_000_000);
  };

  test("depend on the seed, but not on nodes that are out of range", () => {
    expect(traffic(7, "a").reports).toEqual(traffic(4, "a").reports);
    expect(traffic(4, "b").reports).not.toEqual(traffic(4, "a").reports);
  });
});

describe("power loss", () => {
  test("a receiver that is down gets nothing, and a frame whose sender dies is not delivered", () => {
    const broadcast = () => {
      const harness = new Harness(strongSnrDb, THREE_NODES);
      harness.at(0, () => harness.medium.powerDown(2));
      send(harness, { atUs: 1, from: 0 });
      return harness;
    };
    const whole = broadcast().run(20_000);
    expect(whole.of("delivered")).toMatchObject([{ node: 1, other: 0 }]);
    expect(whole.count("outcome", "receiver-down")).toBe(1);
    // The same seed gives the same back-off, so the sender dies in the middle of its frame.
    const cut = broadcast();
    cut.at(whole.of("air")[0].atUs + 2144 / 2, () => cut.medium.powerDown(0));
    cut.run(20_000);
    expect(cut.of("air")).toHaveLength(1);
    expect(cut.count("outcome", "sender-died")).toBe(1);
    expect(cut.of("delivered")).toEqual([]);
  });

  test("a node that goes down cancels its pending transmission, even if it restarts before that was due", async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 2, max: 6000 }), fc.integer({ min: 1, max: 3000 }), (downUs, awayUs) => {
        const harness = new Harness(strongSnrDb, THREE_NODES);
        send(harness, { atUs: 1, from: 0, token: 7 });
        harness.at(downUs, () => harness.medium.powerDown(0));
        harness.at(downUs + awayUs, () => harness.medium.powerUp(0));
        send(harness, { atUs: downUs + awayUs + 1, from: 0, token: 8 });
        harness.run(30_000);
        const since = harness.of("air", 0).filter(({ atUs }) => atUs > downUs);
        expect(since).toHaveLength(1);
        expect(since[0].atUs).toBeGreaterThanOrEqual(downUs + awayUs + 1 + phy.CCA_US + phy.TURNAROUND_US);
        const endsOf = (token: number) => harness.of("ended", 0).filter(({ other }) => other === token);
        expect(endsOf(8)).toHaveLength(1);
        expect(endsOf(7).every(({ atUs }) => atUs <= downUs)).toBe(true);
      }),
    );
  });

  test("state residencies add up to the elapsed time", async () => {
    const call = fc.record({ at: fc.nat(300_000), node: fc.nat(3), to: fc.integer({ min: -1, max: 3 }) });
    await fc.assert(
      fc.property(fc.array(call, { maxLength: 60 }), (calls) => {
        const harness = new Harness(strongSnrDb, [...THREE_NODES, ALWAYS_ON]);
        for (const { at, node, to } of calls) if (to !== node) send(harness, { atUs: at, from: node, to });
        harness.run(1_000_000);
        for (let node = 0; node < 4; node++) {
          expect(harness.spentUs(node, "listen") + harness.spentUs(node, "transmit")).toBe(1_000_000);
          expect(harness.medium.air.lockedUs(node)).toBeLessThanOrEqual(harness.spentUs(node, "listen"));
        }
        const sentUs = harness.of("air").reduce((sum, { detail }) => sum + Number(detail.split(" ")[1]), 0);
        const transmitUs = [0, 1, 2, 3].reduce((sum, node) => sum + harness.spentUs(node, "transmit"), 0);
        expect(transmitUs).toBe(sentUs);
        // Every queued frame has exactly one send outcome.
        const handedOver = calls.filter(({ node, to }) => to !== node).length;
        expect(harness.of("ended")).toHaveLength(handedOver);
      }),
      { numRuns: 40 },
    );
  });
});
