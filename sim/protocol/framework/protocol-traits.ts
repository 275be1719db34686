/** What alignment stores on a node that solves: the solver's matrices in RAM, and the anchors in flash. */
export interface AlignmentMemory {
  readonly solverBytes: number;
  readonly anchorBytes: number;
  /** Whether the gateways solve, and not the other nodes. */
  readonly isAtGateway: boolean;
}

/** A protocol's limits, which diagnoses read. */
export interface ProtocolTraits {
  /** The most links that a flooded message crosses, and the setting that limits them. Omitted for routed messages. */
  readonly hopLimit?: { readonly hops: number; readonly setting: string };
  /** The hop limit of its messages with destinations. */
  readonly addressedHops?: number;
  /** The kind of a flood's `forward`, and the longest wait before forwarding (µs): the counter's back-off, or else the jitter. */
  readonly gossip?: { readonly strategy: string; readonly delay: number | "auto" };
  /** The nodes that forward, and the setting that selects them. Default: all but leaves. */
  readonly relays?: {
    includes(node: string): boolean;
    /** Whether a node has the role of a router, where ordinary nodes forward too. */
    isDedicated?(node: string): boolean;
    readonly setting: string;
  };
  /** Nodes deliver nothing before a handshake with a neighbour, in frames longer than an advertisement. */
  readonly needsHandshake?: boolean;
  /** Whether nodes keep their radio awake for the replies of that handshake. */
  readonly awaitsReplies?: boolean;
  /** The anchors that alignment transmits, and a much smaller number that would do, if there is one. */
  readonly sentAnchors?: { readonly count: number; readonly advised?: number; readonly isToGateway: boolean };
  /** The frames of a typical flooded update, if they are several, and its frames without a V-Frame. */
  readonly floodFrames?: { readonly frames: number; readonly unframed: number };
  readonly alignmentMemory?: AlignmentMemory;
  /** The fixed load per sample, the longest packet, and whether the real transport has a congestion window. */
  readonly stream?:
    | { readonly sampleBytes: number; readonly packetBytes: number; readonly hasWindow: boolean }
    | undefined;
  /** Whether a user's rule decides what is forwarded. */
  readonly hasForwardingRule?: boolean;
  /** Set for Bluetooth mesh. */
  readonly zephyrMesh?: { readonly hasFriends: boolean };
  /** Whether its network server is that of The Things Network. */
  readonly usesThingsStack?: boolean;
}
