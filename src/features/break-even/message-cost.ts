/** Energy per message: simulated in the scenario, or measured by others for radios that are not modelled. */
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import type { RunResult } from "../../run/result.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import type { Settings } from "../../scenario/resolved.ts";
import type { MessageCost } from "./break-even-result.ts";

/** A deadband so wide that only the first reading is sent. */
const HUGE_DELTA = 1e12;

/** Message formats: the protocol that sends every sample, its suppressing variant, and a label. */
const FORMATS = {
  number: { all: "send-all", kept: "deadband", words: "a plain number" },
  mqtt: { all: "mqtt", kept: "mqtt-deadband", words: "MQTT" },
  lorawan: { all: "lorawan", kept: "lorawan", words: "LoRaWAN" },
} as const;
type Form = keyof typeof FORMATS;
const suppressedName = (form: Form): string => `${form}-kept`;

/**
 * Two protocols per applicable format, one sending every sample and one almost none; their difference gives the message cost. For texts,
 * only repeats can be suppressed.
 */
export function pricedProtocols({ nodes, sensor, radio }: Pick<Settings, "nodes" | "sensor" | "radio">): FreeSettings {
  const isText = sensor.kind === "text";
  const isNumber = !isText && sensor.kind !== "quantities";
  const way = findRadio(radio.kind)?.wayToGateway?.(radio) ?? "routes";
  const toGateway: Form = way === "server" ? "lorawan" : "mqtt";
  const forms: readonly Form[] = [
    ...(isNumber ? ["number" as const] : []),
    ...(nodes.gateways > 0 && !(way === "flood" && isNumber) ? [toGateway] : []),
  ];
  const delta = isText ? 0 : HUGE_DELTA;
  return Object.fromEntries(
    forms.flatMap((form) => [
      [form, { kind: FORMATS[form].all }],
      [suppressedName(form), { kind: FORMATS[form].kept, delta }],
    ]),
  );
}

/** The number of messages that the cost estimate is based on. */
export function pricedMessages({ protocols }: RunResult): number {
  const sent = (name: string) => protocols[name]?.metrics.transmissions ?? 0;
  return Math.max(...(Object.keys(FORMATS) as Form[]).map((form) => sent(form) - sent(suppressedName(form))));
}

/**
 * Energy per message, including hops, ACKs and overhearing.
 * @returns `undefined` if messages take no energy, as on links without a radio
 */
export function simulatedCost({ protocols, scenario }: RunResult, radio: string): MessageCost | undefined {
  const costs = (Object.keys(FORMATS) as Form[]).flatMap((form) => {
    const [unfiltered, filtered] = [protocols[form]?.metrics, protocols[suppressedName(form)]?.metrics];
    if (unfiltered === undefined || filtered === undefined || unfiltered.deliveries === 0) return [];
    if (unfiltered.transmissions <= filtered.transmissions) return [];
    const energyJ = (unfiltered.energyJ - filtered.energyJ) / (unfiltered.transmissions - filtered.transmissions);
    return energyJ > 0 ? [{ energyJ, words: FORMATS[form].words }] : [];
  });
  if (costs.length === 0) return undefined;
  const energies = costs.map(({ energyJ }) => energyJ);
  return {
    name: radio,
    energyJ: [Math.min(...energies), Math.max(...energies)],
    source: `simulated in “${scenario}”: ${costs.map(({ words }) => words).join(", and ")}`,
    from: "scenario",
  };
}

const MICROPYTHON =
  "glenn20/upy-esp32-experiments, ESPNowvsWifiEnergyUsage: an ESP32 at 5 V, from deep sleep, excluding boot";
const MEASURED_AT_V = 5;
const START_C = 3.32e-3;

/** Measured costs, less the start-up charge: the node is already awake from encoding. */
export const measuredCosts: readonly MessageCost[] = [
  { name: "ESP-NOW", chargesC: [7.68e-3, 15.4e-3], between: "heard at once, and not heard" },
  { name: "Wi-Fi", chargesC: [108.6e-3, 341.3e-3], between: "MQTT with a fixed address, and HTTP with DHCP" },
].map(({ name, chargesC: [min, max], between }) => ({
  name,
  energyJ: [(min! - START_C) * MEASURED_AT_V, (max! - START_C) * MEASURED_AT_V],
  source: `measured: ${MICROPYTHON}; ${between}`,
  from: "measured",
}));
