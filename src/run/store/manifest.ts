/** The manifest of a result folder: provenance and checksums. */
import * as Result from "effect/Result";
import * as Schema from "effect/Schema";

/** Format version; incremented when older programs would misread a folder. */
export const RESULT_FOLDER_FORMAT = 1;

/** The content of `manifest.json`. Paths within the folder are relative to it. */
const manifestSchema = Schema.Struct({
  kind: Schema.Literal("run"),
  format: Schema.Literal(RESULT_FOLDER_FORMAT),
  /** resonance-sim version. */
  version: Schema.String,
  /** Node.js version. */
  node: Schema.String,
  /** Operating system and processor: "linux-x64". */
  platform: Schema.String,
  /** The scenario file as given; `copy` is the path of its copy. */
  scenario: Schema.Struct({ path: Schema.String, sha256: Schema.String, copy: Schema.String }),
  /** Overrides as written, in order. */
  overrides: Schema.Array(Schema.String),
  seed: Schema.String,
  /** The scenario with overrides, seed and defaults applied, for reproduction. */
  resolved: Schema.String,
  /** The original command, relative to its working directory. */
  command: Schema.String,
  /** Command to repeat the run from this folder. */
  repeat: Schema.String,
  /** Input files of the scenario: setting, original path, SHA-256 and path of the copy. */
  files: Schema.Array(
    Schema.Struct({
      setting: Schema.String,
      path: Schema.String,
      sha256: Schema.String,
      /** `null` if too large to copy; `resolved` then uses the original path. */
      copy: Schema.NullOr(Schema.String),
    }),
  ),
  /** Protocol → digest. */
  digests: Schema.Record(Schema.String, Schema.String),
  /** SHA-256 of every other file except the report, charts and captures. */
  contents: Schema.Record(Schema.String, Schema.String),
});

export type Manifest = typeof manifestSchema.Type;

const decode = Schema.decodeUnknownResult(manifestSchema, { errors: "first", onExcessProperty: "ignore" });

/** Validates a manifest; a failure holds the error message. */
export function decodeManifest(data: unknown): Result.Result<Manifest, string> {
  return Result.mapError(decode(data), (error) => error.message.replaceAll(/\s+/g, " "));
}
