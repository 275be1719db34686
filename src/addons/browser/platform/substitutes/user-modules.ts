/** Browser stub for `src/platform/node/user-modules/` and `guests/`: pages run no user code. */

import { NO_MODULES } from "../../../../scenario/custom-modules.ts";
import type { InvalidValue } from "../../../../scenario/value-error.ts";

export function loadModule(): InvalidValue {
  return NO_MODULES;
}

export function codeOf(): never {
  throw new Error("Pages cannot run custom code.");
}

export const describeUserError = codeOf;
export const readGuest = codeOf;
export const GUEST_KINDS = {};

export function userCodeProblem(): undefined {
  return undefined;
}

export function changesOf(): readonly string[] {
  return [];
}
