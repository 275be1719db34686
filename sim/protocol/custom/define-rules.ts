/** `defineRules`: a user's own rules for the filter, forwarding, coupling or frames within Resonance, whose other parts keep running. */

import type { Parameters, Values } from "../../../models/base/parameters.ts";
import { US_PER_MS } from "../../../models/base/units.ts";
import * as is from "../../../models/custom/validation.ts";
import type { Host } from "../../host.ts";
import { type ProtocolContext, ProtocolSettingError } from "../framework/protocol-model.ts";
import type { RuleName, RuleStack, Rules, RulesModel } from "../resonance/rules.ts";
import { CheckedRules, type RuleFunctions } from "./checked-rules.ts";
import { frameChecks } from "./frame-checks.ts";
import { type RulePort, withHookedNodes } from "./hooked-node.ts";

/** At least one rule. An omitted one stays as built in. All nodes share the functions, so state belongs in `node.state`. */
export interface RulesDefinition<G extends Parameters, State = undefined>
  extends is.WithSettings<G>,
    RuleFunctions<Values<G>, State> {}

const EFFECTS: { readonly [name in RuleName]: string } = {
  shouldSend: "which samples are sent",
  shouldForward: "which events may be forwarded",
  phaseShift: "each round's phase shift",
  outgoing: "how events are sent",
  incoming: "how received events are accepted",
  onTimer: "what its timer does",
};
const RULE_NAMES = Object.keys(EFFECTS) as readonly RuleName[];

function synchronous(form: string): is.Rule {
  const isValid = (value: unknown): boolean => typeof value === "function" && value.constructor.name === "Function";
  return is.optional(is.rule(`a function that is not async: ${form}`, isValid));
}

const MEMBERS = {
  state: synchronous("state: (settings) => ({ count: 0 })"),
  shouldSend: synchronous("shouldSend: ({ distance, threshold }, node, settings) => distance > threshold"),
  shouldForward: synchronous("shouldForward: ({ origin, hops, from }, node, settings) => true"),
  phaseShift: synchronous("phaseShift: ({ leads, strength }, node, settings) => strength * (leads[0] ?? 0)"),
  outgoing: synchronous("outgoing: (frame, node, settings) => node.send(frame)"),
  incoming: synchronous("incoming: (frame, node, settings) => node.accept(frame)"),
  onTimer: synchronous("onTimer: (nowUs, node, settings) => node.setTimer(1e6)"),
};

/**
 * Defines rules for Resonance, to be a file's default export.
 * @throws Error if a member is invalid, or there is no rule
 */
export function defineRules<const G extends Parameters = Record<never, never>, State = undefined>(
  definition: RulesDefinition<G, State>,
): is.OwnPart<"rules"> {
  const { part } = is.validateDefinition("rules", definition, { fixed: MEMBERS, shared: {} });
  const names = RULE_NAMES.filter((name) => definition[name] !== undefined);
  if (names.length === 0) throw new Error(`there is no rule; give at least one of ${RULE_NAMES.join(", ")}`);
  const definedAt = new Error().stack ?? "";
  const replaces = Object.fromEntries(names.map((name) => [name, true]));
  const hasHooks = replaces.outgoing || replaces.incoming || replaces.onTimer;
  const build = (settings: Values<G>, stack: RuleStack, context: ProtocolContext): Rules => {
    requireCalled(replaces, stack, context);
    if (stack.usesPlumtree && hasHooks)
      throw new ProtocolSettingError(
        "Plumtree takes an event that a rule holds back for a loss, and repairs its tree with frames that no rule sees.",
        ["forward"],
        "Choose another `forward`, or remove the rules outgoing, incoming and onTimer.",
      );
    const module = { functions: definition, settings, definedAt, epochUs: context.epochMs * US_PER_MS };
    const byHost = new WeakMap<Host, CheckedRules<Values<G>, State>>();
    const byLink = new WeakMap<Host, { readonly host: Host; readonly port: RulePort }>();
    return {
      replaces,
      withHooks(protocol, codec) {
        if (!hasHooks) return protocol;
        return withHookedNodes(protocol, {
          replaces,
          codec,
          checks: frameChecks(context.nodes ?? Infinity),
          deliversLater: stack.isAlignedAtGateway,
          connect: (link, host, port) => byLink.set(link, { host, port }),
          call: (host, name, input) => byHost.get(host)!.callHook(name, input),
        });
      },
      attach(link, saved) {
        const { host = link, port } = byLink.get(link) ?? {};
        const rules = new CheckedRules(module, host, saved, port);
        byHost.set(host, rules);
        return rules;
      },
      phaseShift: (round, host) => byHost.get(host)!.phaseShift(round),
    };
  };
  const notes = (name: string): string[] => [
    `The module ${name} decides ${names.map((name) => EFFECTS[name]).join(", and ")}. Its computation is not charged.`,
  ];
  return Object.assign(part, { replaces, build, notes } satisfies RulesModel);
}

/** @throws ProtocolSettingError if the other settings leave a rule without effect */
function requireCalled(replaces: Rules["replaces"], { forwards, coupling }: RuleStack, context: ProtocolContext): void {
  const refuse = (name: RuleName, cause: string, path: string[], remedy: string): void => {
    if (replaces[name])
      throw new ProtocolSettingError(
        `The rule ${name} is never called ${cause}.`,
        path,
        `${remedy}, or remove the rule.`,
      );
  };
  if (context.hasNoSamples) refuse("shouldSend", "without samples", ["rules"], "Add a sensor");
  if (!forwards) refuse("shouldForward", "with a limit of one hop", ["ttl"], "Raise `ttl`");
  if (coupling === undefined) refuse("phaseShift", "without phase locking", ["phase"], "Write `phase: {}`");
  else if (coupling !== "mean")
    refuse("phaseShift", `with ${coupling} coupling`, ["phase", "coupling"], "Leave out `coupling`");
}
