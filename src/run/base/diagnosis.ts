/** Diagnostics that name the nodes affected. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatNameList } from "../../../models/base/text-format.ts";

/** A cause is reported if this share of the deliveries is missing, and it dropped as many frames per message. Our choice. */
export const NOTABLE_SHARE = 0.05;

/** Why nodes deliver nothing. */
const SILENCE_CAUSES = [
  "out-of-range",
  "beyond-access-point",
  "no-scanner",
  "relays-asleep",
  "no-relay",
  "relay-down",
  "hop-limit",
  "no-route",
  "no-handshake",
  "queue-too-short",
  "duty-cycle",
  "lost",
] as const;
export type SilenceCause = (typeof SILENCE_CAUSES)[number];

/** A default, or a limit of real systems, that decides a result. */
const DECISIVE_LIMITS = [
  "heartbeats",
  "deaf-subscribers",
  "children",
  "fair-use",
  "friends",
  "replay-list",
  "radio-stays-on",
  "codec-bypassed",
  "event-samples-discarded",
  "rule-not-called",
  "congestion-window",
] as const;
export type DecisiveLimit = (typeof DECISIVE_LIMITS)[number];

const NODE_CODES: ReadonlySet<string> = new Set([...SILENCE_CAUSES, ...DECISIVE_LIMITS]);

/** Whether a diagnostic concerns silent nodes or a decisive limit. */
export const isNodeDiagnostic = (diagnostic: Diagnostic): diagnostic is NodeDiagnostic =>
  NODE_CODES.has(diagnostic.code);

/** The causes that the set-up finds. */
export const PREDICTED_CAUSES: ReadonlySet<string> = new Set<SilenceCause>([
  "beyond-access-point",
  "no-scanner",
  "no-handshake",
  "queue-too-short",
  "duty-cycle",
]);

/** A diagnostic of silent nodes or of a decisive limit. */
export interface NodeDiagnostic extends Diagnostic {
  readonly code: SilenceCause | DecisiveLimit;
  readonly values: Diagnostic["values"] & { readonly nodes: readonly string[] };
}

/** Creates a diagnostic that names the nodes affected. */
export function diagnoseNodes(
  code: NodeDiagnostic["code"],
  text: string,
  path: string | null,
  values: NodeDiagnostic["values"],
): NodeDiagnostic {
  return { ...diagnose(code, text, { path }), code, values };
}

/** Diagnoses silent nodes; none if there are none. */
export function silenceDiagnosis(
  { code, path }: Pick<NodeDiagnostic, "code" | "path">,
  nodes: readonly string[],
  reason: string,
  verb = "arrived",
): NodeDiagnostic[] {
  if (nodes.length === 0) return [];
  return [diagnoseNodes(code, `nothing ${verb} from ${formatNameList(nodes, 5)}: ${reason}.`, path, { nodes })];
}
