/** Holds the released outputs of a sweep against its `conclusion`. */
import { protocolFamily } from "../../src/study/conclusion/candidates.ts";
import { ArmNames } from "../../src/views/protocols/arm-names.ts";

/** The outputs that contradict the conclusion, for a sweep of one MQTT and one Resonance protocol. */
export function contradictions({ conclusion, verdict, answers, report, study }) {
  const arms = [...study.arms, ...(study.added?.refined ?? [])];
  const names = new ArmNames(study);
  return conclusion.groups.flatMap(({ outcome, winner, protocols }, i) => {
    const order = protocols.map(({ protocol }) => protocol);
    const side = winner && protocolFamily(arms.find(({ protocol }) => protocol === winner).kind);
    const allowed = { winner: [side, "alone"], tie: ["equal"], none: ["none"], undecided: ["undecided"] }[outcome];
    const recommended = answers[i].recommended.map((id) => arms.find((arm) => arm.id === id).protocol);
    const rows = report.tables.find(({ id }) => id === "best")?.groups[i].rows.map(({ id }) => id) ?? order;
    const [first, second] = order.map((protocol) => report.headline[0].indexOf(names.name({ protocol, settings: {} })));
    const agrees = {
      verdict: allowed.includes(verdict.circumstances[i].outcome),
      answers: String(recommended) === String({ winner: [winner], tie: order }[outcome] ?? []),
      table: String(rows) === String(order),
      headline: winner === null || (first >= 0 && (second < 0 || first < second || conclusion.groups.length > 1)),
    };
    return Object.keys(agrees).filter((output) => !agrees[output]);
  });
}
