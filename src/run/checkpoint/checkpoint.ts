/**
 * Checkpoint format. A checkpoint stores a run's inputs and its digests up to a time, not its state: resuming replays the run to that time
 * and verifies the digests.
 */
import * as Result from "effect/Result";
import * as Schema from "effect/Schema";

/** Increment when older versions would misread a checkpoint. */
const FORMAT = 1;

const time = Schema.Number.check(Schema.isInt(), Schema.isGreaterThanOrEqualTo(0));

const checkpointSchema = Schema.Struct({
  kind: Schema.Literal("checkpoint"),
  format: Schema.Literal(FORMAT),
  /** Of resonance-sim. */
  version: Schema.String,
  /** Simulation time of the checkpoint. */
  atUs: time,
  /** Complete scenario files, each valid from its time on; the first from 0. */
  history: Schema.Array(Schema.Struct({ fromUs: time, scenario: Schema.String })),
  /** SHA-256 of each input file, by path relative to the checkpoint's folder. */
  files: Schema.Record(Schema.String, Schema.String),
  /** Each protocol's digest of everything before `atUs`. */
  digests: Schema.Record(Schema.String, Schema.String),
});

export type Checkpoint = typeof checkpointSchema.Type;

const decode = Schema.decodeUnknownResult(checkpointSchema, { errors: "first", onExcessProperty: "ignore" });

/** A checkpoint is unreadable, or a run does not match it. */
export class CheckpointError extends Error {
  override readonly name = "CheckpointError";
  /** True if the run differs; false if the checkpoint is invalid. */
  readonly isDrift: boolean;

  constructor(message: string, isDrift: boolean) {
    super(message);
    this.isDrift = isDrift;
  }
}

/** Serialises a checkpoint. */
export function checkpointDocument(checkpoint: Omit<Checkpoint, "kind" | "format">): string {
  return `${JSON.stringify({ kind: "checkpoint", format: FORMAT, ...checkpoint }, undefined, 2)}\n`;
}

/**
 * Parses a checkpoint.
 * @param file names it in errors
 * @throws CheckpointError
 */
export function parseCheckpoint(document: string, file: string): Checkpoint {
  const invalid = (reason: string) => new CheckpointError(`${file} is not a checkpoint: ${reason}.`, false);
  let data: unknown;
  try {
    data = JSON.parse(document);
  } catch {
    throw invalid("it is not JSON");
  }
  const { format, version } = (data ?? {}) as { readonly format?: unknown; readonly version?: unknown };
  if (typeof format === "number" && format !== FORMAT) {
    const writer = typeof version === "string" ? ` (resonance-sim ${version} wrote it, and can read it)` : "";
    throw invalid(`its format is ${format}, but only ${FORMAT} is supported${writer}`);
  }
  const decoded = decode(data);
  if (Result.isFailure(decoded)) throw invalid(decoded.failure.message.replaceAll(/\s+/g, " "));
  const { history, atUs } = decoded.success;
  if (history[0]?.fromUs !== 0) throw invalid("its history does not begin at 0");
  const isOrdered = history.every(({ fromUs }, i) => i === 0 || fromUs >= Math.max(1, history[i - 1].fromUs));
  if (!isOrdered || atUs < history.at(-1)!.fromUs) throw invalid("its history is not in chronological order");
  return decoded.success;
}

/**
 * Compares a protocol's digest with the stored one.
 * @throws CheckpointError if they differ
 */
export function verifyCheckpoint(checkpoint: Checkpoint, protocol: string, digest: string, version: string): void {
  const stored = checkpoint.digests[protocol];
  if (stored === digest) return;
  const drift =
    checkpoint.version === version
      ? "The checkpoint or its inputs were changed"
      : `It was written by resonance-sim ${checkpoint.version}, but this is ${version}: use --fresh to restart the run`;
  throw new CheckpointError(
    `${protocol} does not match the checkpoint: its digest at that point is ${digest}, but was ${stored ?? "not noted"}. ${drift}.`,
    true,
  );
}
