import { SetupError } from "../../src/run/base/setup-error.ts";

/** The error with which `action` rejects its settings. Fails if it accepts them or throws anything else. */
export function setupErrorOf(action: () => unknown): SetupError {
  try {
    action();
  } catch (error) {
    if (error instanceof SetupError) return error;
    throw error;
  }
  throw new Error("The settings were accepted.");
}
