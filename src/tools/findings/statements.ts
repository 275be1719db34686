/** What the sentences of the paper and the README assert, as conditions on the results. */
import { type Contest, TIE_FACTOR, type Value, type Winner } from "./contest.ts";
import type { Results } from "./summary.ts";

const overlap = (a: Value, b: Value) => a.low <= b.high && b.low <= a.high;
const isTie = ({ low, high }: Value) => low >= 1 / TIE_FACTOR && high <= TIE_FACTOR;
const endIn = (winner: Winner, ...contests: Contest[]) => contests.every((one) => one.winner === winner);

/** @throws with the statements that the results contradict */
export function checkStatements(results: Results): void {
  const { "factory-hall": hall, "all-subscribe": all, "server-failure": server, ablation, anchors, mobility } = results;
  const { radios } = results["bearing-radios"];
  const { sizes } = results.scale;
  const { hapt, skab, "hapt-anchors": haptAnchors } = results;
  const [skabFloat, skabTernary] = skab.encoders;
  const { filter, ...parts } = ablation.parts;
  const [standing, , someSlow, someFast, allSlow, allFast] = mobility.cells;
  const locking = parts["phase locking"].lifetime;
  const verdictOf = (claim: number) => results.claims.find(({ number }) => number === claim)?.verdict;
  const statements = {
    "Resonance far outlasts periodic MQTT": hall.periodicRatio.low > 2,
    "a deadband gives nearly the same saving": endIn("tie", hall.mqttSn) && hall.mqtt.ratio.high < 1.1,
    "a learnt filter pays on LoRa": endIn("Resonance", radios.lora.features),
    "but not on IEEE 802.15.4 or Bluetooth LE": [radios.ieee802154, radios.ble].every(
      ({ features }) => features.ratio.high < 1,
    ),
    "labels tie or win": Object.values(radios).every(({ labels }) => endIn("tie", labels) || endIn("rival", labels)),
    "gossip loses in a static network": endIn("rival", standing, ...sizes.map(({ full }) => full)),
    "the more so the larger it is": sizes.slice(1).every(({ full }, i) => full.ratio.high < sizes[i].full.ratio.low),
    "MQTT's lifetime hardly changes with the size": sizes.every(
      ({ full }) => full.rivalDays!.mean * TIE_FACTOR > sizes[0].full.rivalDays!.mean,
    ),
    "on activities, vectors beat features": endIn("Resonance", hapt.features),
    "and lose to labels": endIn("rival", hapt.labels, skab.labels),
    "ternary weights miss the accuracy on the pump": skabTernary.vector < skabFloat.features,
    "a rotation does not align unlike encoders": haptAnchors.recordings.high < haptAnchors.linear.low,
    "gossip wins where all subscribe": endIn("Resonance", all.mqtt, all.mqttSn),
    "gossip is faster, but its median node dies sooner": all.latencyRatio.high < 1 && all.medianNodeRatio.high < 1,
    "only gossip survives the broker": server.failure.mqttPdr.mean === 0 && server.failure.resonancePdr.low > 0.9,
    "a partition hurts both": Object.values(server.partition).every(({ high }) => high < 0.95),
    "gossip wins where all move": endIn("Resonance", allSlow, allFast),
    "movement hardly changes gossip's cost": mobility.cells.every((cell) =>
      overlap(cell.resonanceDays, standing.resonanceDays),
    ),
    "only gossip reaches the error where all move": allSlow.rivalDays === null && allFast.rivalDays === null,
    "MQTT does better at the higher speed": (someFast.rivalDays?.low ?? 0) > (someSlow.rivalDays?.high ?? 0),
    "V-Frames cost little": isTie(parts["V-Frames"].lifetime),
    "recordings and noise align": [anchors.recordings, anchors.noise].every(({ accuracy }) => accuracy.low > 0.9),
    "random vectors do not": overlap(anchors.vectors.accuracy, anchors.unaligned),
    "alignment costs only at start-up":
      isTie(parts.alignment.lifetime) && ablation.startupS.low > ablation.unalignedStartupS.high,
    "phase locking repays part of gossip's cost": locking.low > 1 && parts.gossip.lifetime.high < 1,
    "the filter gains most": Object.values(parts).every(({ lifetime }) => lifetime.high < filter.lifetime.low),
    "the accelerator gains nothing": isTie(parts.accelerator.lifetime) && parts.accelerator.lifetime.low <= 1,
    "rotated copies align": verdictOf(17) === "holds",
    "PoR pulls unrelated vectors together": verdictOf(48) === "contradicted by simulation",
  };
  const contradicted = Object.entries(statements).flatMap(([statement, holds]) => (holds ? [] : statement));
  if (contradicted.length > 0)
    throw new Error(
      `The results contradict: ${contradicted.join("; ")}. Revise paper.ts and statements.ts in src/tools/findings.`,
    );
}
