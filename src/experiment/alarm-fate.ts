/** What became of each alarm of a log: alarms are things that happened, so that copies of one are told apart from others. */

/**
 * The outcome of one logged alarm at one node in one run, as seen by the sink or the first subscriber.
 * `source` and `startMs` identify the alarm across all replays, whatever the node, offset, excerpt, speed or run length. If the log wraps
 * around within an alarm, the longer piece counts. Alarms from different excerpts that play back to back count as one, under the first
 * one's start.
 */
export interface AlarmFate {
  /** The node's name in the scenario. */
  readonly node: string;
  /** The node in the log that it belongs to, or "" if the log has no nodes. */
  readonly source: string;
  /** Its start in log time: ms since 1970 UTC, or the log's own count if it has no dates. */
  readonly startMs: number;
  /** Its duration in log time, even if only part was played. */
  readonly lastsS: number;
  /** Detection delay in simulated time; `null` if missed. */
  readonly delayS: number | null;
  /** Simulated time from its end until the estimate left alarm; `null` if missed or still active at the end. */
  readonly staleS: number | null;
}
