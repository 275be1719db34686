/** What a member of the audience came to know of a node. */

/** The updates that one subscriber received from one node, in arrival order. */
export interface UpdateSeries {
  readonly length: number;
  /** Arrival time of the i-th update. */
  atUs(i: number): number;
  /** When its sample was taken. */
  takenUs(i: number): number;
  /** The resulting estimate; NaN if the update carries no value. */
  value(i: number): number;
}
