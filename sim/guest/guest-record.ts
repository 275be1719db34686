/** What a world records about guests (types only). The rest of this folder is loaded only with a guest, and is not in the browser page. */

import type { Diagnostic } from "../../models/base/diagnostics/diagnostic.ts";
import type { WorldSpec } from "../world-spec.ts";

/** What set-up asks of a guest's protocol. */
export interface GuestLimits {
  /** @throws SettingError, with a path from the scenario's root, if the guest cannot run in this world */
  checkWorld?(spec: WorldSpec): void;
}

/** The first crash at one place in a guest's code, and their number on all nodes. */
export type Crash = Readonly<{ place: string; reason: string; node: string; atS: number }> & { times: number };
export type LogLine = Readonly<{ node: string; atS: number; text: string }>;

export interface GuestRecord {
  reseed(seed: string): void;
  /** What it adds to a protocol's result. */
  result(): { readonly crashes?: readonly Crash[] };
  diagnostics(): readonly Diagnostic[];
  /** In time order. */
  logLines(): readonly LogLine[];
}
