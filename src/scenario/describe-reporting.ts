/** The `reporting` section: minimum reporting interval and heartbeat interval. */
import { describe, setting } from "../../sim/base/parameters.ts";

/** The two settings with one preset's defaults. */
function describeIntervals<const A extends string, const S extends string>(apart: A, silence: S, source: string) {
  return describe({
    apart: {
      type: "quantity",
      dimension: "time",
      doc: "Minimum interval between reports; a reading that enters or leaves an alarm (audience.alarm) is sent at once. meshtastic and meshcore keep the timing of their firmware.",
      minimum: 0,
      default: apart,
      source,
    },
    silence: {
      type: "one-of",
      doc: "Heartbeat interval: the longest time without a report. A protocol's own keepAlive, maxAge or heartbeat takes precedence.",
      options: [
        { type: "choice", doc: "No heartbeat.", options: ["off"] },
        { type: "quantity", dimension: "time", doc: "The heartbeat interval.", minimum: 1_000_000 },
      ],
      default: silence,
      source,
    },
  });
}

const reportingPresets = {
  own: {
    summary: "Custom intervals.",
    parameters: describeIntervals(
      "0 s",
      "1 h",
      "own choice: the heartbeat interval is that of Zigbee2MQTT, and changes are sent at once",
    ),
  },
  zigbee2mqtt: {
    summary: "What Zigbee2MQTT asks of sensors of temperature, humidity, pressure and the like.",
    parameters: describeIntervals("10 s", "1 h", "Koenkk/zigbee-herdsman-converters, src/lib/reporting.ts: temperature, humidity"),
  },
  matter: {
    summary: "What Home Assistant asks of battery-powered devices of Matter.",
    parameters: describeIntervals(
      "0 s",
      "10 min",
      "home-assistant-libs/python-matter-server, device_controller.py: NODE_SUBSCRIPTION_FLOOR_ICD, NODE_SUBSCRIPTION_CEILING_BATTERY_POWERED",
    ),
  },
} as const;

/** Shared by all protocols. */
export const reportingSetting = setting({
  type: "variant",
  doc: "Reporting intervals for all protocols: zigbee2mqtt, matter, or { apart: 10 s, silence: 1 h }.",
  catalogue: reportingPresets,
  default: "own",
});
