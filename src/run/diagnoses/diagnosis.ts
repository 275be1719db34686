/** Diagnostics that name the nodes affected, and the released field `diagnoses` that repeats them. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatNameList } from "../../../models/base/text-format.ts";

/** A cause is reported if this share of the deliveries is missing, and it dropped as many frames per message. Our choice. */
export const NOTABLE_SHARE = 0.05;

/** Why nodes deliver nothing. */
export type SilenceCause =
  | "out-of-range"
  | "beyond-access-point"
  | "no-scanner"
  | "relays-asleep"
  | "no-relay"
  | "relay-down"
  | "hop-limit"
  | "no-route"
  | "no-handshake"
  | "queue-too-short"
  | "duty-cycle"
  | "lost";

/** A default, or a limit of real systems, that decides a result. */
export type DecisiveLimit =
  | "heartbeats"
  | "deaf-subscribers"
  | "children"
  | "fair-use"
  | "friends"
  | "replay-list"
  | "radio-stays-on"
  | "codec-bypassed"
  | "event-samples-discarded"
  | "rule-not-called"
  | "congestion-window";

/** An entry of the released field `diagnoses`. */
export interface Diagnosis {
  readonly kind: SilenceCause | DecisiveLimit;
  /** Dotted path of the setting responsible, if known. `*` stands for the protocol's name, on which no result depends. */
  readonly setting?: string;
  /** The nodes affected. */
  readonly nodes: readonly string[];
  /** The warning, without the protocol's name. */
  readonly text: string;
}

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

/** Converts to the released shape. */
export function toDiagnosis({ code, path, values, text }: NodeDiagnostic): Diagnosis {
  return { kind: code, ...(path !== null && { setting: path }), nodes: values.nodes, text };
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
