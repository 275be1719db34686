/** Reports the invariant violations that `--check` found, with commands to investigate them. */
import { shellCommand } from "../../../models/base/shell-command.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import { formatCommand, type Request } from "../../platform/node/command.ts";
import { checkedInvariants, INVARIANTS, VERDICTS, type Violation } from "../../run/invariants/violation.ts";
import type { RunResult } from "../../run/result/result.ts";
import { formatClock } from "../../run/text/time-format.ts";
import type { CommandResult } from "../command-result.ts";

/** The suggested trace starts this long before a violation. Our choice. */
const TRACE_LEAD_S = 60;

const NOT_CHECKED =
  "Not checked: airtime for radios with no airtime limit or under a protocol's own MAC, and memory outside a node's snapshot.";

/** Fails if any protocol violated an invariant; empty if none was checked. */
export function reportInvariants(
  { protocols }: Pick<RunResult, "protocols">,
  request: Request,
  isResumed: boolean,
): Pick<CommandResult, "notes" | "failure"> {
  const checked = Object.entries(protocols).flatMap(([name, { violations }]) =>
    violations === undefined ? [] : [{ name, violations }],
  );
  if (checked.length === 0) return {};
  const sentences = checked.flatMap(({ name, violations }) =>
    violations.length === 0
      ? []
      : [
          ...violations.map((violation) => formatViolation(name, violation)),
          ...debugCommands(name, violations[0], request, isResumed),
        ],
  );
  const counts = Object.entries(protocols).flatMap(([name, { properties }]) => {
    if (properties === undefined) return [];
    const all = Object.values(properties);
    const parts = VERDICTS.map((verdict) => `${all.filter((given) => given === verdict).length} ${verdict}`);
    return [`Properties of ${name}: ${parts.join(", ")}.`];
  });
  if (sentences.length > 0) return { notes: counts, failure: sentences };
  const judged = checkedInvariants({ unchecked: Object.values(protocols).flatMap((result) => result.unchecked ?? []) });
  return { notes: [`Checked: ${judged.map((name) => INVARIANTS[name]).join("; ")}. ${NOT_CHECKED}`, ...counts] };
}

function formatViolation(protocol: string, { invariant, atS, node, what, times }: Violation): string {
  const repeatNote = times === 1 ? "" : ` It is the first of ${times} such cases.`;
  return `${protocol}, ${formatClock(atS * US_PER_S)}: ${node} ${what}. This violates the invariant that ${INVARIANTS[invariant]}.${repeatNote}`;
}

/** Commands that show what led to a violation. */
function debugCommands(
  protocol: string,
  { atS, node }: Violation,
  request: Request,
  isResumed: boolean,
): readonly string[] {
  const { file, seed, set } = request;
  const from = `${Math.max(0, Math.floor(atS - TRACE_LEAD_S))} s`;
  const changes = seed === undefined ? set : [...set, `seed=${seed}`];
  const explain = formatCommand({ file, seed: undefined, set: changes }, "explain");
  const run = isResumed ? formatCommand(request, "resume") : shellCommand(formatCommand(request), "--only", protocol);
  return [
    `What happened there: ${shellCommand(explain, "--protocol", protocol, "--node", node)}`,
    `Trace from that time: ${shellCommand(run, "--trace", "--trace-from", from, "--out", "traced")}`,
  ];
}
