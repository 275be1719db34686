/** The module `resonance-sim/node`, as programs see it (types only). */
import type { Assert, NO_SAMPLE, NodeHost } from "../../../../../sim/host.ts";

/** One reading of the node's sensor. */
export interface Sample {
  /** For a text, several quantities or a window, a code that `codec` turns into bytes. */
  readonly value: number;
  /** When it was taken, ms since the Unix epoch on the node's clock; always later than the previous sample's. */
  readonly timestampMs: number;
  /** Its index in the node's series. */
  readonly ordinal: number;
}

/** What a program needs beyond Node's own modules. */
export interface NodeApi extends Assert, Pick<NodeHost, "record" | "position" | "batteryLeft" | "codec"> {
  readonly name: string;
  readonly isGateway: boolean;
  /** The IPv4 addresses of this node and of its gateway. */
  readonly address: string;
  readonly gateway: string;
  /** The IPv4 addresses of the nodes in range. */
  neighbours(): string[];
  /** Calls `listener` for each further sample. */
  onSample(listener: (sample: Sample) => void): void;
  /** Records that a sample is sent. With the node's name, `timestampMs` (default: the sample's) identifies the message. */
  published(sample: Sample, timestampMs?: number): void;
  /** Records that a message without a sample is sent. */
  published(sample: typeof NO_SAMPLE, timestampMs: number): void;
  readonly NO_SAMPLE: typeof NO_SAMPLE;
  /** Records that the message of node `origin` with this timestamp has arrived. */
  deliver(origin: string, timestampMs: number, value: number): void;
  /** Texts that survive crashes and power cuts. */
  readonly storage: {
    get(key: string): string | undefined;
    set(key: string, value: string): void;
    delete(key: string): void;
  };
}
