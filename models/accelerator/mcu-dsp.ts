/** A microcontroller's core with digital-signal-processing instructions. */

import { defineModel } from "../../sim/base/parameters.ts";
import { BITS_PER_BYTE } from "../../sim/base/units.ts";
import { describeRoofline } from "./machine.ts";
import type { AcceleratorContext, Processor } from "./processor.ts";

/**
 * Cortex-M4F DSP instructions. SMLAD performs two 16-bit multiply-accumulates (four operations) per cycle, and a pipelined load or store
 * moves 32 bits per cycle: 256 million operations/s and 256 MB/s at 64 MHz. This is the node's main core, so there is no wake-up delay, and
 * the current is that of the whole chip, sleep current included.
 * Neural networks achieve 0.35 of the peak two multiply-accumulates per cycle (MLPerf Tiny v1.1, STMicroelectronics, NUCLEO-L4R5ZI, keyword
 * spotting).
 */
const DSP_UTILISATION = 0.175;

export const mcuDsp = {
  scope: "package",
  ...defineModel({
    summary:
      "DSP instructions of a Cortex-M4F at 64 MHz: two 16-bit multiply-accumulates a cycle, in the board's own chip.",
    source: "Arm Cortex-M4 Technical Reference Manual, instruction timings; Nordic nRF52840 Product Specification v1.1",
    parameters: describeRoofline(
      {
        wakeUp: { default: "0 s", source: "own definition: the core that encodes is the one that runs already" },
        operationsPerSecond: {
          default: 256e6,
          source:
            "Arm Cortex-M4 TRM, instruction timings: SMLAD, 1 cycle; nRF52840: 64 MHz. Neural networks reach 17.5 % of it (MLPerf Tiny v1.1)",
        },
        memory: {
          default: "256 MB/s",
          source: "Arm Cortex-M4 TRM, instruction timings: pipelined LDR or STR, 1 cycle for 4 bytes; nRF52840: 64 MHz",
        },
        current: {
          default: "3.3 mA",
          source: "Nordic nRF52840 Product Specification v1.1, Current consumption, ICPU0",
        },
      },
      "the whole chip",
    ),
    build: (values, { board }: AcceleratorContext): Processor | undefined => ({
      wakeUs: values.wakeUp,
      operationsPerS: values.operationsPerSecond,
      bytesPerS: values.memory / BITS_PER_BYTE,
      activeA: Math.max(0, values.current - board.sleepA),
      sleepA: 0,
      models: { ...board.models, reachedShare: DSP_UTILISATION },
    }),
  }),
} as const;
