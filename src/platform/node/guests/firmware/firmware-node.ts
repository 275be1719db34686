/** One node's firmware: runs `setup()` and `loop()`, interrupts them with the handlers, and turns traps into crashes. */
import { US_PER_MS, US_PER_S } from "../../../../../models/base/units.ts";
import type { GuestHost } from "../../../../../sim/guest/guest-host.ts";
import type { Address, SampleBlock, SendOutcome } from "../../../../../sim/host.ts";
import { NEVER, type Phy, type PhyFrame } from "../../../../../sim/phy.ts";
import { CodecArgumentError } from "../../../../../sim/protocol/custom/workload-codec.ts";
import { type Core, copyState, FirmwareFault, type FirmwareState, fail, type Region, stateAtBoot } from "./core.ts";

/** Own choice: radio drivers buffer a few frames. */
const INBOX_FRAMES = 8;
/** Own choice: a transceiver's double buffer. */
const PHY_FRAMES = 2;
/** Fields of the MAC header (IEEE Std 802.15.4-2006, 7.2.1). */
const ACK = { bytes: 3, typeBits: 7, type: 2, requestBit: 0x20, sequenceAt: 2 } as const;
/** The events of `resonance-radio.h`, and the call of `on_timer` or `on_sent`. */
const ON = { rxStart: 1, rxEnd: 2, txEnd: 4, sensed: 8, sample: 16, serial: 32, handler: 64 } as const;
const HEADER_EVENTS = ON.handler - 1;
const ALWAYS = 0;
/** The firmware's own timers are 1 to 256. */
const TIMER = { loop: 0, console: 257, off: 258, boot: 259 } as const;
/** Thrown through the firmware's calls. */
const POWER_DOWN = new Error("power_down()");
const CAST_REMEDY =
  "If the function pointer was cast to another type, build with CASTS = yes in the Makefile, or run wasm-opt -g --fpcast-emu on the file";
const OUTCOMES: readonly SendOutcome[] = ["acknowledged", "sent", "lost", "dropped"];
/** A state of Binaryen's Asyncify. */
const REWINDING = 2;
const WASM_FRAME = /^ +at (?:\S+\.wasm\.)?([^(\n]+).*\(wasm:/gm;

/** A function that firmware imports. Integers arrive signed. */
export type BoardCall = (node: FirmwareNode, a: number, b: number, c: number, d: number) => unknown;

export class FirmwareNode {
  readonly core: Core;
  readonly host: GuestHost;
  readonly state: FirmwareState;
  readonly region: Region;
  /** Present whenever the firmware imports a function that uses it. */
  readonly phy: Phy;
  private readonly isRestored: boolean;
  /** The export that is running. */
  private entry: string | undefined = undefined;
  /** Tokens and outcomes reported from within `radio_send()`, whose caller must return first. */
  private readonly outcomes: number[] = [];
  private instantUs = -1;
  private fuel = 0;
  /** The radio may still report to it at the instant of a crash. */
  private hasCrashed = false;

  constructor(core: Core, host: GuestHost, state?: FirmwareState) {
    [this.core, this.host, this.isRestored] = [core, host, state !== undefined];
    this.phy = host.phy!;
    ({ state: this.state, region: this.region } = core.admit(host.address, state));
  }

  /** With restored memory, this is a reset that retains RAM. */
  start(): void {
    Object.assign(this.state, { owedUs: 0, isCharging: false });
    this.boot();
  }

  onTimer(timer: number): void {
    if (timer === TIMER.loop) this.react("", ALWAYS);
    else if (timer === TIMER.console) this.typeLine();
    else if (timer === TIMER.off) this.switchOff();
    else if (timer === TIMER.boot) this.reboot();
    else this.react("on_timer", ON.handler, timer - 1);
  }

  onFrame(frame: Uint8Array, from: Address): void {
    if (this.state.offUs !== null) return;
    if (this.state.inbox.length < INBOX_FRAMES) this.state.inbox.push({ frame: new Uint8Array(frame), from });
    else this.host.note("inbox-full");
    this.react("on_frame", ON.rxEnd);
  }

  onRxStart(): void {
    this.react("", ON.rxStart);
  }

  onRxEnd(frame: PhyFrame | undefined): void {
    const { frames, blocked, wakeOn } = this.state;
    if (frame === undefined || this.isForeignAck(frame.bytes)) {
      if (blocked !== null || wakeOn & ON.rxStart) this.react("", ON.rxEnd);
      return;
    }
    const { bytes, syncUs, rssiDbm, snrDb } = frame;
    if (frames.length < PHY_FRAMES) frames.push({ bytes, syncUs, rssiDbm, snrDb });
    else this.host.note("inbox-full");
    this.react("on_frame", ON.rxEnd);
  }

  onTxEnd(): void {
    this.react("", ON.txEnd);
  }

  onSensed(): void {
    this.react("", ON.sensed);
  }

  onSample({ firstOrdinal, values }: SampleBlock, index: number, takenAtUs: number): void {
    const ordinal = firstOrdinal + index;
    this.core.lastOrdinals[this.host.address] = ordinal;
    if (this.state.offUs !== null) return;
    this.state.sample = { timeMs: Math.floor(takenAtUs / US_PER_MS), value: values[index], ordinal };
    this.react("on_sample", ON.sample);
  }

  onWorkDone(): void {
    this.state.isCharging = false;
    this.charge(0);
  }

  onSendOutcome(token: number, outcome: SendOutcome): void {
    if (this.core.wasm.on_sent === undefined) return;
    if (this.entry === undefined) this.react("on_sent", ON.handler, token - 1, OUTCOMES.indexOf(outcome));
    else this.outcomes.push(token - 1, OUTCOMES.indexOf(outcome));
  }

  snapshot(): FirmwareState {
    this.core.save();
    return copyState(this.state);
  }

  /** Only while the firmware runs. */
  micros(): number {
    return this.instantUs - this.state.bootUs;
  }

  idle(untilUs: number, events: number): void {
    this.state.idle = { untilUs: untilUs === NEVER ? -1 : untilUs, events };
  }

  wait(untilUs: number, events: number, at: number, length: number): void {
    this.block("wait", Math.max(0, untilUs - this.micros()), events & HEADER_EVENTS, at, length);
  }

  /** Asyncify unwinds the calls into a buffer of the firmware's, and calls this again once it has rewound them. */
  block(call: "delay" | "wait", delayUs: number, events: number, at: number, length: number): void {
    const { core, state, entry, host } = this;
    if (core.wasm.asyncify_get_state() === REWINDING) return void core.wasm.asyncify_stop_rewind();
    if (entry !== "setup" && entry !== "loop") fail(`${call}() outside setup() and loop()`);
    const range = core.words(at, Math.max(8, length));
    range.setInt32(at, at + 8, true);
    range.setInt32(at + 4, at + length, true);
    state.blocked = { entry, call, at, sinceUs: this.instantUs };
    state.wakeOn = events;
    if (delayUs === NEVER) host.cancelTimer(TIMER.loop);
    else host.setTimer(TIMER.loop, delayUs, call);
    core.wasm.asyncify_start_unwind(at);
  }

  /** Leaves the firmware. The rest happens in an event of its own, since the radio may be in the middle of a callback. */
  powerDown(forUs: number): never {
    this.state.offUs = forUs === NEVER ? -1 : forUs;
    this.host.setTimer(TIMER.off, 0, "power down");
    throw POWER_DOWN;
  }

  /** Sends a frame, and notes whether it asks for an IEEE 802.15.4 ACK. */
  transmit(frame: Uint8Array, atUs: number): boolean {
    const isSent = this.phy.transmit(frame, atUs);
    if (isSent && frame.length > ACK.bytes && frame[0] & ACK.requestBit) this.state.awaitedAck = frame[ACK.sequenceAt];
    return isSent;
  }

  /** An immediate ACK has no address, so the filter passes all, and they would cause most of a stack's wake-ups. */
  private isForeignAck(bytes: Uint8Array): boolean {
    const { state } = this;
    if (!state.isFiltering || bytes.length !== ACK.bytes || (bytes[0] & ACK.typeBits) !== ACK.type) return false;
    if (state.awaitedAck === null) return true;
    if (state.awaitedAck === bytes[ACK.sequenceAt]) state.awaitedAck = null;
    return false;
  }

  private switchOff(): void {
    const { host, state } = this;
    host.resetPeripherals();
    if (host.phy === undefined) host.restRadio(true);
    if (state.offUs! >= 0) host.setTimer(TIMER.boot, state.offUs!, "power up");
  }

  private reboot(): void {
    this.host.resetPeripherals();
    if (this.host.phy === undefined) this.host.restRadio(false);
    this.boot();
  }

  private boot(): void {
    const { core, state, host } = this;
    const wasOff = state.offUs !== null;
    core.reset(this, !wasOff);
    if (wasOff) state.sample = null;
    Object.assign(state, stateAtBoot(), { bootUs: host.clockUs() });
    this.outcomes.length = 0;
    this.scheduleLine();
    this.react(this.isRestored && !wasOff ? "" : "_initialize", ALWAYS, 0, 0, "setup");
  }

  /** Starts the timer for the node's next console line. One that fell due while the node was down follows at once. */
  private scheduleLine(): void {
    const { host } = this;
    const lines = this.core.settings.console;
    const cursors = host.guests.consoleCursors;
    let next = cursors[host.address] ?? 0;
    while (next < lines.length && !lines[next].isFor(host)) next++;
    if (lines.length > 0) cursors[host.address] = next;
    if (next === lines.length) return;
    // Timers run on the local clock, and round up.
    const delayUs = (lines[next].atUs - host.deps.kernel.nowUs - 0.5) * host.deps.clocks.rate(host.address);
    host.setTimer(TIMER.console, Math.max(0, delayUs), "console");
  }

  private typeLine(): void {
    const { host, state } = this;
    if (state.offUs !== null) return;
    const { bytes } = this.core.settings.console[host.guests.consoleCursors[host.address]++];
    state.serial = new Uint8Array(Buffer.concat([state.serial, bytes]));
    this.scheduleLine();
    this.react("", ON.serial);
  }

  /** Calls the event's handler, and then continues the main program if that waits for the event. */
  private react(handler: string, event: number, a = 0, b = 0, main = "loop"): void {
    const { core, host, outcomes, state } = this;
    const wakes = event === ALWAYS || (state.wakeOn & event) !== 0;
    const hasHandler = handler !== "" && core.wasm[handler] !== undefined;
    if (!(wakes || hasHandler) || state.offUs !== null || this.hasCrashed) return;
    core.switchTo(this);
    // The budget is per instant, so that it also ends loops of timers or frames that never let time pass.
    const nowUs = host.clockUs();
    const fuel = nowUs === this.instantUs ? this.fuel : core.settings.budget;
    core.fuel.value = fuel;
    this.instantUs = nowUs;
    try {
      if (hasHandler) this.call(handler, a, b);
      if (wakes) this.runMain(state.blocked?.entry ?? main);
      while (outcomes.length > 0) {
        this.call("on_sent", outcomes.shift(), outcomes.shift());
        if (outcomes.length === 0 && state.blocked === null) this.runMain("loop");
      }
    } catch (error) {
      this.hasCrashed = error !== POWER_DOWN;
      if (this.hasCrashed) host.crash(this.describeCrash(error as Error));
    }
    this.fuel = core.fuel.value;
    this.entry = undefined;
    const rateHz = core.settings.instructionRateHz;
    if (rateHz !== undefined) this.charge(((fuel - this.fuel) * US_PER_S) / rateHz);
  }

  /** Keeps the processor busy for that much longer, without delaying the firmware. One job at a time bounds the processor's queue. */
  private charge(durationUs: number): void {
    const { state, host } = this;
    state.owedUs += durationUs;
    if (state.isCharging || state.owedUs < 1) return;
    const wholeUs = Math.floor(state.owedUs);
    state.owedUs -= wholeUs;
    state.isCharging = true;
    // Jobs round up to whole µs.
    const operations = ((wholeUs - 0.5) * host.deps.processors.get(host.address).operationsPerS) / US_PER_S;
    host.work({ operations, bytes: 0 }, 0);
  }

  private call(entry: string, a?: number, b?: number): void {
    this.entry = entry;
    this.core.wasm[entry]?.(a, b);
  }

  private runMain(entry: string): void {
    const { core, state } = this;
    if (state.blocked !== null) {
      const { call, at, sinceUs } = state.blocked;
      if (call === "wait" && core.settings.instructionRateHz !== undefined) state.owedUs += this.instantUs - sinceUs;
      core.wasm.asyncify_start_rewind(at);
    }
    state.blocked = null;
    this.call(entry);
    if (state.blocked !== null) return void core.wasm.asyncify_stop_unwind();
    const { idle } = state;
    let sleepUs = state.sleepUs ?? (entry === "setup" ? 0 : core.settings.pollUs);
    if (idle !== null) sleepUs = idle.untilUs < 0 ? -1 : Math.max(0, idle.untilUs - this.micros());
    if (sleepUs < 0) this.host.cancelTimer(TIMER.loop);
    else if (core.wasm.loop !== undefined) this.host.setTimer(TIMER.loop, sleepUs, "loop");
    state.wakeOn = idle === null ? ~ON.rxStart : idle.events | ON.handler;
    state.sleepUs = null;
    state.idle = null;
  }

  /** Rethrows an error that is not the firmware's. */
  private describeCrash(error: Error): string {
    const { fuel, settings } = this.core;
    const isRecursion = error instanceof RangeError && /wasm:/.test(error.stack!);
    const isMisuse = error instanceof FirmwareFault || error instanceof CodecArgumentError;
    if (!(isMisuse || error.name === "RuntimeError" || isRecursion)) throw error;
    const names = new Set(Array.from(error.stack!.matchAll(WASM_FRAME), ([, name]) => `${name.trim()}()`));
    const place = `in ${[...names].slice(0, 3).join(" < ") || `${this.entry}()`} of ${settings.file}`;
    if (fuel.value < 0)
      return `budget of ${settings.budget} instructions exhausted before time passed (a busy-wait must call wait()), ${place}`;
    // Once delay() or wait() has been called, only the unwinding can trap.
    const { blocked } = this.state;
    if (blocked !== null && this.entry === blocked.entry)
      return `${blocked.call}() needs a larger ${blocked.call === "wait" ? "buffer" : "DELAY_BYTES"} in ${settings.file}`;
    if (error.message.includes("signature mismatch")) return `${error.message} ${place}. ${CAST_REMEDY}`;
    return `${error.message} ${place}`;
  }
}
