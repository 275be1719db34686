/** Loss models available to a scenario, by kind. */
import { bernoulli } from "./bernoulli.ts";
import { gilbertElliott } from "./gilbert-elliott.ts";
import { none } from "./none.ts";

export const lossCatalogue = { none, bernoulli, "gilbert-elliott": gilbertElliott };
