/** A warning about one protocol, with its cause as data. */
import { formatNameList } from "../text/text-format.ts";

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
  | "congestion-window";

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

/** Formats diagnoses as warnings. Nodes out of range have one from the set-up, common to all protocols. */
export function diagnosisWarnings(protocol: string, diagnoses: readonly Diagnosis[]): string[] {
  return diagnoses.filter(({ kind }) => kind !== "out-of-range").map(({ text }) => `${protocol}: ${text}`);
}

/** Diagnoses silent nodes; none if there are none. */
export function silenceDiagnosis(
  cause: Pick<Diagnosis, "kind" | "setting">,
  nodes: readonly string[],
  reason: string,
  verb = "arrived",
): Diagnosis[] {
  if (nodes.length === 0) return [];
  return [{ ...cause, nodes, text: `nothing ${verb} from ${formatNameList(nodes, 5)}: ${reason}.` }];
}
