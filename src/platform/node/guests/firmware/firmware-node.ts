/** One node's firmware: runs `setup()` and `loop()`, interrupts them with the handlers, and turns traps into crashes. */
import { US_PER_MS } from "../../../../../models/base/units.ts";
import type { GuestHost } from "../../../../../sim/guest/guest-host.ts";
import type { Address, SampleBlock, SendOutcome } from "../../../../../sim/host.ts";
import { type Core, FirmwareFault, type FirmwareState, fail } from "./core.ts";

/** Own choice: radio drivers buffer a few frames. */
const INBOX_FRAMES = 8;
const OUTCOMES: readonly SendOutcome[] = ["acknowledged", "sent", "lost", "dropped"];
/** A state of Binaryen's Asyncify. */
const REWINDING = 2;
const WASM_FRAME = /^ +at (?:\S+\.wasm\.)?([^(\n]+).*\(wasm:/gm;

export class FirmwareNode {
  readonly core: Core;
  readonly host: GuestHost;
  readonly state: FirmwareState;
  private readonly isRestored: boolean;
  /** The export that is running. */
  private entry: string | undefined = undefined;
  /** Tokens and outcomes reported from within `radio_send()`, whose caller must return first. */
  private readonly outcomes: number[] = [];
  private instantUs = -1;
  private fuel = 0;

  constructor(core: Core, host: GuestHost, state?: FirmwareState) {
    [this.core, this.host, this.isRestored] = [core, host, state !== undefined];
    this.state = structuredClone(state ?? core.atReset);
  }

  /** With restored memory, this is a reset that retains RAM. */
  start(): void {
    Object.assign(this.state, { globals: [...this.core.atReset.globals], blocked: null, sleepUs: null, inbox: [] });
    this.react(this.isRestored ? "" : "_initialize", 0, 0, "setup");
  }

  onTimer(timer: number): void {
    if (timer > 0) this.react("on_timer", timer - 1);
    else this.react("", 0, 0, this.state.blocked?.entry, true);
  }

  onFrame(frame: Uint8Array, from: Address): void {
    if (this.state.inbox.length < INBOX_FRAMES) this.state.inbox.push({ frame: new Uint8Array(frame), from });
    else this.host.note("inbox-full");
    this.react("on_frame");
  }

  onSample({ firstOrdinal, values }: SampleBlock, index: number, takenAtUs: number): void {
    const ordinal = firstOrdinal + index;
    this.core.lastOrdinals[this.host.address] = ordinal;
    this.state.sample = { timeMs: Math.floor(takenAtUs / US_PER_MS), value: values[index], ordinal };
    this.react("on_sample");
  }

  onSendOutcome(token: number, outcome: SendOutcome): void {
    if (this.core.wasm.on_sent === undefined) return;
    if (this.entry === undefined) this.react("on_sent", token - 1, OUTCOMES.indexOf(outcome));
    else this.outcomes.push(token - 1, OUTCOMES.indexOf(outcome));
  }

  snapshot(): FirmwareState {
    this.core.save();
    return structuredClone(this.state);
  }

  /** Asyncify unwinds the calls into a buffer of the firmware's, and calls this again once it has rewound them. */
  delay(delayUs: number, at: number, length: number): void {
    const { core, state, entry } = this;
    if (core.wasm.asyncify_get_state() === REWINDING) return void core.wasm.asyncify_stop_rewind();
    if (entry !== "setup" && entry !== "loop") fail("delay() outside setup() and loop()");
    const range = core.words(at, Math.max(8, length));
    range.setInt32(at, at + 8, true);
    range.setInt32(at + 4, at + length, true);
    state.blocked = { entry, at };
    this.host.setTimer(0, delayUs, "delay");
    core.wasm.asyncify_start_unwind(at);
  }

  /** Calls a handler, and then `main` unless that is still waiting in `delay()`. */
  private react(handler: string, a = 0, b = 0, main = "loop", isDue = false): void {
    const { core, host, outcomes } = this;
    core.switchTo(this);
    // The budget is per instant, so that it also ends loops of timers or frames that never let time pass.
    const nowUs = host.clockUs();
    core.fuel.value = nowUs === this.instantUs ? this.fuel : core.settings.budget;
    this.instantUs = nowUs;
    try {
      this.call(handler, a, b);
      if (isDue || this.state.blocked === null) this.runMain(main);
      while (outcomes.length > 0) {
        this.call("on_sent", outcomes.shift(), outcomes.shift());
        if (outcomes.length === 0 && this.state.blocked === null) this.runMain("loop");
      }
      this.fuel = core.fuel.value;
    } catch (error) {
      host.crash(this.describeCrash(error as Error));
    }
    this.entry = undefined;
  }

  private call(entry: string, a?: number, b?: number): void {
    this.entry = entry;
    this.core.wasm[entry]?.(a, b);
  }

  private runMain(entry: string): void {
    const { core, state } = this;
    if (state.blocked !== null) core.wasm.asyncify_start_rewind(state.blocked.at);
    state.blocked = null;
    this.call(entry);
    if (state.blocked !== null) return void core.wasm.asyncify_stop_unwind();
    const sleepUs = state.sleepUs ?? (entry === "setup" ? 0 : core.settings.pollUs);
    if (sleepUs < 0) this.host.cancelTimer(0);
    else if (core.wasm.loop !== undefined) this.host.setTimer(0, sleepUs, "loop");
    state.sleepUs = null;
  }

  /** Rethrows an error that is not the firmware's. */
  private describeCrash(error: Error): string {
    const { fuel, settings } = this.core;
    const isRecursion = error instanceof RangeError && /wasm:/.test(error.stack!);
    if (!(error instanceof FirmwareFault || error.name === "RuntimeError" || isRecursion)) throw error;
    const names = new Set(Array.from(error.stack!.matchAll(WASM_FRAME), ([, name]) => `${name.trim()}()`));
    const place = `in ${[...names].slice(0, 3).join(" < ") || `${this.entry}()`} of ${settings.file}`;
    if (fuel.value < 0) return `budget of ${settings.budget} instructions exhausted before time passed, ${place}`;
    // Once delay() has been called, only the unwinding can trap.
    if (this.state.blocked !== null && this.entry === this.state.blocked.entry)
      return `delay() needs a larger DELAY_BYTES in ${settings.file}`;
    return `${error.message} ${place}`;
  }
}
