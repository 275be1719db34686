/** Classifies protocol kinds. */
import type { Arm } from "./study.ts";

/** The two sides of "MQTT or Resonance?". */
export type ProtocolFamily = "MQTT" | "Resonance";

export type Side = ProtocolFamily | "other";

export function protocolFamily(kind: string): ProtocolFamily | undefined {
  // A LoRaWAN network server publishes readings by MQTT.
  if (["mqtt", "mqtt-deadband", "mqtt-sn", "lorawan"].includes(kind)) return "MQTT";
  return ["resonance", "resonance-por", "resonance-aligned"].includes(kind) ? "Resonance" : undefined;
}

/** Names the events that a protocol kind is evaluated on. */
export function eventNoun(kind: string): "alarms" | "questions" {
  return kind === "asking" ? "questions" : "alarms";
}

/** Whether a kind runs a language model, and so is evaluated by tokens instead of messages and alarms. */
export function isInference({ kind }: Pick<Arm, "kind">): boolean {
  return kind === "inference";
}

export function sideOf({ kind }: Pick<Arm, "kind">): Side {
  return protocolFamily(kind) ?? "other";
}
