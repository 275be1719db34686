/** Groups arms into contestants. Settings of the same contestant are tuned, not compared. */
import type { Arm } from "../experiment/sweep/study.ts";

/** The two sides of "MQTT or Resonance?". */
export type Family = "MQTT" | "Resonance";

export type Side = Family | "other";

export function familyOf(kind: string): Family | undefined {
  // A LoRaWAN network server publishes readings by MQTT.
  if (["mqtt", "mqtt-deadband", "mqtt-sn", "lorawan"].includes(kind)) return "MQTT";
  return ["resonance", "resonance-por", "resonance-aligned"].includes(kind) ? "Resonance" : undefined;
}

/** Names the events that a protocol kind is evaluated on. */
export function eventsOf(kind: string): "alarms" | "questions" {
  return kind === "asking" ? "questions" : "alarms";
}

/** Whether a kind runs a language model, and so is evaluated by tokens instead of messages and alarms. */
export function isWriter({ kind }: Pick<Arm, "kind">): boolean {
  return kind === "inference";
}

export function sideOf({ kind }: Pick<Arm, "kind">): Side {
  return familyOf(kind) ?? "other";
}

export interface Contest {
  /** Whether the contestants are MQTT, Resonance and others, rather than protocols or settings. */
  readonly isOfSides: boolean;
  /** Returns an arm's contestant. */
  readonly of: (arm: Arm) => string;
  readonly contestants: readonly string[];
}

/** Chooses the contestants: sides if there are several, else protocols, else settings. */
export function contestOf(arms: readonly Arm[]): Contest {
  const honest = arms.filter(({ readsTruth }) => !readsTruth);
  const of = [sideOf, ({ protocol }: Arm) => protocol].find((name) => new Set(honest.map(name)).size > 1);
  const named = of ?? (({ id }) => id);
  return { isOfSides: of === sideOf, of: named, contestants: [...new Set(honest.map(named))] };
}
