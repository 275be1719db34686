/** The vector packings (ternary, binary, integer and floating-point) by scenario name. */
import { binary } from "./binary.ts";
import { f16, float32 } from "./floats.ts";
import { i8 } from "./i8.ts";
import type { Packing } from "./packing.ts";
import { sparse } from "./sparse.ts";
import { ternary2 } from "./ternary2.ts";
import { trit5 } from "./trit5.ts";

export type PackingName = "trit5" | "ternary2" | "sparse" | "binary" | "i8" | "f16" | "float32";

export const packings: { readonly [name in PackingName]: Packing } = {
  trit5,
  ternary2,
  sparse,
  binary,
  i8,
  f16,
  float32,
};
