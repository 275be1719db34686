/** The rules of IEEE 802.15.4 radios that decide the outcome, in sentences. */
import { samplingFraction } from "./low-power-listening.ts";
import type { Ieee802154Spec, ListeningSpec } from "./spec.ts";
import { MAX_FRAME_RETRIES } from "./standard.ts";

/** Lists the IEEE 802.15.4 modelling assumptions that affect all protocols. */
export function describeIeee802154Assumptions({
  access,
  errorRule,
  listening,
  loss,
  retries = MAX_FRAME_RETRIES,
  transmitPowerDbm,
}: Ieee802154Spec): string[] {
  return [
    `IEEE 802.15.4 at 2.4 GHz, ${transmitPowerDbm} dBm, ${access === "csma-ca" ? "unslotted CSMA-CA" : "pure ALOHA"}; unicast frames are acknowledged on the air and repeated up to ${retries} times, broadcasts are not.`,
    ...describeListening(listening),
    ...(loss.meanLoss > 0
      ? [
          `Beside noise and interference, ${percent(loss.meanLoss)} % of all frames are lost on their way (channel.loss or topology.link.loss).`,
        ]
      : []),
    ...(errorRule === "ns3" ? ["The error rate ignores interference that ends within a chunk, as ns-3 does."] : []),
  ];
}

/** Note on the shorter guard time of phase-locked senders. */
const SHORTER_GUARD =
  " Unicast frames between phase-locked nodes use the guard time of phase locking, not radio.listening.guard, which favours protocols with phase locking.";

/** Duration of a broadcast strobe, by phase mode. */
const BROADCAST_REPEATED = {
  independent: "for a whole interval",
  locked: "for the spread of the common wake-up, and synchronisation costs nothing here",
  steered:
    "for a whole interval, or around one check where the protocol keeps nodes phase-locked, whose beacons are on the air and counted; time stamps of beacons err by no more than the clocks do",
} as const;

function describeListening(policies: readonly ListeningSpec[]): string[] {
  const sampling = policies.find((policy) => policy.kind === "lpl");
  return [
    "Energy and life are shown with and without idle listening.",
    ...(sampling === undefined
      ? []
      : [
          "Links count for routes only where both ends' channel checks see each other, towards a gateway too.",
          `Low-power listening: channel checks every ${sampling.intervalUs / 1000} ms, which keep the receiver on for ${percent(samplingFraction(sampling.intervalUs, sampling.checkOnUs))} % of the time and cost the chip's whole wake-up; a unicast sender knows when a neighbour wakes from its last acknowledgement; a broadcast is repeated ${BROADCAST_REPEATED[sampling.phase]}.${sampling.phase === "independent" ? "" : SHORTER_GUARD}`,
        ]),
    ...(policies.some(({ kind }) => kind === "sleepy-leaf")
      ? [
          "Sleepy leaves hear no broadcasts; they poll their parent for waiting frames, each 188 ms while they expect an answer.",
        ]
      : []),
    ...describeCsl(policies.find((policy) => policy.kind === "csl")),
  ];
}

function describeCsl(policy: Extract<ListeningSpec, { readonly kind: "csl" }> | undefined): string[] {
  if (policy === undefined) return [];
  const { periodUs, timeoutUs } = policy;
  return [
    `Synchronised leaves (CSL) hear no broadcasts; every ${periodUs / 1000} ms they listen for their parent, the longer the older their last contact, and poll it before they have sent nothing for ${timeoutUs / 1e6} s; the initial synchronisation costs nothing.`,
  ];
}

function percent(share: number): string {
  return String(Number((share * 100).toPrecision(2)));
}
