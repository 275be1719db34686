/** Completes the filters that an earlier version stored. */

import type { RunFilter } from "../result/stated-settings.ts";

/** The settings of an encoder, with the defaults filled in. */
export interface StoredEncoder {
  readonly kind: string;
  readonly dimensions: number;
  readonly levels?: number;
}

/** Derives the step that version 0.11.0 did not store; `undefined` if the filter does not reveal the encoder's range. */
export function inferStep({ value, deadband }: RunFilter, encoder: StoredEncoder | undefined): number | undefined {
  if (!deadband || encoder?.kind !== "level-hdc") return undefined;
  return deadband / Number(value) / (encoder.levels ? encoder.levels - 1 : encoder.dimensions / 2);
}
