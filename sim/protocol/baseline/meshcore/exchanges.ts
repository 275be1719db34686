/** What nodes send to one other: readings to the gateway, and what people write. */
import type { Host } from "../../../host.ts";
import { type Messages, noteArrival } from "../direct-messages.ts";
import type { NameNumbers } from "../name-numbers.ts";
import { hashOf, readingIn, textIn } from "./contents.ts";
import type { Exchange } from "./delivery.ts";

const TIMERS = { readings: 3, texts: 8 } as const;
/** All gateways share one key, so a node uses the path to the last one that answered. */
const GATEWAY_HASH = 255;
const MS_PER_S = 1000;

export function readingsToGateway(host: Host, numbers: NameNumbers): Exchange {
  return {
    to: GATEWAY_HASH,
    isReceiver: host.isGateway,
    timer: TIMERS.readings,
    contentOf: readingIn,
    arrived: ({ from, timeS, value }, hops) =>
      host.deliver(numbers.nameOf(from) ?? `node ${from}`, timeS * MS_PER_S, value, hops),
    repeated: () => host.note("repeated"),
    acknowledged: () => {},
  };
}

/**
 * The flow of direct texts to one node.
 * @param messages this node's text source, if any
 */
export function textsTo(to: string, host: Host, numbers: NameNumbers, messages: Messages | undefined): Exchange {
  return {
    to: hashOf(numbers.numberFor(to)),
    isReceiver: host.name === to,
    timer: TIMERS.texts,
    contentOf: textIn,
    arrived: ({ text }) => noteArrival(host, text!),
    repeated: () => host.note("message-repeated"),
    acknowledged: ({ timeS }) => messages?.answered(timeS),
  };
}
