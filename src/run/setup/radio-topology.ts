/** Radios over a topology: its edges, and their qualities where a file has them, replace distance and path loss. */

import { fromDecibel, toDecibel } from "../../../models/base/maths.ts";
import type { QualityKind } from "../../../models/data/site/link-quality.ts";
import type { MeasuredGraph } from "../../../models/topology/topology.ts";
import { aboveNoiseDb, type PhysicalLayer } from "../../../sim/net/air/physical-layer.ts";
import { buildRowsFromLinks } from "../../../sim/net/air/power-rows.ts";
import { radioCatalogue } from "../../../sim/radio/catalogue.ts";
import { createMedium, findRadio, type RadioChoice } from "../../../sim/radio/medium-factory.ts";
import type { RadioSite } from "../../../sim/radio/radio-site.ts";
import {
  buildGraph,
  buildLinkLoss,
  checkConnected,
  type LinkNetworkOptions,
  type NetworkPlan,
} from "./link-network.ts";
import { mapPositions } from "./map-positions.ts";
import { measuredTopologyAdvice, TOPOLOGY_ADVICE } from "./node-placement.ts";
import { planSite, type RadioSettings } from "./radio-network.ts";
import { SetupError, withSetupErrors } from "./setup-error.ts";

/** Frame size that loss rates refer to unless the file states one, as for sensitivity. */
const FRAME_BYTES = 20;
/** Every radio goes from total loss to none within this SNR range. */
const SNR_RANGE_DB = [-60, 60] as const;
const BISECTION_STEPS = 50;
const AS_MEASURED =
  "Link strengths come from the topology file, regardless of radio.txPower. Nodes that are not listed as neighbours do not interfere with each other, which favours protocols that send more.";
/**
 * How far above the receiver's sensitivity an edge without a quality is, dB. Own choice: noise then loses no frame, every
 * CCA threshold is exceeded (at most 10 dB, IEEE 802.15.4-2006, 6.9.9), and LoRaWAN's ADR has its margin (15 dB) at SF7.
 */
const LINK_MARGIN_DB = 30;
const UNIFORM = `Neighbours in the topology receive each other ${LINK_MARGIN_DB} dB above their sensitivity, regardless of radio.txPower, so colliding frames are equally strong. Other nodes neither hear nor interfere with each other, which favours protocols that send more.`;
const ONLY_LOSS =
  "In topology.link only loss applies: the radio sets bit rate, latency, headers, retries and queues, and every neighbour hears a transmission, regardless of topology.medium.";

export interface RadioTopologyOptions extends Omit<LinkNetworkOptions, "transmitPowerDbm">, RadioSettings {}

/** Received power on the edges of a graph. */
interface EdgePowers {
  /** The power, dBm, at which a vertex is received by its `i`th neighbour, given that neighbour's noise floor. */
  receivedDbm(vertex: number, i: number, noiseDbm: number): number;
  readonly assumptions: readonly string[];
}

/**
 * Builds a network of radios that hear each other along the edges of a topology.
 * @throws SetupError if the graph cannot be built, most nodes reach no gateway, or the radio's settings conflict
 */
export function buildRadioTopology(options: RadioTopologyOptions): NetworkPlan {
  const { radio, topology } = options;
  const { graph, vertices } = buildGraph(options);
  // Real meshes have isolated nodes, which get a warning.
  if (topology.kind !== "file") checkConnected({ graph, vertices }, topology);
  // Each kind takes its own settings.
  const layer = withSetupErrors(["radio"], () => radioCatalogue[radio.kind].build(radio as never));
  const powers = graph.measured === undefined ? uniformPowers(layer) : measuredPowers(graph.measured, options, layer);
  const rowsOfSite = (): RadioSite["rowsOf"] => {
    let received: number[][] | undefined;
    return ({ noiseDbm, lockThresholdDb }) => {
      // The first call, for the scenario's radio, fixes the powers for other radios at the site.
      received ??= graph.neighbours.map((neighbours, from) =>
        neighbours.map((to, i) => powers.receivedDbm(from, i, noiseDbm(to))),
      );
      return buildRowsFromLinks({ graph, receivedDbm: received, noiseDbm, lockThresholdDb });
    };
  };
  const { positions, assumptions } = mapPositions(options, graph, vertices);
  const loss = buildLinkLoss(topology.link);
  const hasDeadLinks = graph.measured?.kind === "loss" && graph.measured.qualities.some((row) => row.includes(1));
  const advice = graph.measured === undefined ? TOPOLOGY_ADVICE : measuredTopologyAdvice(radio, graph.measured.kind);
  const unreachable = { ...advice, isIntended: hasDeadLinks };
  const plan = planSite(options, { vertices, positions, loss, unreachable, rowsOfSite });
  return {
    ...plan,
    warnings: [...plan.warnings, ...sleepingRelayWarnings(plan)],
    assumptions: [...powers.assumptions, ONLY_LOSS, ...assumptions],
  };
}

function uniformPowers(layer: PhysicalLayer): EdgePowers {
  const snrDb = aboveNoiseDb(layer, LINK_MARGIN_DB);
  return { receivedDbm: (_vertex, _i, noiseDbm) => noiseDbm + snrDb, assumptions: [UNIFORM] };
}

function measuredPowers(
  { kind, qualities, frameBytes = FRAME_BYTES }: NonNullable<MeasuredGraph["measured"]>,
  { radio, topology }: RadioTopologyOptions,
  layer: PhysicalLayer,
): EdgePowers {
  // Only a file has qualities.
  const { snrBandwidth } = topology as { readonly snrBandwidth?: number };
  const correction = kind === "snr" ? bandwidthCorrection(radio, layer, snrBandwidth) : undefined;
  const addedDb = correction?.addedDb ?? 0;
  return {
    receivedDbm: (vertex, i, noiseDbm) =>
      addedDb + receivedDbm(kind, qualities[vertex]![i]!, noiseDbm, layer, frameBytes),
    assumptions: [
      AS_MEASURED,
      ...(correction === undefined ? [] : [correction.assumption]),
      ...(kind === "loss"
        ? [`The file's losses are taken as those of ${frameBytes}-byte frames: longer frames are lost more often.`]
        : []),
    ],
  };
}

/** Warns of nodes whose edges all lead to receivers that sleep, as Wi-Fi stations do. */
function sleepingRelayWarnings({ medium: spec, vertices }: NetworkPlan): string[] {
  const medium = createMedium(spec);
  if (medium.sleepsUnasked === undefined) return [];
  const { neighbours } = medium.reachability().graph;
  const sensing = vertices.flatMap(({ isGateway }, vertex) => (isGateway ? [] : [neighbours[vertex]!]));
  const cutOff = sensing.filter((others) => others.length > 0 && others.every((other) => medium.sleepsUnasked!(other)));
  if (cutOff.length === 0) return [];
  return [
    `${cutOff.length} of ${sensing.length} nodes have only neighbours that sleep and do not relay, so their messages are lost: give them an edge to a gateway, or keep receivers on.`,
  ];
}

function receivedDbm(
  kind: QualityKind,
  value: number,
  noiseDbm: number,
  layer: PhysicalLayer,
  frameBytes: number,
): number {
  if (kind === "rssi") return value;
  return noiseDbm + (kind === "snr" ? value : snrForLoss(layer, value, frameBytes));
}

/** The SNR at which a radio has this frame loss; −∞ for total loss. */
function snrForLoss(layer: PhysicalLayer, loss: number, frameBytes: number): number {
  if (loss >= 1) return Number.NEGATIVE_INFINITY;
  let [low, high]: [number, number] = [...SNR_RANGE_DB];
  for (let halving = 0; halving < BISECTION_STEPS; halving++) {
    const middle = (low + high) / 2;
    if (1 - layer.chanceInNoise(frameBytes, middle) > loss) low = middle;
    else high = middle;
  }
  return high;
}

/** Thermal noise at 290 K in 1 Hz, dBm (Semtech AN1200.22, 3.4). */
const THERMAL_DBM_PER_HZ = -174;
/** Most of Meshtastic's presets have 250 kHz, and none less than 125 kHz (MeshRadio.h). */
const MESHTASTIC = { usualHz: 250e3, leastHz: 125e3 };
const KHZ = 1000;

interface BandwidthCorrection {
  /** Converts the file's SNR to the radio's bandwidth at equal signal power. */
  readonly addedDb: number;
  readonly assumption: string;
}

/**
 * Corrects for the bandwidth at which SNRs were measured: a wider channel has more noise but the same signal.
 * @param configuredHz the scenario's `snrBandwidth`, if set
 * @returns `undefined` if the radio has a fixed bandwidth
 * @throws SetupError if it is set for such a radio
 */
function bandwidthCorrection(
  radio: RadioChoice,
  layer: PhysicalLayer,
  configuredHz: number | undefined,
): BandwidthCorrection | undefined {
  const model = findRadio(radio.kind)!;
  if (!("bandwidth" in model.parameters)) {
    if (configuredHz === undefined) return undefined;
    const path = ["topology", "snrBandwidth"];
    throw new SetupError(
      path,
      `${configuredHz / KHZ} kHz, and radios whose channels are all alike`,
      "nothing",
      "leave it out",
    );
  }
  const radioHz = Math.round(fromDecibel(layer.thermalNoiseDbm - THERMAL_DBM_PER_HZ));
  const usesRadioHz =
    ("bandwidth" in radio && radio.bandwidth !== undefined) ||
    model.wayToGateway?.(radio) === "server" ||
    radioHz < MESHTASTIC.leastHz;
  const bandwidthHz = configuredHz ?? (usesRadioHz ? radioHz : MESHTASTIC.usualHz);
  return {
    addedDb: toDecibel(bandwidthHz / radioHz),
    assumption: `The file's signal-to-noise ratios are taken as measured at ${bandwidthHz / KHZ} kHz (topology.snrBandwidth): in a channel twice as wide they are 3 dB lower.`,
  };
}
