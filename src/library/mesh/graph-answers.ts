import { type AdvisedMesh, isGuess, waysWithPreset } from "./advised-mesh.ts";
import { cutOffWith, type MeshAnswer, meshAnswers } from "./mesh-answers.ts";
import type { MeshSystem } from "./mesh-plan.ts";

const NAMED = 5;

/**
 * Answers the topology questions if links were measured; otherwise explains how to measure them.
 * @param most maximum number of names listed
 */
export function graphAnswers(found: AdvisedMesh, most = NAMED): readonly MeshAnswer[] {
  const { system, why } = found.plan;
  return isGuess(found)
    ? unmeasuredAnswers(system)
    : meshAnswers(found.ways, { system, isGatewayGuessed: why === "middle", most });
}

/**
 * Answers for another LoRa preset, if they differ.
 * @param file the scenario's path
 */
export function answersWithPreset(
  found: AdvisedMesh,
  preset: string | undefined,
  file: string,
  most = NAMED,
): readonly MeshAnswer[] {
  const ways = preset === undefined || isGuess(found) ? undefined : waysWithPreset(found, preset, file);
  return ways === undefined ? [] : cutOffWith(preset!, ways, found.ways, most);
}

const TABLE = "a table with the columns node, neighbour and snr";

/** How to collect all neighbour tables. Meshtastic: meshtastic.org/docs/configuration/module/neighbor-info. */
const WAYS_TO_KNOW: { readonly [system in MeshSystem]: string } = {
  meshtastic: `switch on the module Neighbor Info on each node, with "Transmit over LoRa" (it takes a channel with a key of your own). After some hours, save what your gateway publishes by MQTT as JSON, or write ${TABLE}`,
  meshcore: `ask each repeater for its neighbours, and write ${TABLE}`,
  thread: `save Zigbee2MQTT's network map, the neighbour tables of OpenThread, or ${TABLE}`,
};

/** Terrain and buildings determine links, so an estimate from distances would hide every dependence. */
function unmeasuredAnswers(system: MeshSystem): readonly MeshAnswer[] {
  return [
    {
      question: "Who is cut off if a node fails? Who hears nobody? Who should relay?",
      answer: `Not known: no links were measured. To find out, ${WAYS_TO_KNOW[system]}.`,
    },
  ];
}
