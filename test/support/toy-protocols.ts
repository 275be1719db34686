/** Minimal protocols for tests of the `World` that hosts them. */
import type { Host, Protocol, ProtocolNode, SampleBlock } from "../../sim/host.ts";

/** The handlers that a toy protocol overrides; the others do nothing. */
type Handlers = Partial<ProtocolNode>;

function toyNode(handlers: Handlers): ProtocolNode {
  return {
    start() {},
    scanSamples: (_block: SampleBlock, _from: number, to: number) => to,
    onSample() {},
    onFrame() {},
    onSendOutcome() {},
    onTimer() {},
    onWorkDone() {},
    onStreamOpen() {},
    onStreamData() {},
    onStreamWritable() {},
    onStreamClosed() {},
    snapshot: () => null,
    ...handlers,
  };
}

/** A protocol whose nodes have the handlers that `make` returns. @param operations the CPU cost of each sample */
export function toyProtocol(make: (host: Host) => Handlers, operations = 0): Protocol {
  return {
    sampleWork: { operations, bytes: 0 },
    create: (host) => toyNode(make(host)),
    restore: (host) => toyNode(make(host)),
  };
}

/** Never sends; each sample costs the given number of CPU operations. */
export const silent = (operations: number): Protocol => toyProtocol(() => ({}), operations);

/**
 * Floods the ordinal of every sample above a limit; each node delivers and forwards a message once.
 * Frame: origin's name, ordinal and hops as JSON, for legibility.
 */
export function flooder(limit: number, operations = 0): Protocol {
  return toyProtocol((host) => {
    const seen = new Set<string>();
    const text = new TextDecoder();
    const bytes = new TextEncoder();
    const pass = (origin: string, ordinal: number, hops: number, except?: number) =>
      host.broadcast(bytes.encode(JSON.stringify([origin, ordinal, hops])), 0, except);
    return {
      scanSamples(block, from, to) {
        for (let i = from; i < to; i++) if (block.values[i] > limit) return i;
        return to;
      },
      onSample(block, index) {
        const ordinal = block.firstOrdinal + index;
        seen.add(`${host.name}/${ordinal}`);
        host.published(ordinal, ordinal);
        pass(host.name, ordinal, 1);
      },
      onFrame(frame, from) {
        const [origin, ordinal, hops] = JSON.parse(text.decode(frame)) as [string, number, number];
        if (seen.has(`${origin}/${ordinal}`)) {
          host.note("duplicate");
          return;
        }
        seen.add(`${origin}/${ordinal}`);
        host.deliver(origin, ordinal, ordinal, hops);
        host.note("forwarded");
        pass(origin, ordinal, hops + 1, from);
      },
    };
  }, operations);
}

/** Never sends, and stores every sample, so that its state grows without bound. */
export const hoarder = toyProtocol(() => {
  const all: number[] = [];
  return {
    scanSamples: (_block, from) => from,
    onSample: (block, index) => all.push(block.firstOrdinal + index),
    snapshot: () => [...all],
  };
});
