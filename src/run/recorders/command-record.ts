/** Keeps commands apart from the readings, which the run's own {@link RunRecord} then has alone. */

import type { World } from "../../../sim/world.ts";
import type { Recorder } from "./recorder.ts";
import type { RunRecord } from "./run-record.ts";

export class CommandRecord implements Recorder {
  /** The commands alone. */
  readonly record: RunRecord;
  /** Readings and commands, for the tables that list every message. */
  readonly pooled: RunRecord;

  constructor(record: RunRecord, pooled: RunRecord) {
    this.record = record;
    this.pooled = pooled;
  }

  begin(world: World): void {
    this.record.begin(world);
    this.pooled.begin(world);
  }

  published(...event: Parameters<RunRecord["published"]>): void {
    this.record.published(...event);
    this.pooled.published(...event);
  }

  delivered(...event: Parameters<RunRecord["delivered"]>): void {
    this.record.delivered(...event);
    this.pooled.delivered(...event);
  }

  noted(...event: Parameters<RunRecord["noted"]>): void {
    this.record.noted(...event);
    this.pooled.noted(...event);
  }
}
