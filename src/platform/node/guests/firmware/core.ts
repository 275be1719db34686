/** The one instance that runs an image on all its nodes. Each has a region of the memory, or else its RAM is copied in before it runs. */
import type { PhyFrame } from "../../../../../sim/phy.ts";
import { NULL_BYTES, PAGE_BYTES } from "./instrument.ts";

/** Functions, globals and the memory, by name. */
export type Exports = Record<string, ((a?: number, b?: number) => number) & { value: number } & Memory>;
type Memory = { readonly buffer: ArrayBuffer; grow(pages: number): number };

/** The part of the instance's memory that a node addresses from 0 on. */
export type Region = Readonly<{ base: number; ram: Uint8Array; view: DataView }>;
type Owner = Readonly<{ state: FirmwareState; region: Region }>;

/** All of a node's state. `ram` and `globals` are stale while the core holds them. */
export type FirmwareState = {
  readonly ram: Uint8Array;
  globals: number[];
  /** The entry point that waits, the call in which it does, the address of its saved calls, and the local time of the call. */
  blocked: Readonly<{ entry: string; call: "delay" | "wait"; at: number; sinceUs: number }> | null;
  /** From `sleep_after_loop()`; negative to wait for an event alone. */
  sleepUs: number | null;
  /** From `idle()`, until that pass of `loop()` ends; a negative time is never. */
  idle: { readonly untilUs: number; readonly events: number } | null;
  /** The events that continue `loop()`, as bits. */
  wakeOn: number;
  /** The local time of the boot. */
  bootUs: number;
  /** From `power_down()` until the next boot: its duration, or negative for ever. */
  offUs: number | null;
  /** Processor time that has not yet been charged, and whether a job for earlier time is running. */
  owedUs: number;
  isCharging: boolean;
  /** Whether `phy_filter()` has set an address, and the sequence number of the ACK that the node awaits. */
  isFiltering: boolean;
  awaitedAck: number | null;
  /** Unread frames of the bare radio, and unread bytes of the console. */
  frames: { readonly [K in keyof PhyFrame]: PhyFrame[K] }[];
  serial: Uint8Array;
  inbox: { readonly frame: Uint8Array; readonly from: number }[];
  sample: { readonly timeMs: number; readonly value: number; readonly ordinal: number } | null;
};

/** The state that every boot resets, even one that retains RAM. */
export const stateAtBoot = (): Omit<
  FirmwareState,
  "ram" | "globals" | "sample" | "bootUs" | "owedUs" | "isCharging"
> => ({
  blocked: null,
  sleepUs: null,
  idle: null,
  wakeOn: 0,
  offUs: null,
  isFiltering: false,
  awaitedAck: null,
  frames: [],
  serial: new Uint8Array(),
  inbox: [],
});

/** Copies a state. Its arrays' elements and its other objects are never modified, and so are shared. */
export function copyState(state: FirmwareState, ram: Uint8Array = state.ram.slice()): FirmwareState {
  return { ...state, ram, globals: [...state.globals], frames: [...state.frames], inbox: [...state.inbox] };
}

/** A line that the scenario types, with its newline. */
export interface ConsoleLine {
  readonly atUs: number;
  readonly bytes: Uint8Array;
  isFor(host: { readonly name: string; readonly isGateway: boolean }): boolean;
}

export interface CoreSettings {
  readonly file: string;
  readonly pollUs: number;
  readonly budget: number;
  readonly env: ReadonlyMap<string, number>;
  /** In time order. */
  readonly console: readonly ConsoleLine[];
  /** Instructions per second; `undefined` if they are free. */
  readonly instructionRateHz: number | undefined;
}

/** A mistake of the firmware, which crashes its node. */
export class FirmwareFault extends Error {}

/** Ends the firmware's call with a crash. */
export function fail(reason: string): never {
  throw new FirmwareFault(reason);
}

/** Own choices: nodes get a region each only if all fit in this, and if their RAM fills enough of it, since huge pages make all resident. */
const REGIONS = { bytesMax: 2 ** 31, ramShareMin: 1 / 8 } as const;

/** The size of a node's RAM. A store that begins in it may reach 7 bytes further. */
export function ramBytesOf(wasm: Exports): number {
  return Math.min(wasm.memory.buffer.byteLength, (wasm["#end"].value >>> 0) + 7);
}

export class Core {
  readonly settings: CoreSettings;
  readonly wasm: Exports;
  readonly fuel: { value: number };
  readonly atReset: FirmwareState;
  /** By address, the latest sample taken in any boot. */
  readonly lastOrdinals: number[] = [];
  /** The node that runs, or ran last. */
  owner: Owner | undefined;
  /** The size of a node's region, or 0 if all share one. */
  private readonly regionBytes: number;
  /** By address. */
  private readonly regions = new Map<number, Region>();
  /** The region that the code addresses. */
  private region: Region;
  private readonly base: { value: number };
  private readonly globals: readonly { value: number }[];

  /** @param nodes how many will run it */
  constructor(wasm: Exports, settings: CoreSettings, nodes: number) {
    [this.settings, this.wasm, this.fuel, this.base] = [settings, wasm, wasm["#fuel"], wasm["#base"]];
    const memoryBytes = wasm.memory.buffer.byteLength;
    const ram = new Uint8Array(wasm.memory.buffer).slice(0, ramBytesOf(wasm));
    const hasRegions = nodes * memoryBytes <= REGIONS.bytesMax && ram.length >= REGIONS.ramShareMin * memoryBytes;
    this.regionBytes = hasRegions ? memoryBytes : 0;
    if (hasRegions) wasm.memory.grow(((nodes - 1) * memoryBytes) / PAGE_BYTES);
    this.globals = Object.keys(wasm).flatMap((name) => (name.startsWith("$") ? wasm[name] : []));
    const globals = this.globals.map(({ value }) => value);
    this.atReset = { ...stateAtBoot(), ram, globals, sample: null, bootUs: 0, owedUs: 0, isCharging: false };
    this.region = this.regionAt(0);
  }

  /** Gives a node its region and a copy of a state, by default that of a cold start. The state of its previous boot ends. */
  admit(address: number, from = this.atReset): Owner {
    const { regions, regionBytes } = this;
    if (regionBytes === 0) return { state: copyState(from), region: this.region };
    const region = regions.getOrInsertComputed(address, () => this.regionAt(regions.size * regionBytes));
    region.ram.set(from.ram);
    return { state: copyState(from, region.ram), region };
  }

  /** Makes the instance a node's. */
  switchTo(node: Owner): void {
    const { owner, globals } = this;
    if (owner === node) return;
    this.save();
    this.owner = node;
    if (this.regionBytes === 0) this.region.ram.set(node.state.ram);
    else {
      this.region = node.region;
      this.base.value = node.region.base;
    }
    // Setting a global is slow, and most are the same on all nodes between events.
    const values = node.state.globals;
    for (let i = 0; i < globals.length; i++)
      if (!Object.is(values[i], owner?.state.globals[i])) globals[i].value = values[i];
  }

  /** Resets a node's globals and, unless it keeps that, its RAM. */
  reset(node: Owner, keepsRam: boolean): void {
    this.save();
    this.owner = undefined;
    node.state.globals = [...this.atReset.globals];
    if (!keepsRam) node.state.ram.set(this.atReset.ram);
  }

  /** Brings the state of the node that ran last up to date. */
  save(): void {
    if (this.owner === undefined) return;
    const { ram, globals } = this.owner.state;
    if (this.regionBytes === 0) ram.set(this.region.ram);
    for (let i = 0; i < globals.length; i++) globals[i] = this.globals[i].value;
  }

  private regionAt(base: number): Region {
    const { buffer } = this.wasm.memory;
    const { length } = this.atReset.ram;
    return { base, ram: new Uint8Array(buffer, base, length), view: new DataView(buffer, base, length) };
  }

  /** Checks a range that the firmware has passed, and returns the view through which to access it. */
  words(at: number, length: number): DataView {
    const isValid = length === 0 || (length > 0 && at >= NULL_BYTES && at + length <= this.region.ram.length);
    return isValid ? this.region.view : fail("an argument that points outside RAM");
  }

  bytes(at: number, length: number): Uint8Array {
    this.words(at, length);
    return this.region.ram.subarray(at, at + length);
  }

  /** Reads a C string. */
  text(at: number): string {
    return Buffer.from(this.bytes(at, this.region.ram.indexOf(0, at) - at)).toString();
  }

  /** Copies as much as fits, and returns the full length. */
  copy(bytes: Uint8Array, at: number, room: number): number {
    this.bytes(at, Math.min(room, bytes.length)).set(bytes.length > room ? bytes.subarray(0, room) : bytes);
    return bytes.length;
  }
}
