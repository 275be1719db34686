/** The models that are compared with published values, in page order. */

import { batteries } from "./models/batteries.ts";
import { benchmark } from "./models/benchmark.ts";
import { bitErrors } from "./models/bit-errors.ts";
import { bluetooth } from "./models/bluetooth.ts";
import { coinCells } from "./models/coin-cells.ts";
import { accelerators } from "./models/computing/accelerators.ts";
import { clusters } from "./models/computing/clusters/clusters.ts";
import { computers } from "./models/computing/clusters/computers.ts";
import { languageModels } from "./models/computing/language-models.ts";
import { microcontrollers } from "./models/computing/microcontrollers.ts";
import { contikiNg } from "./models/contiki-ng.ts";
import { contikiMac } from "./models/contikimac/contikimac.ts";
import { deployments } from "./models/deployments.ts";
import { gossip } from "./models/gossip.ts";
import { leaves } from "./models/leaves.ts";
import { lora } from "./models/lora.ts";
import { loraMeshes } from "./models/lora-meshes.ts";
import { loraNodes } from "./models/lora-nodes.ts";
import { lorawanDevices } from "./models/lorawan.ts";
import { meaning } from "./models/meaning.ts";
import { ns3Stack } from "./models/ns3.ts";
import { packets } from "./models/packets.ts";
import { phases } from "./models/phases.ts";
import { polling } from "./models/polling.ts";
import { cc2538 } from "./models/real-nodes/cc2538.ts";
import { cc2650 } from "./models/real-nodes/cc2650.ts";
import { silence } from "./models/silence.ts";
import { tunedTsch } from "./models/tuned-tsch.ts";
import { wifi } from "./models/wifi.ts";
import type { PublishedModel } from "./published.ts";

export const publishedModels: readonly PublishedModel[] = [
  silence,
  polling,
  leaves,
  batteries,
  coinCells,
  bitErrors,
  packets,
  deployments,
  gossip,
  contikiMac,
  contikiNg,
  tunedTsch,
  cc2650,
  cc2538,
  ns3Stack,
  lora,
  loraMeshes,
  lorawanDevices,
  loraNodes,
  wifi,
  bluetooth,
  phases,
  benchmark,
  meaning,
  microcontrollers,
  languageModels,
  computers,
  clusters,
  accelerators,
];
