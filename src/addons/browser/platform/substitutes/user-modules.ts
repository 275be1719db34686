/** Browser stub for `src/platform/node/user-modules/` and `guests/`: pages run no user code. */
import type * as guestCode from "../../../../platform/node/guests/guest-code.ts";
import type * as guestKinds from "../../../../platform/node/guests/guest-kinds.ts";
import type * as errors from "../../../../platform/node/user-modules/error-location.ts";
import type * as modules from "../../../../platform/node/user-modules/load-module.ts";
import type * as protocols from "../../../../platform/node/user-modules/protocol-objects.ts";
import { NO_MODULES } from "../../../../scenario/custom-modules.ts";

function never(): never {
  throw new Error("Pages cannot run custom code.");
}

export const loadModule: typeof modules.loadModule = () => NO_MODULES;
export const codeOf: typeof modules.codeOf = never;
export const describeUserError: typeof errors.describeUserError = never;
export const userCodeProblem: typeof errors.userCodeProblem = () => undefined;
export const changesOf: typeof protocols.changesOf = () => [];
export const readGuest: typeof guestCode.readGuest = never;
/** The scenario reader rejects a guest whose kind is missing. */
export const GUEST_KINDS: Partial<typeof guestKinds.GUEST_KINDS> = {};
