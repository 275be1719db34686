/** This add-on's parsers for the fuzzer (`test/fuzz`). */
import assert from "node:assert/strict";
import { readGguf } from "../../../src/addons/language-models/cluster/gguf.ts";
import { ModelFileError } from "../../../src/addons/language-models/cluster/model-config.ts";
import type { Targets } from "../../../src/tools/fuzz/mutate.ts";
import { gguf, nestedGguf } from "./cluster/gguf-example.ts";

export const TARGETS: Targets = {
  gguf: {
    examples: [gguf({ tokens: 4, scores: 4 }), gguf({ tokens: 30, scores: 1 }), nestedGguf(3)],
    parse: (bytes) =>
      readGguf({
        at(from, length) {
          assert(Number.isSafeInteger(from), "a file cannot be read at this position");
          if (from + length > bytes.length) throw new ModelFileError("it is truncated");
          return bytes.subarray(from, from + length);
        },
      }),
    typedError: ModelFileError,
  },
};
