/**
 * The discrete-event scheduler, with simulation time in integer microseconds.
 *
 * At set-up, a model registers a handler for each kind of event. It then schedules events: a time, a node, a kind and two integers.
 * `runUntil` takes the earliest from the queue, sets `nowUs` to its time and calls its handler, which may schedule more.
 *
 * Events fire in the order (time, node, scheduling order), so one node's events never reorder another's, and adding a node or observer
 * reorders nothing.
 */
import { EventQueue } from "./event-queue.ts";
import { type EventHandle, type EventHandler, KIND_LIMIT } from "./event-records.ts";

/** Never a valid handle. */
export const NO_EVENT: EventHandle = -1;

const INITIAL_CAPACITY = 1024;

export class Kernel {
  /** Current simulation time. */
  nowUs = 0.5; // fractional, so that V8 stores the field as a double from the start
  /** Calendar time that passed only for batteries and faults, in a followed life. */
  skippedUs = 0;
  /** Number of events fired, including those replaced by {@link pass}. */
  fired = 0;
  /** Called before the event that brings `fired` to `watchAt`; returns the next such count, or throws to end the run. */
  watchdog: ((node: number, kind: number) => number) | undefined = undefined;
  watchAt = Number.POSITIVE_INFINITY;
  /** The registered name of each event kind. */
  readonly kindNames: string[] = [];
  /** Whether models may take their exact shortcuts. Tests switch them off, to compare the results. */
  readonly takesShortcuts: boolean;
  /** The time before which handlers may advance the clock: the end of the current {@link runUntil} call. */
  private untilUs = -0.5;
  protected readonly queue: EventQueue;
  protected readonly handlers: EventHandler[] = [];

  /**
   * @param tieKey if given, simultaneous events of different nodes fire in a shuffled order instead of by node
   */
  constructor(tieKey?: number, takesShortcuts = true) {
    this.nowUs = 0;
    this.takesShortcuts = takesShortcuts;
    this.queue = new EventQueue(INITIAL_CAPACITY, tieKey);
  }

  /**
   * Registers an event kind and returns its number.
   * @param name shown in profiles, such as `transmission ends`
   * @throws RangeError beyond 65,535 kinds
   */
  register(name: string, handler: EventHandler): number {
    if (this.handlers.length === KIND_LIMIT) throw new RangeError(`more than ${KIND_LIMIT} kinds of event`);
    this.kindNames.push(name);
    return this.handlers.push(handler) - 1;
  }

  /** Registers a kind of event whose argument is its node's generation counter. Advancing `serials[node]` makes pending ones stale. */
  registerTimer(name: string, serials: Int32Array, handler: (node: number) => void): number {
    return this.register(name, (node, serial) => {
      if (serial === serials[node]) handler(node);
    });
  }

  /** Names the event that is scheduled next, for traces; does nothing in other runs. */
  nameNextEvent(_name: string | undefined): void {}

  /** Number of pending events. */
  get pending(): number {
    return this.queue.size;
  }

  /**
   * Schedules an event at an absolute time.
   * @throws RangeError if the time is in the past or not an integer, which is a bug in the model
   */
  schedule(timeUs: number, node: number, kind: number, a = 0, b = 0): EventHandle {
    this.checkTime(timeUs, node);
    const { queue } = this;
    queue.dueUs = timeUs;
    return queue.handleOf(queue.push(node, kind, a, b));
  }

  /**
   * Schedules a non-cancellable event after a delay. Unlike {@link schedule}, it never allocates, even if not inlined: delays are small
   * integers, whereas times and handles are boxed.
   * @throws RangeError as {@link schedule} does
   */
  after(delayUs: number, node: number, kind: number, a = 0, b = 0): void {
    if (delayUs >>> 0 !== delayUs) this.checkTime(this.nowUs + delayUs, node);
    const { queue } = this;
    queue.dueUs = this.nowUs + delayUs;
    queue.push(node, kind, a, b);
  }

  /**
   * Like {@link after}, but stores the handle in `handles[at]` for {@link cancelIn}. A returned handle would be a boxed double.
   * @throws RangeError as {@link schedule} does
   */
  afterInto(handles: Float64Array, at: number, delayUs: number, node: number, kind: number, a = 0, b = 0): void {
    if (delayUs >>> 0 !== delayUs) this.checkTime(this.nowUs + delayUs, node);
    const { queue } = this;
    queue.dueUs = this.nowUs + delayUs;
    handles[at] = queue.handleOf(queue.push(node, kind, a, b));
  }

  /** Cancels the event in `handles[at]`, if pending, and clears the handle. */
  cancelIn(handles: Float64Array, at: number): void {
    if (handles[at] === NO_EVENT) return;
    this.queue.cancel(handles[at]);
    handles[at] = NO_EVENT;
  }

  /** Cancels an event; returns whether it was still pending. {@link NO_EVENT} is allowed. */
  cancel(handle: EventHandle): boolean {
    return handle !== NO_EVENT && this.queue.cancel(handle);
  }

  /** The time of a pending event. */
  timeOfUs(handle: EventHandle): number {
    return this.queue.timeOf(this.queue.slotOf(handle));
  }

  /** The time of the next event, or `Infinity`. */
  nextTimeUs(): number {
    const slot = this.queue.peek();
    return slot < 0 ? Number.POSITIVE_INFINITY : this.queue.timeOf(slot);
  }

  /** Whether the next event is one of this node at the present instant. */
  hasEventNow(node: number): boolean {
    const { queue } = this;
    const slot = queue.peek();
    return slot >= 0 && queue.nodeOf(slot) === node && queue.timeOf(slot) === this.nowUs;
  }

  /**
   * Whether no other event is due and the run continues for `durationUs`. If so, the current handler may process its consequences inline,
   * using {@link pass} instead of events. It is false without {@link takesShortcuts}.
   */
  isQuietFor(durationUs: number): boolean {
    const endUs = this.nowUs + durationUs;
    return endUs < this.untilUs && endUs < this.nextTimeUs();
  }

  /** Advances time within an idle period, counting as one event. */
  pass(delayUs: number): void {
    this.nowUs += delayUs;
    this.fired++;
  }

  /** Advances time if the period is idle, and returns whether it did. Call it only at the end of a handler. */
  skip(delayUs: number): boolean {
    if (!this.isQuietFor(delayUs)) return false;
    this.pass(delayUs);
    return true;
  }

  /** Fires the next event. Returns false if there is none. */
  step(): boolean {
    const slot = this.queue.peek();
    if (slot < 0) return false;
    this.fire(slot);
    return true;
  }

  /** Fires all events strictly before `endUs`, then sets the time to `endUs`. */
  runUntil(endUs: number): void {
    this.untilUs = this.takesShortcuts ? endUs : -1;
    this.fireBefore(endUs);
    this.untilUs = -1;
    if (endUs > this.nowUs && endUs !== Number.POSITIVE_INFINITY) this.nowUs = endUs;
  }

  /** Separate, since V8 compiles a long first loop before the code after it has run, and then deoptimises there in every call. */
  private fireBefore(endUs: number): void {
    const { queue } = this;
    for (let slot = queue.peek(); slot >= 0 && queue.timeOf(slot) < endUs; slot = queue.peek()) this.fire(slot);
  }

  private checkTime(timeUs: number, node: number): void {
    if (timeUs >= this.nowUs && timeUs < Number.POSITIVE_INFINITY && timeUs === Math.floor(timeUs)) return;
    throw new RangeError(`event at ${timeUs} µs for node ${node}: the present is ${this.nowUs} µs and times are whole`);
  }

  /** Fires the next event, which is in this slot. */
  protected fire(slot: number): void {
    const { queue } = this;
    this.nowUs = queue.timeOf(slot);
    if (++this.fired >= this.watchAt) this.watchAt = this.watchdog!(queue.nodeOf(slot), queue.kindOf(slot));
    queue.pop(slot);
    queue.dispatch(slot, this.handlers);
  }
}
