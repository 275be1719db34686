// A checkpoint is a JSON file from which a run is replayed up to `atUs`. It holds the scenario texts in force over time (`history`)
// and each protocol's digest, a hash of its run so far. "Drift" is a replay that arrives at another digest.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  CheckpointError,
  checkpointDocument,
  parseCheckpoint,
  verifyCheckpoint,
} from "../../../src/run/checkpoint/checkpoint.ts";

const CHECKPOINT = {
  version: "0.1.0",
  atUs: 7_200_000_000,
  history: [
    { fromUs: 0, scenario: "title: one" },
    { fromUs: 3_600_000_000, scenario: "title: two" },
  ],
  files: { "inputs/a.csv": "00" },
  digests: { mqtt: "0123456789abcdef" },
};

const parseErrorOf = (document: string): string => {
  try {
    parseCheckpoint(document, "there.json");
    return "none";
  } catch (error) {
    expect(error).toBeInstanceOf(CheckpointError);
    expect((error as CheckpointError).isDrift).toBe(false);
    return (error as Error).message;
  }
};

const changed = (change: object) => checkpointDocument({ ...CHECKPOINT, ...change });

describe("a checkpoint", () => {
  it("survives a round trip through JSON", () => {
    const read = parseCheckpoint(checkpointDocument(CHECKPOINT), "there.json");
    expect(read).toEqual({ kind: "checkpoint", format: 1, ...CHECKPOINT });
  });

  it.each([
    ["that is not JSON", "{", "it is not JSON"],
    ["of another kind", '{"kind":"run"}', 'at ["kind"]'],
    ["of another format", changed({ format: 2 }), /format\D*2\D*1\b/],
    ["without history", changed({ history: [] }), "does not begin at 0"],
    ["whose history starts after 0", changed({ history: [{ fromUs: 5, scenario: "" }] }), "does not begin at 0"],
    [
      "with two history entries at 0",
      changed({ history: [CHECKPOINT.history[0], CHECKPOINT.history[0]] }),
      "chronological",
    ],
    ["earlier than its history", changed({ atUs: 1 }), "chronological"],
    ["with a fractional time", changed({ atUs: 1.5 }), "integer"],
    ["with a time of NaN", changed({ atUs: Number.NaN }), "number"],
  ])("%s is rejected", (_, document, part) => {
    expect(parseErrorOf(document)).toContain("there.json");
    expect(parseErrorOf(document)).toMatch(part);
  });

  it("is rejected with a CheckpointError if it is arbitrary JSON or truncated", async () => {
    const whole = checkpointDocument(CHECKPOINT);
    await fc.assert(
      fc.property(
        fc.oneof(
          fc.json(),
          fc.nat(whole.length).map((end) => whole.slice(0, end)),
        ),
        (document) => {
          if (document.trim() !== whole.trim()) expect(parseErrorOf(document)).toContain("there.json");
        },
      ),
    );
  });
});

describe("a run that reaches a checkpoint", () => {
  const checkpoint = parseCheckpoint(checkpointDocument(CHECKPOINT), "there.json");

  it("continues if its digest matches", () => {
    expect(() => verifyCheckpoint(checkpoint, "mqtt", "0123456789abcdef", "0.1.0")).not.toThrow();
  });

  it.each([
    { problem: "differs", protocol: "mqtt", digest: "0123456789abcdee", version: "0.1.0", error: "were changed" },
    {
      problem: "differs under a newer simulator",
      protocol: "mqtt",
      digest: "0123456789abcdee",
      version: "0.2.0",
      error: /0\.1\.0.*0\.2\.0.*--fresh/,
    },
    {
      problem: "is not in the checkpoint",
      protocol: "other",
      digest: "0123456789abcdef",
      version: "0.1.0",
      error: "was not noted",
    },
  ])("fails if its digest $problem", ({ protocol, digest, version, error }) => {
    expect(() => verifyCheckpoint(checkpoint, protocol, digest, version)).toThrow(error);
    expect(() => verifyCheckpoint(checkpoint, protocol, digest, version)).toThrow(CheckpointError);
  });
});
