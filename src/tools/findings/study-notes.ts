/** The methods and side results of the paper's studies, for the data page. `statements.ts` has their conditions. */
import { whole } from "./format.ts";
import { entryOf, lockTimeS } from "./standings.ts";
import type { StudyName } from "./studies.ts";
import type { Results } from "./summary.ts";

/** What the sites have in common. */
export const SHARED_METHOD = `## Method

**Links** have an office's path loss with 7 dB of shadowing, or 3 dB in a tunnel. TSCH has longer links than low-power listening, whose checks miss weak signals. It therefore has fewer hops to cross.

**Clocks** differ by up to 20 ppm, and wander. Every 10 min, a \`clock\` fault speeds up a third of them by 0.4 ppm for an hour, which gives a standard deviation of about 0.5 ppm. That is our assumption for a steady indoor temperature.

**Settings** began with \`tune\` on [these scenarios](../scenarios/findings/map), or with the settings of a similar site or protocol. We improved them by hand, on 2 to 16 other seeds, and tried TSCH and a network of sleeping nodes for the routed protocols. Every protocol's check interval or slotframe was scaled until its mean p90 latency nearly reached the limit, but as in \`tune\`, none is longer than that limit. For gossip, we also tried a few TTLs, guard times, back-offs and forwarding rules. Where it lengthens a lifetime, a sender with low-power listening does not wait before a retry, as in later versions of Contiki; \`tune\` leaves that rule alone. We then ran the settings on fresh seeds. If one missed a limit there, we tightened it and drew new seeds.

**A projected lifetime** treats a rare repair or lost lock as if it recurred on the same node.

**A latency curve** varies the interval at which receivers wake, and the lock's guard time with it. It has seeds of its own, and is interpolated to the limit, so it can lie above the table of lifetimes. A curve becomes flat beyond its best simulated setting. Under loose limits, other timers than the check interval matter too, and we did not tune those again.`;

/** What a reader of each study's table must know. */
export function listStudyNotes(results: Results): { readonly [study in StudyName]?: string } {
  const { published, synchronisation, "long-tunnel": long } = results;
  const lockMinutes = (protocol: string) => whole(lockTimeS(synchronisation, protocol) / 60);
  return {
    published: `The latency limit is 100 ms, which rules out batches. Our bytes include all headers and acknowledgements. Tuning shortened Resonance's vector to ${entryOf(published, "resonance").settings["protocols.resonance.encoder.dimensions"]} bits, and longer vectors gain less.`,
    near: "The grid's nodes are 22 m apart. All sleep, and send straight to the gateway. The flood is then a single broadcast without a lock, and the full stack has its anchors preloaded. In an occasional layout, one node barely reaches the gateway, and then loses messages or dies early.",
    campus:
      "The nodes work as those near one gateway do, so the network's size hardly matters. They boot within 30 min, and report to any gateway.",
    deep: "The nodes are 36 m apart.",
    moving:
      "The nodes walk at 1 m/s, and each has an alarm every hour. Nine in ten messages reach the gateway directly, so a far longer slotframe also meets the limit on the p90 latency. We allow none beyond the limit, since every relayed message would be late.",
    neighbours:
      "The nodes are 36 m apart. Gossip by unicast pays for finding its neighbours, sends a frame to each of them, and delivers fewer messages than the flood.",
    room: "MQTT-SN without TSCH uses coordinated sampled listening (CSL).",
    machines:
      "Each node classifies its vibration every 20 s on a ternary accelerator, and an accuracy of 90 % replaces the limits on error and alarms. The floods with and without alignment also differ in their encoders and thresholds.",
    "long-tunnel": `Routes have up to eight hops. The full stack has a wider guard time here, 30 ms. It locks within the warm-up of 4 h, and keeps its locks in all ${long.seeds} seeds.`,
    synchronisation: `With FTSP, the nodes follow the gateway's clock. Phase locking ties with it in lifetime, needs no root, and locks in ${lockMinutes("flood")} minutes. FTSP sends no faster beacons at the start, and takes ${lockMinutes("ftsp-flood")} minutes. That is the time to come within the guard time; [a short page](findings/phase-lock.md) compares how closely the two then agree.`,
    corruption:
      "Six nodes sleep, and 1 % of their messages have four flipped bits. V-Frames detect these. Bare Protobuf rejects most of them as malformed too, and the limits allow that loss.",
  };
}
