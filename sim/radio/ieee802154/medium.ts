/** The IEEE 802.15.4 medium: reachability, listening costs, modelling assumptions and link layer. */
import type { Board } from "../../../models/board/board.ts";
import { fromDecibel } from "../../base/maths.ts";
import { receiverQueries, NOISE_UNITS } from "../../net/air/rows.ts";
import type { Medium } from "../../net/medium.ts";
import { type RadioField, radioReachability } from "../../net/reachability.ts";
import { describeIeee802154Assumptions } from "./assumptions.ts";
import { SHORTEST_WINDOW_US } from "./csl.ts";
import { layer } from "./layer.ts";
import { ASSESSMENT_PAUSE_US } from "./low-power-listening.ts";
import { RadioLinkLayer } from "./radio-carrier.ts";
import type { Ieee802154Spec, ListeningSpec } from "./spec.ts";
import { MAX_PAYLOAD_BYTES, MIN_BACKOFF_EXPONENT, UNIT_BACKOFF_US } from "./standard.ts";
import { checkC, emptyWindowC, frameWakeC } from "./wake-up.ts";

const US_PER_S = 1e6;
/** Mean back-off before a frame's first CCA. */
const MEAN_BACKOFF_US = (((1 << MIN_BACKOFF_EXPONENT) - 1) * UNIT_BACKOFF_US) / 2;

export function ieee802154Medium(spec: Ieee802154Spec): Medium {
  const { rows, listening, loss } = spec;
  const field = radioField(spec);
  return {
    isShared: true,
    takesTime: true,
    isInstant: false,
    payloadBytes: MAX_PAYLOAD_BYTES,
    queueFrames: spec.queueFrames,
    reachability: () => radioReachability(field, loss),
    ...receiverQueries(rows),
    isAlwaysOn: (node) => listening[node].kind === "always-on",
    hearsBroadcasts: (node) => listening[node].kind === "always-on" || listening[node].kind === "lpl",
    wakeC: (node, board) => wakeC(listening[node], board),
    checksA: (node, board) => checksA(listening[node], board),
    assumptions: () => describeIeee802154Assumptions(spec),
    carrier: (parts) => new RadioLinkLayer(spec, field, parts),
  };
}

/**
 * With LPL, a link to a duty-cycled node is usable only if it exceeds the CCA threshold. This applies to all duty-cycled nodes, because LPL
 * and polling roles are assigned later, from this graph.
 */
function radioField({ rows, listening, ccaAboveNoiseDb }: Ieee802154Spec): RadioField {
  const ccaUnits = fromDecibel(ccaAboveNoiseDb) * NOISE_UNITS;
  const hasSamplers = listening.some(({ kind }) => kind === "lpl");
  const canWake = (edge: number, to: number) =>
    !hasSamplers || rows.power[edge] >= ccaUnits || listening[to].kind === "always-on";
  return { layer, rows, canWake };
}

/** A sleepy leaf wakes to send, so its crystal runs through the back-off. LPL nodes mostly wake after a channel check. */
function wakeC({ kind }: ListeningSpec, board: Board): number {
  return kind === "always-on" ? 0 : frameWakeC(board, kind === "lpl" ? 0 : MEAN_BACKOFF_US);
}

/** Mean current of idle listening; for CSL, assumes the shortest window. */
function checksA(policy: ListeningSpec, board: Board): number {
  if (policy.kind === "csl") return (emptyWindowC(board, SHORTEST_WINDOW_US) * US_PER_S) / policy.periodUs;
  if (policy.kind !== "lpl") return 0;
  return (checkC(board, ASSESSMENT_PAUSE_US, policy.checkOnUs) * US_PER_S) / policy.intervalUs;
}
