/** Energy per message: simulated in the scenario, or measured by others for radios that are not modelled. */
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import type { RunResult } from "../../run/result.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import type { Settings } from "../../scenario/resolved.ts";
import type { MessagePrice } from "./break-even-result.ts";

/** A deadband so wide that only the first reading is sent. */
const NEVER = 1e12;

/** Message formats: the protocol that sends every sample, its suppressing variant, and a label. */
const FORMS = {
  number: { all: "send-all", kept: "deadband", words: "a plain number" },
  mqtt: { all: "mqtt", kept: "mqtt-deadband", words: "MQTT" },
  lorawan: { all: "lorawan", kept: "lorawan", words: "LoRaWAN" },
} as const;
type Form = keyof typeof FORMS;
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
  const delta = isText ? 0 : NEVER;
  return Object.fromEntries(
    forms.flatMap((form) => [
      [form, { kind: FORMS[form].all }],
      [suppressedName(form), { kind: FORMS[form].kept, delta }],
    ]),
  );
}

/** The number of messages that the cost estimate is based on. */
export function pricedMessages({ protocols }: RunResult): number {
  const sent = (name: string) => protocols[name]?.metrics.transmissions ?? 0;
  return Math.max(...(Object.keys(FORMS) as Form[]).map((form) => sent(form) - sent(suppressedName(form))));
}

/**
 * Energy per message, including hops, ACKs and overhearing.
 * @returns `undefined` if messages take no energy, as on links without a radio
 */
export function simulatedPrice({ protocols, scenario }: RunResult, radio: string): MessagePrice | undefined {
  const priced = (Object.keys(FORMS) as Form[]).flatMap((form) => {
    const [speaking, silent] = [protocols[form]?.metrics, protocols[suppressedName(form)]?.metrics];
    if (speaking === undefined || silent === undefined || speaking.deliveries === 0) return [];
    if (speaking.transmissions <= silent.transmissions) return [];
    const energyJ = (speaking.energyJ - silent.energyJ) / (speaking.transmissions - silent.transmissions);
    return energyJ > 0 ? [{ energyJ, words: FORMS[form].words }] : [];
  });
  if (priced.length === 0) return undefined;
  const energies = priced.map(({ energyJ }) => energyJ);
  return {
    name: radio,
    energyJ: [Math.min(...energies), Math.max(...energies)],
    source: `simulated in “${scenario}”: ${priced.map(({ words }) => words).join(", and ")}`,
    from: "scenario",
  };
}

const MICROPYTHON =
  "glenn20/upy-esp32-experiments, ESPNowvsWifiEnergyUsage: an ESP32 at 5 V, from deep sleep, without its start";
const MEASURED_AT_V = 5;
const START_C = 3.32e-3;

/** Measured costs, less the start-up charge: the node is already awake from encoding. */
export const measuredPrices: readonly MessagePrice[] = [
  { name: "ESP-NOW", chargesC: [7.68e-3, 15.4e-3], between: "heard at once, and not heard" },
  { name: "Wi-Fi", chargesC: [108.6e-3, 341.3e-3], between: "MQTT with a fixed address, and HTTP with DHCP" },
].map(({ name, chargesC: [least, most], between }) => ({
  name,
  energyJ: [(least! - START_C) * MEASURED_AT_V, (most! - START_C) * MEASURED_AT_V],
  source: `measured: ${MICROPYTHON}; ${between}`,
  from: "measured",
}));
