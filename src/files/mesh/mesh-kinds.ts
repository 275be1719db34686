/** Supported formats. A new one needs a reader, an example in its test, and a line here. */
import { cooja } from "./kinds/cooja.ts";
import { k7 } from "./kinds/k7.ts";
import { gpx, kml } from "./kinds/map-points.ts";
import { meshcore } from "./kinds/meshcore.ts";
import { meshtasticInfo } from "./kinds/meshtastic-info.ts";
import { meshtasticMap } from "./kinds/meshtastic-map.ts";
import { meshtasticNodes } from "./kinds/meshtastic-nodes.ts";
import { neighbourInfo } from "./kinds/neighbour-info.ts";
import { netjson } from "./kinds/netjson.ts";
import { threadNeighbours, threadTopology } from "./kinds/openthread.ts";
import { zha } from "./kinds/zha.ts";
import { zigbee2mqtt } from "./kinds/zigbee2mqtt.ts";
import type { MeshFormat } from "./mesh-kind.ts";

export const MESH_FORMATS: readonly MeshFormat[] = [
  meshtasticInfo,
  meshtasticNodes,
  neighbourInfo,
  meshtasticMap,
  meshcore,
  zigbee2mqtt,
  zha,
  threadTopology,
  threadNeighbours,
  netjson,
  kml,
  gpx,
  cooja,
  k7,
];
