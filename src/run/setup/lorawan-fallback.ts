/** Keeps a scenario running if its LoRaWAN devices cannot use the spreading factor of its mesh. */

import { isLorawan } from "../../../sim/radio/lora/lorawan.ts";
import type { Scenario } from "../../scenario/resolved.ts";
import type { BuiltScenario } from "./build.ts";
import { SetupError } from "./setup-error.ts";

/**
 * Builds a scenario. If a separate LoRaWAN network fails at a fixed spreading factor (range, payload limit), it uses ADR with a warning.
 * @throws SetupError if that fails too
 */
export function withAdrFallback(scenario: Scenario, build: (scenario: Scenario) => BuiltScenario): BuiltScenario {
  const { settings } = scenario;
  try {
    return build(scenario);
  } catch (error) {
    const { radio } = settings;
    const isFixed = radio.kind === "lora" && !isLorawan(radio.preset) && radio.spreadingFactor !== undefined;
    if (!isFixed || !(error instanceof SetupError)) throw error;
    const adaptiveRadio = { ...radio, isFactorForMeshOnly: true };
    const built = build({ ...scenario, settings: { ...settings, radio: adaptiveRadio } });
    const warning = `radio.spreadingFactor has no effect on LoRaWAN, which uses ADR instead. At spreading factor ${radio.spreadingFactor}: ${error.found}.`;
    return { ...built, scenario, warnings: [warning, ...built.warnings] };
  }
}
