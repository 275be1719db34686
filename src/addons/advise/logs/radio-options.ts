/** The network technologies that advice can compare, collected from all radios. Each runs on a commercial board. */
import { radioCatalogue } from "../../../../sim/radio/catalogue.ts";
import type { RadioModel, RadioUseCase } from "../../../../sim/radio/radio-model.ts";

export type { DeviceSetting } from "../../../../sim/radio/radio-model.ts";

export interface RadioOption extends RadioUseCase {
  /** The radio's name in scenarios. */
  readonly radio: string;
}

export const RADIO_OPTIONS: readonly RadioOption[] = Object.entries<RadioModel>(radioCatalogue).flatMap(
  ([radio, { ways = [] }]) => ways.map((way) => ({ ...way, radio })),
);
