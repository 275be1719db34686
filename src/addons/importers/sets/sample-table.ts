/** What the readers of all formats make of a file. */
import type { SignalColumns, SignalRows, TableFormat } from "../../recordings/models/api.ts";
import type { Table } from "../log/table-layout.ts";

/** The settings of the sensor `windows` that affect reading. */
export interface ReadSettings extends SignalColumns {
  /** In Hz; NaN if it is not known yet. */
  readonly rate: number;
  readonly labels?: string | undefined;
  readonly heldOut?: readonly (string | number)[] | undefined;
  readonly format?: TableFormat | undefined;
}

export interface SampleTable {
  readonly columns: readonly string[];
  /** Returns sampled cells of each column. Waveforms have only channels, and lack this. */
  readonly sample?: () => Table;
  /** Reads columns that it has, in the file's order of rows. */
  read(settings: ReadSettings): SignalRows;
}

/** Whether most steps within the recordings go back in time. Files that share a layout may differ in this. */
export function runsBackwards({ timesUs, recordings, recordingNames }: SignalRows): boolean {
  const lastUs = new Float64Array(recordingNames.length).fill(Number.NaN);
  let forwards = 0;
  for (let row = 0; timesUs && row < timesUs.length; row++) {
    forwards += Math.sign(timesUs[row] - lastUs[recordings[row]]) || 0;
    lastUs[recordings[row]] = timesUs[row];
  }
  return forwards < 0;
}
