/** Catalogue of all metrics, in result order. To add one, declare it in its group's file. */
import type { Metrics } from "../result.ts";
import type { MetricDescription } from "./declaration.ts";
import { ALIGNMENT } from "./declared/alignment.ts";
import { BELIEFS } from "./declared/beliefs.ts";
import { COHERENCE } from "./declared/coherence.ts";
import { DELIVERY } from "./declared/delivery.ts";
import { ENCODING } from "./declared/encoding.ts";
import { ENERGY } from "./declared/energy.ts";
import { MESSAGES } from "./declared/messages.ts";
import { RECOVERY } from "./declared/recovery.ts";
import { SET_UP } from "./declared/set-up.ts";
import { SILENCE } from "./declared/silence.ts";
import { STARTUP } from "./declared/startup.ts";
import { TRAFFIC } from "./declared/traffic.ts";
import { WRITING } from "./declared/writing.ts";

export type MetricName = keyof Metrics;

export const METRICS: { readonly [name in MetricName]: MetricDescription } = {
  ...TRAFFIC,
  ...DELIVERY,
  ...ENERGY,
  ...ENCODING,
  ...SILENCE,
  ...WRITING,
  ...MESSAGES,
  ...BELIEFS,
  ...COHERENCE,
  ...SET_UP,
  ...ALIGNMENT,
  ...STARTUP,
  ...RECOVERY,
};
