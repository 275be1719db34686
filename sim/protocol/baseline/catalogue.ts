/** Registry of baseline protocols by scenario name. A new one needs a file and a line here. */

import { bluetoothMesh } from "./bluetooth-mesh/bluetooth-mesh.ts";
import { coap } from "./coap/coap.ts";
import { lorawan } from "./lorawan/lorawan.ts";
import { MQTT_PROTOCOLS } from "./mqtt/catalogue.ts";
import { mqttSn } from "./mqtt-sn/mqtt-sn.ts";
import { prediction } from "./prediction/prediction.ts";
import { deadband, labelOnChange, sendAll } from "./scalar-protocols.ts";

export const baselineProtocols = {
  ...MQTT_PROTOCOLS,
  "mqtt-sn": mqttSn,
  coap,
  lorawan,
  "bluetooth-mesh": bluetoothMesh,
  "send-all": sendAll,
  deadband,
  "label-on-change": labelOnChange,
  prediction,
} as const;
