/** Makes a protocol of a runtime for other people's code: Node.js programs or WebAssembly firmware. */
import { SettingError } from "../../models/base/setting-error.ts";
import type { Host, PlainData, Protocol, ProtocolNode } from "../host.ts";
import { framePayloadBytes } from "../net/fragment-count.ts";
import { VirtualHost } from "../node/virtual-host.ts";
import { DEFAULT_HANDLERS } from "../protocol/custom/define-protocol.ts";
import { createNodeCodec, type Workload } from "../protocol/custom/workload-codec.ts";
import type { EquippedProtocol } from "../protocol-world-spec.ts";
import { createMedium } from "../radio/medium-factory.ts";
import type { World } from "../world.ts";
import type { WorldSpec } from "../world-spec.ts";
import { GuestHost } from "./guest-host.ts";
import type { GuestLimits } from "./guest-record.ts";
import { GuestWorld } from "./guest-world.ts";

export { DEFAULT_HANDLERS as IDLE_NODE };

/** The first fragment's header (4), and IPv6 and UDP with inline ports between relays (14). */
const FRAGMENT_BYTES_MIN = 18;
const refusal = (path: string, found: string, expected: string, hint: string) =>
  new SettingError({ path, found, expected, hint });

/** Creates the nodes of one world. */
export interface GuestRuntime {
  create(host: GuestHost): ProtocolNode;
  /** Without it, a node that keeps its memory across an outage is the same object, started again. */
  restore?(host: GuestHost, state: PlainData): ProtocolNode;
}

export interface GuestTraits
  extends Partial<Omit<Protocol, "create" | "restore" | "storedOf">>,
    Pick<EquippedProtocol, "hasNoSnapshots">,
    GuestLimits {
  /** Default: single readings. */
  readonly workload?: Workload | undefined;
  /** Its nodes use the socket calls of {@link GuestHost}. */
  readonly usesSockets?: true;
}

/** @param begin called once per world; one protocol serves several at a time, such as the control runs of a check */
export function guestProtocol(
  { usesSockets, workload = {}, ...traits }: GuestTraits,
  begin: () => GuestRuntime,
): EquippedProtocol & GuestLimits {
  const runtimes = new WeakMap<GuestWorld, GuestRuntime>();
  const boot = (host: Host, state?: PlainData): ProtocolNode => {
    if (!(host instanceof VirtualHost))
      throw refusal("protocols", "real sockets", "the simulator, where guests run", "use run");
    const guests = (host.deps as World).guests as GuestWorld;
    const runtime = runtimes.get(guests) ?? runtimes.getOrInsert(guests, begin());
    const decoded = () => guests.decoded.get(host.node) ?? guests.decoded.getOrInsert(host.node, new Set());
    const guestHost = new GuestHost(guests, host.node, createNodeCodec(workload, host, decoded));
    // After a crash there is nothing to keep, and a crash while the node is created must not be overwritten.
    const kept = state === undefined ? undefined : guests.nodes[host.node];
    guests.nodes[host.node] = undefined;
    const node = kept ? (runtime.restore?.(guestHost, state!) ?? kept) : runtime.create(guestHost);
    if (guests.nodes[host.node] === null) return { ...DEFAULT_HANDLERS };
    guests.nodes[host.node] = node;
    return node;
  };
  return {
    sampleWork: workload.work ?? { operations: 0, bytes: 0 },
    ...(usesSockets && { usesDatagrams: true, checkWorld: checkSockets }),
    ...traits,
    guestsIn: (world: World) => new GuestWorld(world),
    create: (host) => boot(host),
    restore: boot,
  };
}

function checkSockets({ security, medium }: WorldSpec): void {
  if (security === "tls") throw refusal("security", "tls", "link or none", "TLS is not simulated for programs");
  const frameBytes = framePayloadBytes(createMedium(medium), security);
  if (frameBytes >= FRAGMENT_BYTES_MIN) return;
  const expected = `room for ${FRAGMENT_BYTES_MIN} bytes, the headers of a program's fragments`;
  throw refusal("radio", `frames that carry ${frameBytes} bytes`, expected, "use a faster data rate or another radio");
}
