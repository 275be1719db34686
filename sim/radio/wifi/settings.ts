import { describe } from "../../base/parameters.ts";
import { type WifiRateName, wifiRates } from "./rates.ts";

const RATES = Object.keys(wifiRates) as [WifiRateName, ...WifiRateName[]];

/** Scenario settings under `radio`. */
export const parameters = describe({
  rate: {
    type: "choice",
    options: RATES,
    doc: "the data rate of all frames: DSSS up to 11 Mbit/s, or one of 802.11n's in a channel of 20 MHz (MCS0: 6.5 Mbit/s, MCS7: 65)",
    default: "1 Mbit/s",
    source: "ESP-IDF Programming Guide, ESP-NOW: the default; it reaches farthest",
  },
  txPower: {
    type: "quantity",
    dimension: "power",
    doc: "transmit power of every node; left out: the most that all boards have, which firmwares take",
    optional: true,
    minimum: 2,
    maximum: 20,
  },
  sleep: {
    type: "choice",
    options: ["deep", "light", "off"],
    doc: "what devices do between messages. deep: all is off but a clock, so that a device boots for each sample, and joins the network again before it sends a packet of IP; light: it stays in the network, and wakes for the access point's beacons; off: its receiver stays on",
    default: "deep",
    source: "own choice: what people build to run on batteries",
  },
  address: {
    type: "choice",
    options: ["dhcp", "fixed", "cached"],
    doc: "whether a device that joins asks for an address, has a fixed one, or keeps channel and access point as well",
    default: "dhcp",
    source: "what ESP-IDF, Arduino and MicroPython do unless they are given an address",
  },
  joinTimeout: {
    type: "quantity",
    dimension: "time",
    doc: "how long a device looks for an access point that is down before it sleeps again; its packets are then lost",
    default: "60 s",
    exclusiveMinimum: 0,
    source: "Arduino core for the ESP32, WiFiSTA.h: waitForConnectResult",
  },
  linger: {
    type: "quantity",
    dimension: "time",
    doc: "how long a device stays awake after its last packet of IP, for what may be answered; after ESP-NOW it sleeps at once",
    default: "20 ms",
    minimum: 1000,
    source: "own choice: several round trips in a local network",
  },
  retries: {
    type: "integer",
    doc: "how often ESP-NOW repeats a message until it is acknowledged; packets of IP are repeated 7 times, with growing waits",
    default: 20,
    minimum: 0,
    maximum: 31,
    source:
      "fitted to the time that a message to nobody took an ESP32, 26 ms (glenn20/upy-esp32-experiments, ESPNowvsWifiEnergyUsage)",
  },
  beacons: {
    type: "quantity",
    dimension: "time",
    doc: "in light sleep, from one beacon that a device wakes for to the next: the access point holds its packets until then",
    default: "307.2 ms",
    exclusiveMinimum: 0,
    source: "beacons come every 102.4 ms, and devices wake for each third (DTIM 3)",
  },
  queue: {
    type: "integer",
    doc: "frames that a node can queue",
    default: 32,
    minimum: 1,
    maximum: 1024,
    source: "ESP-IDF, Kconfig: ESP_WIFI_DYNAMIC_TX_BUFFER_NUM",
  },
});
