/** Slim-Llama: a published low-power accelerator for networks with binary and ternary weights. */
import { defineBuiltInAccelerator, FLASH_LOAD_RATE } from "./machine.ts";

const SLIM_LLAMA = "KAIST, Slim-Llama, ISSCC 2025 (28 nm; 82.07 mW at 200 MHz, 1.31 TOPS/W, 1.6 GB/s, 500 kB of memory)";

/**
 * Slim-Llama, a low-power accelerator for binary and ternary weights, at 200 MHz: 82.07 mW (27.357 mA at 3.0 V) and 1.6 GB/s of external
 * memory. Throughput is 1.31 TOPS/W × 82.07 mW = 107.5 GOPS; the peak of 4.92 TOPS is inconsistent with that power and efficiency. As usual
 * for such figures, the power is assumed to exclude external memory, converters and the host. The 25 MHz operating point (4.69 mW) is not
 * modelled.
 * Check: three billion 2-bit weights take 469 ms here; the published figure is 489 ms per token.
 */
export const slimLlama = defineBuiltInAccelerator({
  summary: "Slim-Llama, a 28 nm chip for binary and ternary weights, beside the board",
  source: SLIM_LLAMA,
  scope: "core",
  wakeUp: {
    default: "1 ms",
    source: "own choice, as none is published: rail and clock of embedded accelerators take 0.1 to 5 ms",
  },
  operationsPerSecond: { default: 107.5e9, source: `${SLIM_LLAMA}: 1.31 TOPS/W × 82.07 mW` },
  memory: { default: "1.6 GB/s", source: SLIM_LLAMA },
  current: { default: "27.357 mA", source: `${SLIM_LLAMA}: 82.07 mW ÷ 3.0 V` },
  sleepCurrent: {
    default: "0 mA",
    source: "own choice, as none is published: its supply is switched off between calls",
  },
  keeps: {
    default: "0 B",
    source: "own definition: its own memory and the external one are off between calls",
  },
  load: FLASH_LOAD_RATE,
});
