/** Words what a protocol does, and what it runs on. */

import { formatShare } from "../../../models/base/number-format.ts";
import { capital, joinList } from "../../../models/base/text-format.ts";
import { profileOf, protocolFamily, usesTcp } from "../../study/candidates.ts";
import { type Arm, completedRuns, type Study } from "../../study/study.ts";
import { type ArmFooting, type FootingAspect, footingOf } from "../../study/versus/footing.ts";
import { hasFilter } from "../../study/versus/pairs.ts";
import { filterText, hasSamples } from "../summary/filters.ts";

/** The names of links, listening modes and sources of routes. */
const WORDS: { readonly [word: string]: string | undefined } = {
  ieee802154: "IEEE 802.15.4",
  "esp-now": "ESP-NOW",
  "access-point": "a Wi-Fi access point",
  lora: "LoRa without LoRaWAN",
  lorawan: "LoRaWAN",
  ble: "Bluetooth LE",
  link: "links without a radio",
  "always-on": "a receiver that never sleeps",
  lpl: "low-power listening",
  "sleepy-leaf": "sleep between polls",
  csl: "CSL",
  tsch: "TSCH",
  sleep: "a receiver that sleeps",
  "deep-sleep": "deep sleep",
  "light-sleep": "light sleep",
  handshake: "TLS with handshakes",
  "network-key": "a network-wide key without handshakes",
  rpl: "RPL",
  precomputed: "routes that cost nothing",
};

/** One field of a footing, as the object of "uses". */
export function footingText(footing: ArmFooting, key: FootingAspect): string {
  const value = footing[key]!;
  if (value === "access-point" && footing.listening === "deep-sleep")
    return `${WORDS[value]} (rejoined after each sleep)`;
  if (typeof value === "string") return WORDS[value] ?? value;
  if (key === "usableShare") return `${formatShare(value)} of the cell's charge`;
  if (key === "txPowerDbm") return `${Number(value.toFixed(1))} dBm`;
  if (key === "spreadingFactor") return `SF${value}`;
  return intervalText(footing);
}

/** How often a radio wakes: "polls every 236 s". */
export function intervalText({ listening, checkIntervalS: intervalS }: ArmFooting): string {
  const [amount, unit] = intervalS! < 1 ? [1000 * intervalS!, "ms"] : [intervalS!, "s"];
  return `${listening === "sleepy-leaf" ? "polls" : "channel checks"} every ${Number(amount.toPrecision(3))} ${unit}`;
}

/** "every reading" or "changes only"; "" where that is not known. */
export function sentText(arm: Arm): string {
  if (!hasSamples(arm)) return "";
  if (arm.filter?.rules) return "by its own rules";
  if (hasFilter(arm)) return "changes only";
  return filterText(arm, undefined, null) === "none" ? "every reading" : "";
}

const CARRIERS: { readonly [transport: string]: string | undefined } = { tcp: "over TCP", udp: "over UDP" };

/** Whether an arm's nodes speak LoRaWAN in place of the MQTT that its name promises. */
function isMqttBehindServer(study: Study, arm: Arm): boolean {
  return usesTcp(arm.kind) && footingOf(study, arm).link === "lorawan";
}

/** States that the figures of MQTT on LoRa are those of LoRaWAN. */
export function networkServerNotes(study: Study): readonly string[] {
  return study.arms.some((arm) => isMqttBehindServer(study, arm))
    ? ["On LoRa, MQTT starts at the network server; its nodes send plain LoRaWAN."]
    : [];
}

/** Which of alignment and phase locking an arm has. */
export function partsOf(arm: Arm): readonly string[] {
  const [run] = completedRuns(arm);
  return [
    typeof run?.alignedShare === "number" && "alignment",
    typeof run?.lockedShare === "number" && "phase locking",
  ].filter((part) => part !== false);
}

/** The line under a protocol's name: what it sends and how, and then what it runs on. */
export function describeArm(study: Study, arm: Arm): string {
  const footing = footingOf(study, arm);
  const [run] = completedRuns(arm);
  const parts = partsOf(arm);
  const sent = sentText(arm);
  // LoRa carries no IP.
  const carrier =
    footing.spreadingFactor === undefined &&
    footing.link !== "lorawan" &&
    CARRIERS[profileOf(arm.kind).transport ?? ""];
  const does = [
    sent && `sends ${sent}`,
    protocolFamily(arm.kind) === "Resonance" ? `as ${arm.filter?.payload ?? "vector"}s` : carrier,
    footing.routing === "broadcast" && (run.forwards > 0 ? "flooded" : "broadcast"),
    parts.length > 0 && `with ${joinList(parts)}`,
  ];
  const keys = [
    "link",
    "spreadingFactor",
    "txPowerDbm",
    footing.checkIntervalS ? "checkIntervalS" : "listening",
  ] as const;
  const uses = [
    ...keys.map((key) => footing[key] !== undefined && footingText(footing, key)),
    footing.otherListening && `or ${footingText(footing, "otherListening")} on some nodes`,
  ];
  return capital([does, uses].flatMap((some) => some.filter(Boolean).join(", ") || []).join("; "));
}
