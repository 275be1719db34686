/** Places the errors of models in the scenario. */
import { ModelError, pathKeys, SettingError } from "../../../models/base/setting-error.ts";
import type { SettingPath } from "../../scenario/value-error.ts";

/** A {@link SettingError} whose path starts at the scenario root. */
export class SetupError extends SettingError<SettingPath> {
  override readonly name = "SetupError";

  constructor(path: SettingPath, found: string, expected: string, hint?: string, cause?: string) {
    super({ path, found, expected, hint, cause });
  }
}

/** Runs `build`, moving a model's error under `prefix`, or to it if it is a leaf. Other errors pass through. */
export function withSetupErrors<T>(prefix: SettingPath, build: () => T, { isLeaf = false } = {}): T {
  try {
    return build();
  } catch (thrown) {
    const error = adoptForeignError(thrown);
    if (!(error instanceof SettingError) || error instanceof SetupError) throw error;
    const { path, found, expected, hint, cause } = error;
    throw new SetupError(isLeaf ? prefix : [...prefix, ...pathKeys(path)], found, expected, hint, cause);
  }
}

/** A user's module may throw the error of another copy or version of this package, which only its fields identify. */
function adoptForeignError(error: unknown): unknown {
  if (error instanceof SettingError || !(error instanceof Error && "path" in error && "hint" in error)) return error;
  const foreign = error as ModelError;
  const { message, path, hint, found, expected } = foreign;
  return found && expected ? new SettingError(foreign) : new ModelError(message, path, hint);
}

/** At least half of the nodes have no route to a gateway. */
export class PartitionError extends SetupError {}
