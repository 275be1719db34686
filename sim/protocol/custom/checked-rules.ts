/** Runs a user's rules on one node: keeps their state, checks their results, and adds the node and the time to their errors. */

import { formatDuration } from "../../../models/base/durations.ts";
import * as is from "../../../models/custom/validation.ts";
import { type Assert, type Host, type NodeHost, type PlainData, recordProblem } from "../../host.ts";
import type { NodeRules, RuleCopy, RuleFrame, RuleName, RuleRound } from "../resonance/rules.ts";
import type { HookName, RulePort } from "./hooked-node.ts";

/** A sample that has just been encoded. */
export interface RuleSample {
  /** The reading of `sensor`, after any smoothing. For a text, several quantities or a window, it is only a code. */
  readonly value: number;
  /** Its cosine distance from the filter's reference, usually the last state sent; 0 while there is none, and 2 if one of `otherSensors` has left its deadband. */
  readonly distance: number;
  /** The setting `threshold`. */
  readonly threshold: number;
  /** Samples since the last one sent, without this one. It includes those that the rate limit held back against the rule. */
  readonly skipped: number;
}

type Readings = "name" | "address" | "isGateway" | "clockUs" | "batteryLeft" | "position" | "neighbours";

/** What a rule can use of its node. */
export interface RuleNode<State = undefined>
  extends Assert,
    RulePort,
    Required<Pick<NodeHost, Readings | "signalStrengthDbm" | "random" | "record">> {
  /** This node's own data, which its rules share and may change. */
  state: State;
}

export interface RuleFunctions<Settings, State> {
  /** A node's state at its first boot and after it has lost its memory: numbers, texts, arrays and plain objects. */
  state?(settings: Settings): State;
  /** Whether to send a sample. It is called once for each. While the filter has no reference, the sample is sent in any case. */
  shouldSend?(sample: RuleSample, node: RuleNode<State>, settings: Settings): boolean;
  /** Whether to hand a new event to the strategy in `forward`, or to the tree. */
  shouldForward?(copy: RuleCopy, node: RuleNode<State>, settings: Settings): boolean;
  /** How far to advance the node's phase at the end of a round, from −0.5 to 0.5 cycles. */
  phaseShift?(round: RuleRound, node: RuleNode<State>, settings: Settings): number;
  /** Takes each event that the node publishes or forwards. Built in: `node.send(frame)`. */
  outgoing?(frame: RuleFrame, node: RuleNode<State>, settings: Settings): void;
  /** Takes each event that the node receives, including duplicates. Built in: `node.accept(frame)`. */
  incoming?(frame: RuleFrame, node: RuleNode<State>, settings: Settings): void;
  /** It is called when the timer expires, and once when the node starts with a new state. */
  onTimer?(nowUs: number, node: RuleNode<State>, settings: Settings): void;
}

/** What all nodes share. */
interface RuleModule<Settings, State> {
  readonly functions: RuleFunctions<Settings, State>;
  readonly settings: Settings;
  /** Stack trace of the definition. */
  readonly definedAt: string;
  /** The clocks' time at the start of the run. */
  readonly epochUs: number;
}

type SavedRules = { readonly state: PlainData; readonly skipped: number };

/** A returned frame would be dropped in silence. */
const NO_FRAME = is.rule(
  "nothing, and call node.send(frame) or node.accept(frame)",
  (value: unknown) => !("origin" in Object(value)),
);

/** Marks the errors that name their rule. `accept` calls `outgoing` from within `incoming`. */
const located = new WeakSet<object>();

export class CheckedRules<Settings, State> implements NodeRules {
  readonly #module: RuleModule<Settings, State>;
  readonly #node: RuleNode<State>;
  #skipped: number;

  /** @param snapshot a {@link snapshot} to restore */
  constructor(module: RuleModule<Settings, State>, host: Host, snapshot: PlainData | undefined, port?: RulePort) {
    const saved = snapshot as SavedRules | undefined;
    this.#module = module;
    this.#node = createRuleNode(host, port);
    this.#skipped = saved?.skipped ?? 0;
    try {
      // Copied, since state() may return the same object for all nodes.
      this.#node.state = copyState(saved ? saved.state : module.functions.state?.(module.settings)) as State;
    } catch (error) {
      throw this.#locate(error, "state");
    }
  }

  shouldSend(value: number, distance: number, threshold: number): boolean {
    return this.#call("shouldSend", { value, distance, threshold, skipped: this.#skipped++ }, is.FLAG) as boolean;
  }

  markSent(): void {
    this.#skipped = 0;
  }

  shouldForward(copy: RuleCopy): boolean {
    return this.#call("shouldForward", copy, is.FLAG) as boolean;
  }

  phaseShift(round: RuleRound): number {
    // With a guard time near the period, even the built-in coupling shifts by more than half a cycle.
    const limit = Math.max(0.5, ...round.leads.map((lead) => round.strength * Math.abs(lead)));
    return this.#call("phaseShift", round, is.between(-limit, limit, " cycles")) as number;
  }

  callHook(name: HookName, input: RuleFrame | number): void {
    this.#call(name, input, NO_FRAME);
  }

  snapshot(): SavedRules {
    try {
      return { state: copyState(this.#node.state), skipped: this.#skipped };
    } catch (error) {
      throw this.#locate(error, "state");
    }
  }

  #call(name: RuleName, input: RuleSample | RuleCopy | RuleRound | RuleFrame | number, expected: is.Rule): unknown {
    const { functions, settings } = this.#module;
    try {
      const result = functions[name]!(input as never, this.#node, settings);
      const problem = expected(result, "the result");
      if (problem !== undefined) throw new Error(problem);
      return result;
    } catch (error) {
      throw this.#locate(error, name);
    }
  }

  /** The definition's stack is appended, so that an error without user code on its own stack still has a file. */
  #locate(cause: unknown, member: string): Error {
    if (cause instanceof Error && located.has(cause)) return cause;
    const { definedAt, epochUs } = this.#module;
    const { name, message, stack } = cause instanceof Error ? cause : new Error(String(cause));
    const time = formatDuration(this.#node.clockUs() - epochUs);
    const error = new Error(`${member} of ${this.#node.name}, at ${time} on its clock: ${message}`, { cause });
    located.add(error);
    return Object.assign(error, { name, stack: `${stack}\n${definedAt}` });
  }
}

/** It omits the calls that would disturb Resonance's frames and timers. Its functions work when destructured. */
function createRuleNode<State>(host: Host, port: RulePort | undefined): RuleNode<State> {
  const portFor = (call: keyof RulePort): RulePort => {
    if (port === undefined) throw new Error(`node.${call}() needs one of the rules outgoing, incoming and onTimer`);
    return port;
  };
  // Sealed, since a snapshot would miss data outside `state`.
  return Object.seal<RuleNode<State>>({
    state: undefined as State,
    send(frame, ...others: unknown[]) {
      // `frames.forEach(send)` passes two more.
      if (others.length === 1)
        throw new Error(
          "node.send() takes one frame or one list. To delay a frame, keep it in node.state and call node.setTimer()",
        );
      portFor("send").send(frame);
    },
    accept: (frame, perSample) => portFor("accept").accept(frame, perSample),
    setTimer: (delayUs) => portFor("setTimer").setTimer(delayUs),
    name: host.name,
    address: host.address ?? 0,
    isGateway: host.isGateway,
    clockUs: () => host.clockUs(),
    random: () => host.random("rules"),
    batteryLeft: () => host.batteryLeft?.(),
    position: () => host.position?.(),
    neighbours: () => [...host.neighbours()], // copied, since the list is shared
    signalStrengthDbm: (from) => host.signalStrengthDbm?.(from),
    always: (name, condition) => host.always?.(name, condition),
    sometimes: (name, condition) => host.sometimes?.(name, condition),
    record(name, value) {
      const problem = recordProblem(name, value);
      if (problem !== undefined) throw new Error(`node.record() ${problem}`);
      host.record?.(name, value);
    },
  });
}

/** @throws Error unless it is plain data: a copy would lose a class's methods, and the check of memory would miss a Map's entries */
function copyState(state: unknown): PlainData {
  JSON.stringify(state, (key, value: unknown) => {
    if (Object(value) !== value || Array.isArray(value) || ArrayBuffer.isView(value)) return value;
    const type: string = Object.getPrototypeOf(value)?.constructor.name ?? "Object";
    if (type === "Object") return value;
    throw new Error(`${key || "it"} is a ${type}; use numbers, texts, arrays and plain objects`);
  });
  return structuredClone(state) as PlainData;
}
