/** Causality invariants of the trace of a flood. */
import { NO_ROW, type Trace, type TraceRow } from "../../../sim/trace/trace.ts";

/** A row with the name and group of its kind. */
export type NamedRow = TraceRow & { readonly name: string; readonly group: string };

export function rowsOf(trace: Trace): NamedRow[] {
  return Array.from({ length: trace.length }, (_, i) => {
    const row = trace.row(i);
    return { ...row, ...trace.kinds[row.kind] };
  });
}

function chain(rows: readonly NamedRow[], row: NamedRow): NamedRow[] {
  const found = [row];
  // Bounded by the row count; cycles are reported by `causalityViolations`.
  for (let at = row.cause; at !== NO_ROW && found.length <= rows.length; at = rows[at].cause) found.push(rows[at]);
  return found;
}

/** Describes each row whose recorded cause is impossible. */
export function causalityViolations(rows: readonly NamedRow[]): string[] {
  return rows.flatMap((row, i) => {
    const violation = (what: string) => [`row ${i} (${row.name} at node ${row.node}): ${what}`];
    if (row.cause >= i || row.cause < NO_ROW) return violation(`is caused by row ${row.cause}`);
    if (i > 0 && row.timeUs < rows[i - 1].timeUs) return violation("comes before the row before it");
    const cause = row.cause === NO_ROW ? undefined : rows[row.cause];
    if (row.name === "received" && !(cause?.name === "frame on air" && cause.node === row.about)) {
      return violation(`is not due to a transmission of ${row.about}`);
    }
    if (row.name === "received" && ![row.node, -1].includes(cause!.about))
      return violation("was addressed to another node");
    if (row.name === "frame queued" && row.a > 0 && cause === undefined) return violation("has no cause");
    if (row.name === "delivered") return deliveryViolations(chain(rows, row)).flatMap(violation);
    return [];
  });
}

/** A flood forwards at once, so a delivery's causal chain has one reception per hop and then its publication. */
function deliveryViolations(back: readonly NamedRow[]): string[] {
  const [delivery] = back;
  const receptions = back.filter(({ name }) => name === "received").length;
  const published = back.find(({ name }) => name === "published");
  const violations = receptions === delivery.a ? [] : [`${receptions} receptions behind ${delivery.a} hops`];
  if (published?.about !== delivery.about) violations.push("does not go back to its publication");
  else if (back[back.indexOf(published) + 1]?.group !== "event")
    violations.push("its publication goes back to no event");
  return violations;
}
