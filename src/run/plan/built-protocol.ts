/** What `setup/protocol.ts` makes of a protocol's settings, for the checks, the recorders and the diagnoses to read. */

import type { Diagnostic } from "../../../models/base/diagnostics/diagnostic.ts";
import type { Encoder } from "../../../models/base/encoder.ts";
import type { Heartbeat, InferenceWorkload } from "../../../sim/protocol/framework/protocol-model.ts";
import type { ProtocolTraits } from "../../../sim/protocol/framework/protocol-traits.ts";
import type { PhaseSettings } from "../../../sim/protocol/resonance/phase-locking/settings.ts";
import type { EquippedProtocol } from "../../../sim/protocol-world-spec.ts";
import type { WorldChange } from "../../../sim/world-change.ts";
import type { Settings } from "../../scenario/resolved.ts";
import type { NodeDiagnostic } from "../base/diagnosis.ts";
import type { ProtocolWorld } from "./protocol-world.ts";
import type { TextCosts } from "./text-cost.ts";

/** One protocol of a scenario, ready to run. */
export interface BuiltProtocol extends ProtocolWorld {
  readonly name: string;
  readonly kind: string;
  /** What it sends of a window, if its setting `of` is given. */
  readonly of?: string;
  /** Whether it sends all the samples of a window. */
  readonly sendsRawWindows?: true;
  readonly protocol: EquippedProtocol;
  /** If it encodes texts: their cost in a run of another length. */
  readonly textCosts?: TextCosts | undefined;
  /** With a module of rules: builds the same protocol with the stock rules, as a control. */
  readonly buildStock?: () => EquippedProtocol;
  readonly notes: readonly string[];
  /** Protocols that share an encoder produce identical warnings about it. */
  readonly diagnostics: readonly Diagnostic[];
  /** Those of the diagnostics that name the nodes affected. */
  readonly diagnoses: readonly NodeDiagnostic[];
  readonly traits: ProtocolTraits;
  /** The settings of its phase lock, if it has one. */
  readonly phase?: PhaseSettings | undefined;
  readonly heartbeats: readonly Heartbeat[];
  /** `undefined` unless a language model runs. */
  readonly answers?: InferenceWorkload | undefined;
  /** With the path of its settings; `undefined` if samples are sent unencoded. */
  readonly encoder: { readonly encoder: Encoder; readonly path: readonly string[] } | undefined;
  /** The deadband that its threshold equals on the log, if that threshold was moved between two of the log's steps. */
  readonly equalDeadband?: number | undefined;
  /** Whether it has a built-in filter that may withhold a reading which starts an alarm. */
  readonly filtersCrossings: boolean;
  /** With a list of encoders that it uses: each node's index in the list. */
  readonly encoderOfNode?: ArrayLike<number> | undefined;
  /** Mid-run changes, in time order. */
  readonly changes: readonly WorldChange[];
}

/** The settings from which a protocol is built. */
export type ProtocolSettings = Pick<Settings, "protocols" | "encoder" | "outOfRange" | "oversizedMessages">;

export type ProtocolEntry = Settings["protocols"][string];

/** The notes and warnings on one topic. */
export type Remarks = Pick<BuiltProtocol, "notes" | "diagnostics">;
