/** Classifies a study's arms by their protocols' profiles. */
import type { ProtocolProfile } from "../../sim/protocol/framework/protocol-profile.ts";
import { profileOf } from "../scenario/protocol-profile.ts";
import type { Arm } from "./study.ts";

// For the views, which import nothing from `scenario/`.
export { isResonance, profileOf, usesTcp } from "../scenario/protocol-profile.ts";

/** The two sides of "MQTT or Resonance?". */
export type ProtocolFamily = NonNullable<ProtocolProfile["side"]>;

export type Side = ProtocolFamily | "other";

export function protocolFamily(kind: string): ProtocolFamily | undefined {
  return profileOf(kind).side;
}

/** Names the events that a protocol kind is evaluated on. */
export function eventNoun(kind: string): "alarms" | "questions" {
  return profileOf(kind).events === "questions" ? "questions" : "alarms";
}

/** Whether a kind runs a language model, and so is evaluated by tokens instead of messages and alarms. */
export function isInference({ kind }: Pick<Arm, "kind">): boolean {
  return profileOf(kind).events === "tokens";
}

/** Whether a kind sends messages from which a subscriber could learn of an event. */
export function reportsEvents({ kind }: Pick<Arm, "kind">): boolean {
  return profileOf(kind).events !== "none" && !isInference({ kind });
}

export function sideOf({ kind }: Pick<Arm, "kind">): Side {
  return protocolFamily(kind) ?? "other";
}
