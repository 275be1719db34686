/** The result of the protocols that have ended, while others still run. It has figures, but no warnings, assumptions or verdict. */

import { US_PER_S } from "../../../models/base/units.ts";
import { titlesField } from "../../scenario/protocol-titles.ts";
import { unitsOf } from "../../scenario/sensor-units.ts";
import { showField } from "../expect/parse-expectation.ts";
import type { ProtocolResult, RunResult } from "../result/result.ts";
import { describeFilter, describeHardware, findSharedSettings } from "../result/stated-settings.ts";
import type { BuiltScenario } from "../setup/build.ts";
import { VERSION } from "../version.ts";

/** The fields of a run's result that describe its site. */
export function describeSite({ scenario, lastFork, world }: BuiltScenario) {
  const { title, seed, radio } = (lastFork ?? scenario).settings;
  return {
    scenario: title,
    seed,
    version: VERSION,
    durationS: world.durationUs / US_PER_S,
    ...(world.warmupUs !== undefined && { warmupS: world.warmupUs / US_PER_S }),
    nodes: world.nodes.filter(({ isGateway }) => !isGateway).length,
    radio: radio.kind,
    ...findSharedSettings(scenario.settings),
    hardware: describeHardware(scenario.settings, world.nodes),
    ...(world.nodes.some(({ sensor }) => sensor?.texts && !sensor.texts.lessons) && { hasTexts: true as const }),
    ...unitsOf(scenario),
  };
}

/** A protocol's result with the description of its filter. */
export function withFilter(built: BuiltScenario, name: string, result: ProtocolResult): ProtocolResult {
  const { encoder, equalDeadband } = built.protocols.find((protocol) => protocol.name === name)!;
  const filter = describeFilter(
    built.lastFork ?? built.scenario,
    name,
    encoder?.encoder,
    built.lastFork ? undefined : equalDeadband,
  );
  return { ...result, ...(filter && { filter }) };
}

/** The provisional result of one protocol. */
export function provisionalResult(built: BuiltScenario, name: string, result: ProtocolResult): RunResult {
  const scenario = built.lastFork ?? built.scenario;
  return {
    ...describeSite(built),
    protocols: { [name]: withFilter(built, name, result) },
    ...showField(scenario.settings),
    ...titlesField(scenario),
    diagnostics: [],
    assumptions: [],
  };
}

/** Adds the protocols of a later provisional result to those of an earlier one. */
export function joinProvisional(earlier: RunResult | undefined, later: RunResult): RunResult {
  return { ...later, protocols: { ...earlier?.protocols, ...later.protocols } };
}
