/** Builds an IEEE 802.15.4 network spec from the settings: received powers and the MAC's attributes. */

import { DEFAULT_CHANNEL } from "../../../models/base/channel-numbers.ts";
import type { Values } from "../../../models/base/parameters.ts";
import { boardRadio } from "../../../models/board/board.ts";
import { aboveNoiseDb, noiseFloorDbm } from "../../net/air/physical-layer.ts";
import { rowsOnChannel } from "../../net/air/power-rows.ts";
import { RadioError, type RadioSite } from "../radio-site.ts";
import { ccaThresholdDb, lowestCcaThreshold } from "./cca-threshold.ts";
import { ALWAYS_ON } from "./modes/always-on/mode.ts";
import { modeOf } from "./modes/catalogue.ts";
import { assignModes, checkParents } from "./node-modes.ts";
import { layer } from "./phy.ts";
import type { parameters } from "./settings.ts";
import type { Ieee802154Spec, ModeSpec } from "./spec.ts";
import { type CsmaAttributes, MAX_FRAME_RETRIES } from "./standard.ts";

type RadioSettings = Values<typeof parameters>;

/**
 * Pruning in large fields: links 10 dB below the noise floor, at a transmit duty cycle of 0.1 %. Our choice: with 1,000 nodes 30 m apart
 * that broadcast every second, it keeps a seventh of the links and delivers 0.4 % more frames.
 */
const CUT_OFF_BELOW_NOISE_DB = 10;
const ACTIVITY = 0.001;
/** OpenThread, src/core/config/mac.h: OPENTHREAD_CONFIG_MAC_DEFAULT_MAX_FRAME_RETRIES_DIRECT. */
const OPENTHREAD_RETRIES = 15;
/** Linux, net/mac802154/iface.c, ieee802154_if_setup: tx_queue_len. OpenThread's host for border routers has 256 buffers. */
const GATEWAY_QUEUE_FRAMES = 300;

/**
 * Builds the network spec for a site.
 * @throws RadioError if the MAC modes cannot be satisfied
 */
export function planIeee802154(radio: RadioSettings, site: RadioSite): Ieee802154Spec {
  const { vertices, boards, loss } = site;
  checkModes(radio);
  // Until the roles are known, any battery node may have to wake on a CCA.
  const provisional = [radio.listening, radio.leaves].find((mode) => mode && modeOf(mode).wakesOnCca) ?? ALWAYS_ON;
  const ccaAboveNoiseDb = boards.map((board) => aboveNoiseDb(layer, ccaThresholdDb(radio, board)));
  const overAllChannels = site.rowsOf({
    transmitPowerDbm: radio.txPower,
    noiseDbm: (vertex) =>
      noiseFloorDbm(layer, radio.sensitivity ?? boardRadio(boards[vertex], "ieee802154").sensitivityDbm),
    lockThresholdDb: radio.lockThreshold,
    wakeSnrDb: modeOf(provisional).wakesOnCca ? ccaAboveNoiseDb : undefined,
    faint: { belowNoiseDb: Math.max(CUT_OFF_BELOW_NOISE_DB, -radio.lockThreshold), activity: ACTIVITY },
  });
  const channel = radio.channel ?? DEFAULT_CHANNEL;
  // A mode with its own MAC may hop, so its routes are those over all channels.
  const rows = modeOf(radio.listening).mac ? overAllChannels : rowsOnChannel(overAllChannels, channel);
  const draft: Ieee802154Spec<ModeSpec> = {
    kind: "ieee802154",
    rows,
    listening: vertices.map(({ isGateway }) => (isGateway ? ALWAYS_ON : provisional)),
    channel,
    isChannelSet: radio.channel !== undefined,
    transmitPowerDbm: radio.txPower,
    lockThresholdDb: radio.lockThreshold,
    ...(radio.captureMargin !== "off" && { captureDb: radio.captureMargin }),
    ccaAboveNoiseDb,
    lowestCcaDb: lowestCcaThreshold(radio, boards).lowestDb,
    loss,
    errorRule: radio.errorRule,
    access: "csma-ca",
    csma: csmaAttributes(radio),
    retries: radio.retries ?? defaultRetries(radio),
    ...(radio.mtu !== undefined && { ipMtuBytes: radio.mtu }),
    queueFrames: radio.queue,
    ...(radio.queuePackets > 0 && { queuePackets: radio.queuePackets }),
    queueFramesOf: vertices.map(({ isGateway }) =>
      isGateway ? Math.max(GATEWAY_QUEUE_FRAMES, radio.queue) : radio.queue,
    ),
  };
  const { spec, reachability, weakNodes, roles } = assignModes(radio, site, draft);
  if (weakNodes.length > 0) site.warnOfWeakLinks?.(weakNodes);
  site.checkReach(reachability);
  checkParents(radio, site, spec.listening, reachability, roles);
  // The specs of a mode with its own MAC never reach the built-in one.
  return spec as Ieee802154Spec;
}

function csmaAttributes({ minBackoffExponent, maxBackoffExponent, maxBackoffs }: RadioSettings): CsmaAttributes {
  if (minBackoffExponent <= maxBackoffExponent) return { minBackoffExponent, maxBackoffExponent, maxBackoffs };
  throw new RadioError(
    ["minBackoffExponent"],
    String(minBackoffExponent),
    `at most radio.maxBackoffExponent, ${maxBackoffExponent}`,
    "lower it, or raise radio.maxBackoffExponent",
  );
}

/** The default of the stack that the MAC mode comes from; the standard's for comparisons with ns-3. */
function defaultRetries({ listening, leaves, errorRule }: RadioSettings): number {
  if (errorRule === "ns3") return MAX_FRAME_RETRIES;
  return modeOf(listening).retries ?? (leaves && modeOf(leaves).retries) ?? OPENTHREAD_RETRIES;
}

/** @throws RadioError if the modes of relays and leaves do not work together */
function checkModes({ listening, leaves }: RadioSettings): void {
  if (leaves === undefined) return;
  const own = [listening, leaves].find((mode) => modeOf(mode).mac !== undefined)?.kind;
  if (own !== undefined)
    throw new RadioError(
      ["leaves"],
      leaves.kind,
      `nothing: ${own} applies to all nodes`,
      `write \`listening: ${own}\` without \`leaves\``,
    );
  if (leaves.kind === listening.kind) modeOf(listening).checkRoles?.(listening, leaves);
}
