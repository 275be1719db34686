/** The network technologies that advice can compare, collected from all radios. Each runs on a commercial board. */
import { radioCatalogue } from "../../../../sim/radio/catalogue.ts";
import type { RadioUseCase } from "../../../../sim/radio/radio-advice.ts";
import type { RadioModel } from "../../../../sim/radio/radio-model.ts";

export type { DeviceSetting } from "../../../../sim/radio/radio-advice.ts";

export interface RadioOption extends RadioUseCase {
  /** The radio's name in scenarios. */
  readonly radio: string;
}

export const RADIO_OPTIONS: readonly RadioOption[] = Object.entries<RadioModel>(radioCatalogue).flatMap(
  ([radio, { advice }]) => (advice.useCases ?? []).map((useCase) => ({ ...useCase, radio })),
);
