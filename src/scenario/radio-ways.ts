/** The network technologies that advice can compare, collected from all radios. Each runs on a commercial board. */
import { radioCatalogue } from "../../sim/radio/catalogue.ts";
import type { RadioModel, RadioWay } from "../../sim/radio/radio-model.ts";

export type { DeviceSetting } from "../../sim/radio/radio-model.ts";

export interface KnownWay extends RadioWay {
  /** The radio's name in scenarios. */
  readonly radio: string;
}

export const WAYS: readonly KnownWay[] = Object.entries<RadioModel>(radioCatalogue).flatMap(([radio, { ways = [] }]) =>
  ways.map((way) => ({ ...way, radio })),
);
