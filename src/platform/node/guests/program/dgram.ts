/** `node:dgram` on the host's datagrams. */
import type { SocketOptions } from "node:dgram";
import type { EventEmitter } from "node:events";
import { UDP_BYTES_MAX } from "../../../../../sim/guest/guest-host.ts";
import type { Address, UdpPorts } from "../../../../../sim/host.ts";
import { canBind, ipOf, isWildcard, parseEndpoint, portOf, reaches, resolveHost } from "./addresses.ts";
import { addRefCalls, codedError, noteOptions, noteUnsimulated, onAbort, refuseCalls, systemError } from "./errors.ts";
import { addressInfo } from "./net.ts";
import { type Callback, current, host, type Members, nextTick, timers } from "./process.ts";

const BROADCAST = /^(?:255|10)\.255\.255\.255$/;
const MULTICAST = /^(?:2(?:2[4-9]|3\d)\.\d|ff[\da-f]{2}:)/i;
/** The groups that every host is in (RFC 1112 §4, RFC 4291 §2.7.1). */
const ALL_HOSTS = ["224.0.0.1", "ff02::1"];
/** A packet has one byte for its group. */
const GROUPS_MAX = 255;

type Part = string | NodeJS.ArrayBufferView;

/** The broadcast or multicast address that a name is, if any. These reach the neighbours. */
function groupOf(name = ""): string | undefined {
  return BROADCAST.test(name) || MULTICAST.test(name) ? name.toLowerCase() : undefined;
}

function bytesOf(part: Part): Uint8Array {
  return ArrayBuffer.isView(part) ? new Uint8Array(part.buffer, part.byteOffset, part.byteLength) : Buffer.from(part);
}

/** Creates the module from a realm's class, and the handler of the host's datagrams. */
export function createDgram(Emitter: typeof EventEmitter) {
  const tables = new WeakMap<object, Map<number, Socket[]>>();
  /** The sockets of each port, latest first. */
  const bound = () => tables.get(current) ?? tables.set(current, new Map()).get(current)!;
  /** The groups of each port in the whole network. Packets number them from 1, in the order of their first use. */
  const groups = new Map<number, string[]>();
  const numberOf = (group: string, port: number) => {
    const known = groups.get(port) ?? groups.set(port, []).get(port)!;
    if (known.includes(group)) return known.indexOf(group) + 1;
    if (known.length === GROUPS_MAX) throw new Error(`A port with more than ${GROUPS_MAX} groups is not simulated`);
    return known.push(group);
  };
  const deliver = (bytes: Uint8Array, from: Address, sourcePort: number, port: number, group?: string) => {
    const takers = (bound().get(port) ?? []).filter((socket) => socket.takes(from, sourcePort, group));
    // Unicast goes to one socket: as in Linux, the latest of those that match most closely.
    for (const socket of group ? takers : takers.sort((a, b) => b.closeness - a.closeness).slice(0, 1))
      socket.emit("message", Buffer.from(bytes), { ...addressInfo(sourcePort, from), size: bytes.length });
  };

  class Socket extends Emitter {
    readonly #options: SocketOptions;
    readonly #memberships = new Set<string>();
    #port = 0;
    #local: string | undefined;
    #remote: { port: number; name: string | undefined } | undefined;
    #isClosed = false;
    #mayBroadcast = false;
    #loopsBack = false;

    constructor(type: SocketOptions | SocketOptions["type"], listener?: Callback) {
      super();
      this.#options = typeof type === "object" ? type : { type };
      if (!/^udp[46]$/.test(this.#options.type)) throw codedError("ERR_SOCKET_BAD_TYPE", "The types are udp4 and udp6");
      if (this.#options.type === "udp6") noteUnsimulated("The address family IPv6");
      noteOptions(this.#options, "reusePort ipv6Only recvBufferSize sendBufferSize lookup");
      onAbort(this, this.#options.signal, () => this.#isClosed || this.close());
      if (listener) this.on("message", listener);
    }

    get closeness(): number {
      return 2 * Number(this.#remote !== undefined) + Number(!isWildcard(this.#local));
    }

    /** Whether a datagram to its port is for this socket. */
    takes(from: Address, sourcePort: number, group: string | undefined): boolean {
      const local = this.#local;
      const remote = this.#remote;
      if (remote && (groupOf(remote.name) || resolveHost(remote.name) !== from || remote.port !== sourcePort))
        return false;
      if (this.#options.receiveBlockList?.check(ipOf(from))) return false;
      if (group === undefined) return groupOf(local) === undefined && reaches(from, local);
      const isMember = BROADCAST.test(group) || ALL_HOSTS.includes(group) || this.#memberships.has(group);
      return isMember && (isWildcard(local) || groupOf(local) === group);
    }

    bind(...args: unknown[]): this {
      this.#demandOpen();
      if (this.#port !== 0) throw codedError("ERR_SOCKET_ALREADY_BOUND", "Socket is already bound");
      const options: { address?: string } = Object(args[0]);
      const { port: given, host: local = options.address, done } = parseEndpoint(args);
      const port = portOf(given, bound());
      const others = bound().get(port) ?? [];
      const clashes = (other: Socket) =>
        !(this.#options.reuseAddr && other.#options.reuseAddr) &&
        (isWildcard(local) || isWildcard(other.#local) || local === other.#local);
      const code = groupOf(local) || canBind(local) ? others.some(clashes) && "EADDRINUSE" : "EADDRNOTAVAIL";
      const error = code && systemError("bind", code, { address: local ?? "0.0.0.0", port });
      noteOptions(options, "fd");
      if (done) this.once("listening", done);
      if (!error) [this.#port, this.#local] = [port, local];
      if (!error) bound().set(port, [this, ...others]);
      nextTick(() => (error ? this.emit("error", error) : this.emit("listening")));
      return this;
    }

    connect(...args: unknown[]): void {
      this.#demandOpen();
      this.#demandConnected(false);
      const { port: given, host: name, done } = parseEndpoint(args);
      const port = portOf(given);
      const error = this.#blocked(name);
      if (error) return void nextTick(done ?? (() => this.emit("error", error)), error);
      this.#remote = { port, name };
      if (done) this.once("connect", done);
      nextTick(() => this.emit("connect"));
    }

    disconnect(): void {
      this.#demandConnected(true);
      this.#remote = undefined;
    }

    remoteAddress() {
      this.#demandConnected(true);
      const { port, name } = this.#remote!;
      return { ...addressInfo(port), address: groupOf(name) ?? ipOf(resolveHost(name)) };
    }

    send(message: Part | Part[], ...args: unknown[]): void {
      this.#demandOpen();
      const done = typeof args.at(-1) === "function" ? (args.pop() as Callback) : undefined;
      const [offset, length] = typeof args[1] === "number" ? (args.splice(0, 2) as number[]) : [0, Infinity];
      if (args[0] !== undefined) this.#demandConnected(false);
      const { port, name } = this.#remote ?? { port: portOf(args[0]), name: args[1] as string | undefined };
      const bytes = Buffer.concat([message].flat().map(bytesOf)).subarray(offset, offset + length);
      if (this.#port === 0) this.bind();
      const blocked = this.#blocked(name);
      const code = blocked ? undefined : this.#transmit(bytes, port, name);
      const error = code ? systemError("send", code, { address: name ?? "localhost", port }) : blocked;
      if (done) nextTick(done, error ?? null, bytes.length);
      else if (error) current.log(error.message); // Node drops it silently
    }

    address() {
      this.#demandBound("getsockname");
      return addressInfo(this.#port);
    }

    setBroadcast(isAllowed: boolean): void {
      this.#demandBound("setBroadcast");
      this.#mayBroadcast = isAllowed;
    }

    setMulticastLoopback(loopsBack: boolean): boolean {
      this.#demandBound("setMulticastLoopback");
      this.#loopsBack = loopsBack;
      return loopsBack;
    }

    setMulticastTTL(hops: number): number {
      this.#demandBound("setMulticastTTL");
      if (hops !== 1) noteUnsimulated("A multicast TTL other than 1");
      return hops;
    }

    addMembership(group: string, via?: string): void {
      this.#changeMembership("addMembership", group, via, "EADDRINUSE");
    }

    dropMembership(group: string, via?: string): void {
      this.#changeMembership("dropMembership", group, via, "EADDRNOTAVAIL");
    }

    /** A datagram goes to the network at once. */
    getSendQueueSize(): number {
      return 0;
    }

    getSendQueueCount(): number {
      return 0;
    }

    close(done?: Callback): this {
      this.#demandOpen();
      const others = bound()
        .get(this.#port)
        ?.filter((socket) => socket !== this);
      if (others?.length) bound().set(this.#port, others);
      else bound().delete(this.#port);
      this.#isClosed = true;
      if (done) this.once("close", done);
      nextTick(() => this.emit("close"));
      return this;
    }

    [Symbol.asyncDispose](): Promise<unknown> {
      return new current.realm.global.Promise((resolve) => (this.#isClosed ? resolve(undefined) : this.close(resolve)));
    }

    /** Returns the error code, if any. */
    #transmit(bytes: Uint8Array, port: number, name: string | undefined): string | undefined {
      const group = groupOf(name);
      const own = host().address;
      if (group && BROADCAST.test(group) && !this.#mayBroadcast) return "EACCES";
      const to = group ? "neighbours" : resolveHost(name);
      // The network is given a datagram that is too long as well, and counts it.
      const isSent =
        to === own || host().sendUdp(bytes, to, port, this.#port, group ? numberOf(group, port) : undefined);
      if (bytes.length > UDP_BYTES_MAX) return "EMSGSIZE";
      if (!isSent) return "EHOSTUNREACH";
      if (to === own || (group && this.#loopsBack && MULTICAST.test(group)))
        timers.setImmediate(() => deliver(bytes, own, this.#port, port, group));
      return undefined;
    }

    #blocked(name: string | undefined): Error | undefined {
      const list = this.#options.sendBlockList;
      const address = list && (groupOf(name) ?? ipOf(resolveHost(name)));
      return list?.check(address!) ? codedError("ERR_IP_BLOCKED", `IP(${address}) is blocked`) : undefined;
    }

    #changeMembership(
      call: "addMembership" | "dropMembership",
      given: string,
      via: string | undefined,
      codeIfUnchanged: string,
    ): void {
      this.#demandOpen();
      if (!MULTICAST.test(given)) throw systemError(call, "EINVAL");
      if (!isWildcard(via) && via !== ipOf(host().address)) noteUnsimulated("A membership on another interface");
      const group = groupOf(given)!;
      const joins = call === "addMembership";
      if (this.#memberships.has(group) === joins) throw systemError(call, codeIfUnchanged);
      if (this.#port === 0) this.bind();
      this.#memberships[joins ? "add" : "delete"](group);
    }

    #demandOpen(): void {
      if (this.#isClosed) throw codedError("ERR_SOCKET_DGRAM_NOT_RUNNING", "Not running");
    }

    /** A connected socket takes its port when it first needs one. */
    #demandBound(call: string): void {
      this.#demandOpen();
      if (this.#port === 0 && this.#remote) this.bind();
      if (this.#port === 0) throw systemError(call, "EBADF");
    }

    #demandConnected(isWanted: boolean): void {
      if (isWanted && !this.#remote) throw codedError("ERR_SOCKET_DGRAM_NOT_CONNECTED", "Not connected");
      if (!isWanted && this.#remote) throw codedError("ERR_SOCKET_DGRAM_IS_CONNECTED", "Already connected");
    }
  }
  addRefCalls(Socket);
  refuseCalls(
    Socket,
    "setTTL setMulticastInterface setRecvBufferSize setSendBufferSize getRecvBufferSize getSendBufferSize",
  );
  refuseCalls(Socket, "addSourceSpecificMembership dropSourceSpecificMembership bindSync connectSync");

  const createSocket = (...args: ConstructorParameters<typeof Socket>) => new Socket(...args);
  return {
    module: { Socket, createSocket } as Members,
    receive(bytes: Uint8Array, from: Address, { sourcePort, destinationPort: port, group }: UdpPorts): void {
      if (group === undefined) deliver(bytes, from, sourcePort, port);
      else if (groups.get(port)?.[group - 1]) deliver(bytes, from, sourcePort, port, groups.get(port)![group - 1]);
    },
  };
}
