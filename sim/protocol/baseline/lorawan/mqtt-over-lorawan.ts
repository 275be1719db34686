/**
 * MQTT scenarios on LoRa radios. TCP does not fit there, so nodes use LoRaWAN and the network server publishes their uplinks to the broker.
 */

import type { InactiveRules } from "../../../../models/base/inactive-rule.ts";
import type { Parameters, Values } from "../../../../models/base/parameters.ts";
import { type ProtocolContext, type ProtocolModel, ProtocolSettingError } from "../../framework/protocol-model.ts";
import type { ProtocolSite } from "../../framework/protocol-profile.ts";
import type { MqttValues } from "../mqtt/settings.ts";
import type { DeadbandSettings } from "../window-codec.ts";
import { lorawan } from "./lorawan.ts";
import { LORAWAN_PARAMETERS, type LorawanValues } from "./settings.ts";

const LORAWAN_NOTE =
  "On LoRa, MQTT starts at the LoRaWAN network server: nodes send bare values without TCP, and the server publishes them. Of MQTT's settings, qos: 1 or 2 selects confirmed messages; topic, payload (except code), keepAlive and other client connection settings have no effect on the air.";

/**
 * Wraps an MQTT variant so that it runs as LoRaWAN on LoRa.
 * @param deltaOf returns its deadband, if any
 */
export function withLorawanFallback<G extends Parameters>(
  model: ProtocolModel<G>,
  deltaOf: (values: Values<G>) => number | undefined,
): ProtocolModel<G> {
  const settingsOf = (values: Values<G>) => lorawanSettings(values as unknown as MqttValues, deltaOf(values));
  return {
    ...model,
    profile: { ...model.profile, usesNetworkServer: true },
    inactiveSettings: (values, site) => [
      ...((site.hasNetworkServer ? inactiveOnLora(values as unknown as MqttValues, site) : []) as InactiveRules<G>),
      ...(model.inactiveSettings?.(values, site) ?? []),
    ],
    build: (values, context) =>
      isLora(context) ? lorawan.build(settingsOf(values), context) : model.build(values, context),
    notes: (values, context) =>
      isLora(context) ? [LORAWAN_NOTE, ...lorawan.notes(settingsOf(values), context)] : model.notes(values, context),
    diagnosticTraits: (values, context) =>
      (isLora(context)
        ? lorawan.diagnosticTraits?.(settingsOf(values), context)
        : model.diagnosticTraits?.(values, context)) ?? {},
    heartbeats: (values, context) =>
      isLora(context) ? lorawan.heartbeats(settingsOf(values), context) : model.heartbeats(values, context),
    facts: { ...lorawan.facts, ...model.facts },
  };
}

/** The settings that have no counterpart in LoRaWAN. */
const CONNECTION_KEYS = [
  "keepAlive",
  "cleanSession",
  "connection",
  "topic",
  "retain",
  "unit",
  "decimals",
  "queueMessages",
  "inflightMessages",
  "responseTimeout",
  "reconnectMin",
  "reconnectMax",
  "port",
] as const;

function inactiveOnLora({ qos, payload }: MqttValues, { hasWindows }: ProtocolSite): InactiveRules<MqttValues> {
  const reason = "on LoRa, nodes send bare values over LoRaWAN, and MQTT starts at the network server";
  return [
    [true, CONNECTION_KEYS, reason],
    [payload !== (hasWindows ? "binary" : "code"), ["payload"], reason],
    [qos === 2, ["qos"], "on LoRa, qos: 2 runs as qos: 1, since LoRaWAN only has confirmed and unconfirmed uplinks"],
  ];
}

function isLora({ symbolUs }: ProtocolContext): boolean {
  return symbolUs !== undefined;
}

/** @throws ProtocolSettingError for `will` or `only`, which LoRaWAN cannot support */
function lorawanSettings(
  {
    qos,
    will,
    batch,
    unit,
    decimals,
    payload: requested,
    only,
    numbers,
    within,
    of,
    filter,
  }: MqttValues & DeadbandSettings & { readonly only?: "urgent" | undefined },
  delta: number | undefined,
): LorawanValues {
  if (only !== undefined)
    throw new ProtocolSettingError(
      "LoRaWAN devices repeat their last message as a heartbeat, which would resend a stale alarm",
      ["only"],
      "leave it out",
    );
  if (will !== "off")
    throw new ProtocolSettingError(
      "LoRaWAN devices have no connection that a broker could report as lost",
      ["will"],
      "write will: off",
    );
  // Batched readings need timestamps.
  const payload = requested === "code" ? requested : batch === "off" ? "float" : "binary";
  const { networkServer, deviceStack, queueMessages } = LORAWAN_PARAMETERS;
  return {
    confirmed: qos > 0,
    transmissions: undefined,
    networkServer: networkServer.default,
    joins: undefined,
    deviceStack: deviceStack.default,
    queueMessages: queueMessages.default,
    ...{ delta, numbers, within, of, filter, payload, unit, decimals, batch },
  };
}
