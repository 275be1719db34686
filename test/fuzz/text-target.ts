import { readFileSync } from "node:fs";
import { SettingError } from "../../models/base/setting-error.ts";
import type { Target } from "../../src/tools/fuzz/mutate.ts";

export const sample = (name: string) =>
  readFileSync(new URL(`../../scenarios/data/${name}.csv`, import.meta.url), "utf8")
    .split("\n", 30)
    .join("\n");

export const textTarget = (examples: readonly string[], parse: (text: string) => unknown): Target => ({
  examples,
  parse: (bytes) => parse(bytes.toString()),
  typedError: SettingError,
});
