/** What nodes send to one other: readings to the gateway, and what people write. */
import type { Host } from "../../../host.ts";
import { type DirectMessageSource, countDirectMessageArrival } from "../direct-messages.ts";
import type { NumericIds } from "../name-numbers.ts";
import { nodeHash, decodeReading, decodeDirectText } from "./contents.ts";
import type { Flow } from "./delivery.ts";

const FLOW_TIMERS = { readings: 3, texts: 8 } as const;
/** All gateways share one key, so a node uses the path to the last one that answered. */
const GATEWAY_HASH = 255;
const MS_PER_S = 1000;

export function createReadingFlow(host: Host, numbers: NumericIds): Flow {
  return {
    to: GATEWAY_HASH,
    isReceiver: host.isGateway,
    timer: FLOW_TIMERS.readings,
    decode: decodeReading,
    onArrival: ({ from, timeS, value }, hops) =>
      host.deliver(numbers.nameOf(from) ?? `node ${from}`, timeS * MS_PER_S, value, hops),
    onRetransmit: () => host.note("repeated"),
    onAcknowledged: () => {},
  };
}

/**
 * The flow of direct texts to one node.
 * @param messages this node's text source, if any
 */
export function createTextFlow(to: string, host: Host, numbers: NumericIds, messages: DirectMessageSource | undefined): Flow {
  return {
    to: nodeHash(numbers.numberFor(to)),
    isReceiver: host.name === to,
    timer: FLOW_TIMERS.texts,
    decode: decodeDirectText,
    onArrival: ({ text }) => countDirectMessageArrival(host, text!),
    onRetransmit: () => host.note("message-repeated"),
    onAcknowledged: ({ timeS }) => messages?.onAck(timeS),
  };
}
