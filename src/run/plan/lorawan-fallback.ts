/** Keeps a scenario running if its LoRaWAN devices cannot use the spreading factor of its mesh. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import { scenarioOfProtocols } from "../../scenario/network-overrides.ts";
import type { Scenario, Settings } from "../../scenario/resolved.ts";
import { SetupError } from "../base/setup-error.ts";

/**
 * Builds a scenario as one part. If a separate LoRaWAN network fails at a fixed spreading factor (range, payload limit), the protocols
 * that fail form a part of their own, which uses ADR with a warning.
 * @throws SetupError if that fails too
 */
export function withAdrFallback<Built extends { readonly diagnostics: readonly Diagnostic[] }>(
  scenario: Scenario,
  build: (scenario: Scenario) => Built,
): Built[] {
  const { settings } = scenario;
  const radio = findRadio(settings.radio.kind)?.withAdaptiveRate?.(settings.radio) as Settings["radio"] | undefined;
  if (radio === undefined) return [build(scenario)];
  const buildWith = (part: Scenario, changes: Partial<Settings>): Built => ({
    ...build({ ...part, settings: { ...part.settings, ...changes } }),
    scenario: part,
  });
  const tryFixed = (part: Scenario): Built | SetupError => {
    try {
      // Allowing nodes out of range must not change a run that ADR already keeps going.
      return buildWith(part, { outOfRange: "refuse" });
    } catch (error) {
      if (error instanceof SetupError) return error;
      throw error;
    }
  };
  const whole = tryFixed(scenario);
  if (!(whole instanceof SetupError)) return [whole];
  const { fixed, failing = [] } = Object.groupBy(Object.keys(settings.protocols), (name) =>
    tryFixed(scenarioOfProtocols(scenario, [name])) instanceof SetupError ? "failing" : "fixed",
  );
  const adaptive = buildWith(fixed === undefined ? scenario : scenarioOfProtocols(scenario, failing), { radio });
  const warning = diagnose(
    "adr-fallback",
    `radio.spreadingFactor has no effect on LoRaWAN, which uses ADR instead. At that factor: ${whole.found}. Choose another factor, or leave it out.`,
    { path: "radio.spreadingFactor" },
  );
  return [
    ...(fixed === undefined ? [] : [buildWith(scenarioOfProtocols(scenario, fixed), {})]),
    { ...adaptive, diagnostics: [warning, ...adaptive.diagnostics] },
  ];
}
