import { areLinksEstimated, type MeshAnalysis, topologyWithPreset } from "./mesh-analysis.ts";
import type { MeshSystem } from "./mesh-plan.ts";
import { buildTopologyAnswers, cutOffAnswerForPreset, type MeshAnswer } from "./topology-answers.ts";

const DEFAULT_MAX_NAMES = 5;

/**
 * Answers the topology questions if links were measured; otherwise explains how to measure them.
 * @param most maximum number of names listed
 */
export function answerTopologyQuestions(analysis: MeshAnalysis, most = DEFAULT_MAX_NAMES): readonly MeshAnswer[] {
  const { system, why } = analysis.plan;
  return areLinksEstimated(analysis)
    ? unmeasuredAnswers(system)
    : buildTopologyAnswers(analysis.ways, { system, isGatewayGuessed: why === "middle", most });
}

/**
 * Answers for another LoRa preset, if they differ.
 * @param file the scenario's path
 */
export function answersWithPreset(
  analysis: MeshAnalysis,
  preset: string | undefined,
  file: string,
  most = DEFAULT_MAX_NAMES,
): readonly MeshAnswer[] {
  const ways =
    preset === undefined || areLinksEstimated(analysis) ? undefined : topologyWithPreset(analysis, preset, file);
  return ways === undefined ? [] : cutOffAnswerForPreset(preset!, ways, analysis.ways, most);
}

const NEIGHBOUR_TABLE = "a table with the columns node, neighbour and snr";

/** How to collect all neighbour tables. Meshtastic: meshtastic.org/docs/configuration/module/neighbor-info. */
const LINK_SURVEY_HINTS: { readonly [system in MeshSystem]: string } = {
  meshtastic: `switch on the module Neighbor Info on each node, with "Transmit over LoRa" (it takes a channel with a key of your own). After some hours, save what your gateway publishes by MQTT as JSON, or write ${NEIGHBOUR_TABLE}`,
  meshcore: `ask each repeater for its neighbours, and write ${NEIGHBOUR_TABLE}`,
  thread: `save Zigbee2MQTT's network map, the neighbour tables of OpenThread, or ${NEIGHBOUR_TABLE}`,
};

/** Terrain and buildings determine links, so an estimate from distances would hide every dependence. */
function unmeasuredAnswers(system: MeshSystem): readonly MeshAnswer[] {
  return [
    {
      question: "Who is cut off if a node fails? Who hears nobody? Who should relay?",
      answer: `Not known: no links were measured. To find out, ${LINK_SURVEY_HINTS[system]}.`,
    },
  ];
}
