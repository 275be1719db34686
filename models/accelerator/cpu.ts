/** No accelerator: the board's own processor encodes. */
import { defineModel, describe } from "../../sim/base/parameters.ts";
import type { AcceleratorContext, Processor } from "./processor.ts";

/** No accelerator: the board's own processor encodes. */
export const cpu = {
  scope: "package",
  ...defineModel({
    summary: "No accelerator: the board's own processor encodes, at its speed and current, without a wake-up.",
    source: "the board's own (resonance list boards)",
    parameters: describe({}),
    build: (_values, _context: AcceleratorContext): Processor | undefined => undefined,
  }),
} as const;
