/** Scenario settings of LoRa radios. Most default to values from the preset and the region. */
import { describe } from "../../../models/base/parameters.ts";
import { SPREADING_FACTORS } from "./modulation.ts";
import { PRESET_NAMES } from "./presets.ts";

/** RadioHead, RH_RF95.h: RH_RF95_HEADER_LEN (to, from, identifier, flags). */
export const MESH_HEADER_BYTES = 4;
/** MAC header 1, device address 4, frame control 1, counter 2, port 1, integrity code 4 (LoRaWAN 1.0.4, 4). */
export const LORAWAN_HEADER_BYTES = 13;
/** Demodulation paths of a gateway (Semtech SX1301 and SX1302 data sheets). */
export const GATEWAY_DEMODULATORS = 8;

/** Scenario settings under `radio`. */
export const parameters = describe({
  preset: {
    type: "choice",
    options: PRESET_NAMES,
    doc: "spreading factor, bandwidth, coding rate and preamble as people know them: Meshtastic's and MeshCore's for meshes, the data rates DR0 to DR5 for LoRaWAN, whose devices talk to gateways only; left out beside MQTT or LoRaWAN, unless links are given or a protocol is a mesh's own: LoRaWAN's fastest (DR5, in us915 DR3), and adaptive",
    default: "LongFast",
    source: "Meshtastic: the preset that new devices have",
  },
  region: {
    type: "choice",
    options: ["eu868", "us915", "none"],
    doc: "whose rules hold for power and for how much a node may send: Europe at 868 MHz, the United States at 915 MHz, or none at 868 MHz",
    default: "eu868",
    source: "own choice: the stricter one",
  },
  txPower: {
    type: "quantity",
    dimension: "power",
    doc: "transmit power of every node; left out: in meshes the most that region and boards allow, as their firmware has it, and 14 dBm in LoRaWAN",
    optional: true,
    minimum: -9,
    maximum: 30,
  },
  spreadingFactor: {
    type: "integer",
    doc: "bits in a symbol; left out: the preset's",
    optional: true,
    minimum: SPREADING_FACTORS.least,
    maximum: SPREADING_FACTORS.most,
  },
  bandwidth: {
    type: "quantity",
    dimension: "frequency",
    doc: "width of the channel: 31.25, 62.5, 125, 250 or 500 kHz; left out: the preset's",
    optional: true,
    exclusiveMinimum: 0,
  },
  codingRate: {
    type: "integer",
    doc: "bits sent for each four: 5 is a rate of 4/5; left out: the preset's",
    optional: true,
    minimum: 5,
    maximum: 8,
  },
  preamble: {
    type: "integer",
    doc: "symbols of the preamble; left out: the preset's",
    optional: true,
    minimum: 6,
    maximum: 65535,
  },
  frequency: {
    type: "quantity",
    dimension: "frequency",
    doc: "the one channel that all nodes use; left out: the region's, of LoRaWAN several",
    optional: true,
    minimum: 150e6,
    maximum: 960e6,
  },
  adaptive: {
    type: "boolean",
    doc: "whether the network server of LoRaWAN chooses data rates, up to the preset's: devices begin with the slowest one and full power, and are told otherwise by how well they are heard; protocols without such a server have from the start the fastest data rate at which a gateway receives the device 15 dB above what is needed, as The Things Stack would set it",
    default: false,
    source: "own choice: all nodes alike",
  },
  access: {
    type: "choice",
    options: ["cad", "aloha"],
    doc: "whether nodes listen for others before they send (channel activity detection, with random waits) or send at once; left out: they listen in meshes, and do not in LoRaWAN; those of MeshCore send unless they receive a frame",
    optional: true,
  },
  retries: {
    type: "integer",
    doc: "how often a frame to one node is sent again until that node acknowledges it; 0: frames are not acknowledged. Not for protocols that drive the radio, nor in LoRaWAN: these have acknowledgements of their own",
    default: 0,
    minimum: 0,
    maximum: 15,
    source: "Meshtastic and MeshCore, whose radios acknowledge nothing",
  },
  listening: {
    type: "choice",
    options: ["always-on", "windows"],
    doc: "whether nodes listen whenever they do not send, or, in LoRaWAN, only in two short windows after each transmission (class A); gateways always do; left out: windows in LoRaWAN",
    optional: true,
  },
  dutyCycle: {
    type: "choice",
    options: ["hour", "allowance", "silence", "none"],
    doc: "how nodes enforce the region's duty-cycle limit: by what they sent in the last hour, by an allowance for each hour, which may be spent at once, by an off time after each frame, or not at all; left out: the last hour in meshes, and in LoRaWAN the allowance, as LoRaMac-node 4.7 has it",
    optional: true,
  },
  overLimit: {
    type: "choice",
    options: ["wait", "drop"],
    doc: "what becomes of a frame that may not be sent yet; left out: meshes drop it, devices of LoRaWAN wait",
    optional: true,
  },
  capture: {
    type: "choice",
    options: ["goursaud", "croce", "lorasim", "none"],
    doc: "by which published thresholds a frame survives others: calculated ones, measured ones, those of LoRaSim, or none as in the theory of ALOHA",
    default: "goursaud",
    source: "ns-3, module lorawan",
  },
  noiseFigure: {
    type: "quantity",
    dimension: "decibel",
    doc: "what a receiver adds to thermal noise",
    default: "6 dB",
    minimum: 0,
    maximum: 30,
    source: "Semtech AN1200.22, 3.4",
  },
  queue: {
    type: "integer",
    doc: "frames that a node can queue",
    default: 16,
    minimum: 1,
    maximum: 1024,
    source: "Meshtastic, RadioInterface.h: MAX_TX_QUEUE",
  },
});
