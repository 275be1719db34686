/** The capture flags of `run`, `resume` and `replay`. */
import * as Effect from "effect/Effect";
import { wrongInput } from "./failure.ts";
import { type FlagValues, parseTimeFlag, switchFlag, textFlag } from "./flags.ts";

export const captureFlags = {
  pcap: switchFlag("pcap", "Also write each protocol's frames to the folder, as capture/PROTOCOL.pcapng for Wireshark"),
  pcapNodes: textFlag("pcap-nodes", "nodes", "Capture what these nodes send, receive and miss, e.g. --pcap-nodes A,B"),
  pcapFrom: textFlag("pcap-from", "time", 'Begin the capture at this simulated time, e.g. "2 h"'),
  pcapUntil: textFlag("pcap-until", "time", "End the capture at this simulated time"),
};

/** The nodes and times to capture; `undefined` without `--pcap`. */
export const parseCaptureFlags = Effect.fnUntraced(function* (flags: FlagValues<typeof captureFlags>) {
  const { pcap, pcapNodes, pcapFrom, pcapUntil } = flags;
  if (!pcap && (pcapNodes ?? pcapFrom ?? pcapUntil) !== undefined)
    return yield* wrongInput("--pcap-nodes, --pcap-from and --pcap-until need --pcap.");
  const fromUs = yield* parseTimeFlag("--pcap-from", pcapFrom, true);
  const untilUs = yield* parseTimeFlag("--pcap-until", pcapUntil);
  if ((fromUs ?? 0) >= (untilUs ?? Infinity)) return yield* wrongInput("--pcap-from must be before --pcap-until.");
  return pcap ? { nodes: pcapNodes?.split(",").map((name) => name.trim()), fromUs, untilUs } : undefined;
});
