/** Neural encoders get their vectors from the context's `encoded`, by name. A suffix ":N" requests a random projection to N dimensions. */
import { expect, it } from "vitest";
import { streamKey } from "../../../../../models/base/random.ts";
import { TextTable } from "../../../../../models/base/text-table.ts";
import { network, useLite } from "../../../../../src/addons/text/models/encoder/catalogue.ts";

it("requests projected vectors if the scenario sets a projection", () => {
  const requested: string[] = [];
  const context = {
    key: streamKey("any", "encoder"),
    earlyRange: undefined,
    texts: new TextTable(["hot", "cold"]),
    encoded: (encoder: string, texts: readonly string[]) => {
      requested.push(encoder);
      return texts.map(() => ({ vector: Float32Array.of(1, -1), work: { operations: 1, bytes: 1 } }));
    },
  };
  useLite.build({ form: "binary", projection: 4096, backend: "wasm" }, context);
  useLite.build({ form: "binary", projection: undefined, backend: "wasm" }, context);
  network.build({ model: "own/model.json", form: "binary", projection: 64, backend: "wasm" }, context);
  expect(requested).toEqual(["use-lite:4096", "use-lite", "own/model.json:64"]);
});
