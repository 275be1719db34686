/** The 2.4 GHz Wi-Fi radio model, including ESP-NOW: its scenario settings, network spec and catalogue entry. */
import type { Protocol } from "../../host.ts";
import { type DeviceSetting, defineRadio, FEWER_FRAMES } from "../radio-model.ts";
import { wifiMedium } from "./medium.ts";
import { planWifi } from "./plan.ts";
import { wifiRates } from "./rates.ts";
import { parameters } from "./settings.ts";

const DEVICES: DeviceSetting = { path: "radio.sleep", value: "deep", words: "sleep deeply in between" };

/** IP protocols need the access point. */
const usesIp = ({ streamPort, usesDatagrams }: Protocol) => streamPort !== undefined || usesDatagrams === true;

export const wifi = defineRadio({
  summary:
    "Wi-Fi at 2.4 GHz, as ESP32 and ESP8266 have it: packets of IP over an access point, and ESP-NOW between neighbours.",
  source: "IEEE Std 802.11-2016, clauses 10.3, 15 and 19; ESP-IDF Programming Guide, ESP-NOW",
  parameters,
  build: ({ rate }) => wifiRates[rate].layer,
  nameOf: () => "Wi-Fi",
  usualHz: () => wifiRates["1 Mbit/s"].layer.frequencyHz,
  besideLeaves: (written) => written,
  plan: planWifi,
  medium: wifiMedium,
  carriesStreams: true,
  bootsForSamples: ({ sleep }) => sleep === "deep",
  toldProtocols: ({ sleep }) => ({ forgetsConnections: sleep === "deep", missesDatagrams: sleep !== "off" }),
  decisive: [
    {
      path: "radio.sleep",
      change: "in light sleep a device need not join again for each packet",
      favours: "protocols over IP, such as MQTT",
    },
    {
      path: "radio.address",
      change: "a fixed address makes joining shorter",
      favours: "protocols over IP, such as MQTT",
    },
    { path: "radio.linger", change: "a shorter one makes each packet of IP cheaper", favours: FEWER_FRAMES },
  ],
  moreReach: () => "take a slower radio.rate",
  ways: [
    {
      name: "Wi-Fi",
      board: "esp32",
      gateway: "a Wi-Fi router",
      carries: usesIp,
      devices: DEVICES,
      others: [{ path: "radio.address", usual: "dhcp", value: "fixed", words: "with a fixed address" }],
    },
    {
      name: "ESP-NOW",
      board: "esp32",
      carries: (protocol) => !usesIp(protocol),
      devices: DEVICES,
    },
  ],
});
