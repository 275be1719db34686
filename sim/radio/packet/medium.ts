/** Packet radios as a medium. */
import { receiverQueries } from "../../net/air/rows.ts";
import type { Medium } from "../../net/medium.ts";
import { radioReachability } from "../../net/reachability.ts";
import { PacketLinkLayer } from "./carrier.ts";
import type { PacketSpec } from "./definition.ts";

const US_PER_S = 1e6;

export function packetMedium(spec: PacketSpec): Medium {
  const { rows, layer, sleeps, wakeUs, wakeA, sleepA } = spec;
  const field = { layer, rows, canWake: () => true };
  const isAlwaysOn = (node: number) => sleeps?.[node] !== 1;
  return {
    isShared: true,
    takesTime: true,
    isInstant: false,
    payloadBytes: spec.longestFrameBytes - spec.headerBytes,
    queueFrames: spec.settings.queue,
    reachability: () => radioReachability(field, spec.loss),
    ...receiverQueries(rows),
    isAlwaysOn,
    hearsBroadcasts: isAlwaysOn,
    sleepsUnasked: (node) => !isAlwaysOn(node),
    wakeC: (node) => (isAlwaysOn(node) ? 0 : (wakeUs * Math.max(0, wakeA - sleepA)) / US_PER_S),
    checksA: () => 0,
    assumptions: () => describeAssumptions(spec),
    carrier: (parts) => new PacketLinkLayer(spec, field, parts),
  };
}

function describeAssumptions(spec: PacketSpec): readonly string[] {
  const { kind, layer, longestFrameBytes, sensitivityDbm, captureDb, listenBeforeTalk, acknowledgements } = spec;
  const sleeping = spec.sleeps?.filter(Boolean).length ?? 0;
  return [
    `${kind} is a packet radio of your own, on one channel at ${layer.frequencyHz / 1e6} MHz and ${spec.transmitPowerDbm} dBm, without a limit on its duty cycle. A frame has up to ${longestFrameBytes} bytes, ${spec.headerBytes} of them header, and lasts up to ${layer.airtimeUs(longestFrameBytes)} µs (${Math.round((8000 * longestFrameBytes) / layer.airtimeUs(longestFrameBytes))} kbit/s). Its currents come on top of the board's; the processor does no work for a frame.`,
    sensitivityDbm === undefined
      ? `A receiver follows a frame that begins ${captureDb} dB above noise (${layer.thermalNoiseDbm} dBm) and interference, and loses it with any wrong bit.`
      : `A frame arrives if it is stronger than ${sensitivityDbm} dBm, and stays ${captureDb} dB above noise and interference. Links have no partial loss unless channel.loss or topology.link.loss is set.`,
    `${listenBeforeTalk ? `Nodes back off and listen before they send, up to ${listenBeforeTalk.attempts} times` : "Nodes send without listening first"}. ${acknowledgements ? `A frame to one neighbour is acknowledged, or repeated up to ${acknowledgements.retries} times` : "No frame is acknowledged or repeated"}.`,
    sleeping === 0
      ? "All nodes listen whenever they do not send."
      : `${sleeping} leaves sleep unless they have just sent. Frames are not buffered for them: what arrives while they sleep is lost, which favours protocols that send in one direction.`,
  ];
}
