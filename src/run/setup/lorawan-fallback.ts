/** Keeps a scenario running if its LoRaWAN devices cannot use the spreading factor of its mesh. */

import { findRadio } from "../../../sim/radio/medium-factory.ts";
import type { Scenario, Settings } from "../../scenario/resolved.ts";
import { SetupError } from "./setup-error.ts";

/**
 * Builds a scenario. If a separate LoRaWAN network fails at a fixed spreading factor (range, payload limit), it uses ADR with a warning.
 * @throws SetupError if that fails too
 */
export function withAdrFallback<Built extends { readonly warnings: readonly string[] }>(
  scenario: Scenario,
  build: (scenario: Scenario) => Built,
): Built {
  const { settings } = scenario;
  const radio = findRadio(settings.radio.kind)?.withAdaptiveRate?.(settings.radio) as Settings["radio"] | undefined;
  if (radio === undefined) return build(scenario);
  try {
    // Allowing nodes out of range must not change a run that ADR already keeps going.
    return { ...build({ ...scenario, settings: { ...settings, outOfRange: "refuse" } }), scenario };
  } catch (error) {
    if (!(error instanceof SetupError)) throw error;
    const built = build({ ...scenario, settings: { ...settings, radio } });
    const warning = `radio.spreadingFactor has no effect on LoRaWAN, which uses ADR instead. At that factor: ${error.found}. This holds for all LoRaWAN protocols, even if only one needs it; a protocol with its own radio.preset, such as DR3, keeps that data rate.`;
    return { ...built, scenario, warnings: [warning, ...built.warnings] };
  }
}
