/** Checks, before simulating, which protocols a radio can carry for a log. */

import { duration } from "../../../../../models/base/number-format.ts";
import { sumBy } from "../../../../../models/base/sums.ts";
import type { Request } from "../../../../platform/node/command.ts";
import { requireOpened, ScenarioError } from "../../../../platform/node/load-scenario.ts";
import { openScenarioText, setupProblem } from "../../../../platform/node/scenario-file.ts";
import { SetupError } from "../../../../run/base/setup-error.ts";
import { messageAirtime } from "../../../../run/checks/message-fit.ts";
import type { BuiltProtocol } from "../../../../run/plan/built-protocol.ts";
import type { BuiltWorld } from "../../../../run/plan/built-world.ts";
import { buildProtocol } from "../../../../run/setup/protocol.ts";
import { buildWorld } from "../../../../run/setup/world.ts";
import type { FreeSettings } from "../../../../scenario/description.ts";
import { refusingOutOfRange } from "../../../../scenario/resolved.ts";
import type { RadioOption } from "../radio-options.ts";
import type { Readings } from "../readings.ts";
import { type AdviceSpace, appliesTo, thresholdParameter } from "../search-space.ts";

type FeasibilityQuestion = AdviceSpace & { readonly world: FreeSettings; readonly readings: Readings };

/** A protocol and the link technology it runs over. */
interface ProtocolFit {
  readonly name: string;
  readonly technology: RadioOption;
  /** Why the radio cannot carry its messages, if it cannot. */
  readonly error?: SetupError;
  /** Readings must be batched: sent singly, they exceed the airtime limit. */
  readonly mustBatch?: true;
}

/**
 * Restricts a question to the protocols that one of `technologies` can carry.
 * @throws {ScenarioError} if there is none: messages are too long or too frequent
 */
export function keepFeasible<Q extends FeasibilityQuestion>(
  technologies: readonly RadioOption[],
  question: Q,
  request: Request,
): Q {
  const settings = JSON.stringify({ ...question.world, protocols: question.protocols });
  const opened = requireOpened(openScenarioText(settings, request));
  const scenario = refusingOutOfRange(opened.scenario);
  const built = buildWorld(scenario, opened.text);
  const fits = Object.keys(question.protocols).flatMap((name): readonly ProtocolFit[] => {
    try {
      const protocol = buildProtocol(built, name, scenario.settings);
      const technology = technologies.find((option) => option.carries(protocol.protocol));
      return technology === undefined ? [] : [{ name, technology, ...checkLoad(protocol, question, built) }];
    } catch (error) {
      if (!(error instanceof SetupError)) throw error;
      return [{ name, technology: technologies[0], error }];
    }
  });
  const feasible = fits.filter(({ error }) => error === undefined);
  // The last has the fewest layers below it, so its error is due to the radio itself.
  const lastFit = fits.at(-1);
  if (feasible.length === 0 && lastFit !== undefined)
    throw new ScenarioError([setupProblem(request, scenario, lastFit.error)]);
  const batchPaths = new Set(feasible.flatMap(({ name, mustBatch }) => (mustBatch ? [batchPath(name)] : [])));
  const isApplicable = (path: string) =>
    !path.startsWith("protocols.") || feasible.some(({ name }) => appliesTo(path, name));
  return {
    ...question,
    protocols: Object.fromEntries(feasible.map(({ name }) => [name, question.protocols[name]])),
    choices: question.choices
      .filter(({ path }) => isApplicable(path))
      .map((choice) =>
        batchPaths.has(choice.path)
          ? { ...choice, values: choice.values.slice(1), labels: choice.labels!.slice(1) }
          : choice,
      ),
    ...(technologies.length > 1 && {
      over: Object.fromEntries(feasible.map(({ name, technology }) => [name, technology.name])),
    }),
  };
}

function batchPath(protocol: string): string {
  return `protocols.${protocol}.batch`;
}

/** Checks frame size and airtime at the protocol's lowest message rate. */
function checkLoad(protocol: BuiltProtocol, question: FeasibilityQuestion, built: BuiltWorld): Partial<ProtocolFit> {
  const { name } = protocol;
  const airtime = messageAirtime(protocol, built);
  if (airtime === undefined) return {};
  const { frames, airtimeUs, share } = airtime;
  const misfit = (found: string, expected: string) => ({ error: new SetupError(["protocols", name], found, expected) });
  if (frames > 1) return misfit(`messages that take ${frames} frames`, "messages that fit one");
  const gapUs = messageGapUs(question, name);
  if (airtimeUs <= share * gapUs) return {};
  if (question.choices.some((choice) => choice.path === batchPath(name))) return { mustBatch: true };
  const [every, allowed] = [gapUs, airtimeUs / share].map((us) => duration(Math.max(1, Math.round(us / 1e6))));
  return misfit(`a message every ${every}`, `at most one every ${allowed}, the legal limit`);
}

/** Mean interval between a node's messages at the coarsest threshold. */
function messageGapUs(question: FeasibilityQuestion, protocol: string): number {
  const { series, durationUs } = question.readings;
  const { deltas = [], trials = [] } = thresholdParameter(question, protocol) ?? {};
  const reports = trials.find(({ delta }) => delta === deltas.at(-1))?.reports;
  const readings = sumBy(series, ({ timesUs }) => timesUs.length);
  return (series.length * durationUs) / Math.max(1, reports ?? readings);
}
