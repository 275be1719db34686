/** Energy per message: simulated in the scenario, or measured by others for radios that are not modelled. */
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import type { RunResult } from "../../run/result/result.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import type { Settings } from "../../scenario/resolved.ts";
import type { MessageCost } from "./break-even-result.ts";

/** A deadband so wide that only the first reading is sent. */
const HUGE_DELTA = 1e12;
/** These overrides do the same for texts, whose deadband suppresses only repeats. They do not limit a protocol that sends every sample. */
export const FIRST_TEXT_ONLY: readonly string[] = ["reporting.apart=3650 d", "reporting.silence=off"];

/** Message formats: the protocol that sends every sample, its suppressing variant, and a label. */
const FORMATS = {
  number: { all: "send-all", suppressing: "deadband", label: "a plain number" },
  mqtt: { all: "mqtt", suppressing: "mqtt-deadband", label: "MQTT" },
  lorawan: { all: "lorawan", suppressing: "lorawan", label: "LoRaWAN" },
} as const;
type Format = keyof typeof FORMATS;
const suppressedName = (format: Format): string => `${format}-kept`;

/**
 * Two protocols per applicable format, one sending every sample and one almost none; their difference gives the message cost.
 * For windows, a message of features stands for a vector, which is about as long.
 */
export function pricedProtocols({ nodes, sensor, radio }: Pick<Settings, "nodes" | "sensor" | "radio">): FreeSettings {
  const kind: string = sensor.kind;
  const isText = kind === "text";
  const isNumber = !isText && kind !== "quantities";
  const route = findRadio(radio.kind)?.uplinkMode?.(radio) ?? "routes";
  const toGateway: Format = route === "server" ? "lorawan" : "mqtt";
  const formats: readonly Format[] = [
    ...(isNumber ? ["number" as const] : []),
    ...(nodes.gateways > 0 && !(route === "flood" && isNumber) ? [toGateway] : []),
  ];
  const delta = isText ? 0 : HUGE_DELTA;
  const hasWindows = kind === "windows" || kind === "bearing";
  return Object.fromEntries(
    formats.flatMap((format) => {
      const suppressing = { kind: FORMATS[format].suppressing, delta, ...(hasWindows && { of: "features" }) };
      return [
        [format, hasWindows ? { ...suppressing, delta: 0 } : { kind: FORMATS[format].all }],
        [suppressedName(format), suppressing],
      ];
    }),
  );
}

/** The number of messages that the cost estimate is based on. */
export function pricedMessages({ protocols }: RunResult): number {
  const sent = (name: string) => protocols[name]?.metrics.transmissions ?? 0;
  return Math.max(...(Object.keys(FORMATS) as Format[]).map((format) => sent(format) - sent(suppressedName(format))));
}

/**
 * Energy per message, including hops, ACKs and overhearing.
 * @returns `undefined` if messages take no energy, as on links without a radio
 */
export function simulatedCost({ protocols, scenario }: RunResult, radio: string): MessageCost | undefined {
  const costs = (Object.keys(FORMATS) as Format[]).flatMap((format) => {
    const unfiltered = protocols[format]?.metrics;
    const filtered = protocols[suppressedName(format)]?.metrics;
    if (unfiltered === undefined || filtered === undefined || unfiltered.deliveries === 0) return [];
    if (unfiltered.transmissions <= filtered.transmissions) return [];
    const energyJ = (unfiltered.energyJ - filtered.energyJ) / (unfiltered.transmissions - filtered.transmissions);
    return energyJ > 0 ? [{ energyJ, label: FORMATS[format].label }] : [];
  });
  if (costs.length === 0) return undefined;
  const energies = costs.map(({ energyJ }) => energyJ);
  return {
    name: radio,
    energyJ: [Math.min(...energies), Math.max(...energies)],
    source: `simulated in “${scenario}”: ${costs.map(({ label }) => label).join(", and ")}`,
    from: "scenario",
  };
}

const MICROPYTHON =
  "glenn20/upy-esp32-experiments, ESPNowvsWifiEnergyUsage: an ESP32 at 5 V, from deep sleep, excluding boot";
const MEASURED_AT_V = 5;
const START_C = 3.32e-3;

/** Measured costs, less the start-up charge: the node is already awake from encoding. */
export const measuredCosts: readonly MessageCost[] = [
  { name: "ESP-NOW", chargesC: [7.68e-3, 15.4e-3], between: "received at once, and not received" },
  { name: "Wi-Fi", chargesC: [108.6e-3, 341.3e-3], between: "MQTT with a fixed address, and HTTP with DHCP" },
].map(({ name, chargesC: [min, max], between }) => ({
  name,
  energyJ: [(min - START_C) * MEASURED_AT_V, (max - START_C) * MEASURED_AT_V],
  source: `measured: ${MICROPYTHON}; ${between}`,
  from: "measured",
}));
