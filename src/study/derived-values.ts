/** The values of a derived setting, in the form of a study's swept values. */

import type { DerivedValues } from "../run/result/result.ts";
import type { SweptValue } from "../scenario/sweep/axis.ts";
import { toSweptValue } from "../scenario/sweep/format-value.ts";

export const sweptValuesOf = ({ values }: DerivedValues): readonly SweptValue[] => values.map(toSweptValue);
