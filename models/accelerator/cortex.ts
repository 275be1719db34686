/**
 * Microcontrollers as accelerators: Cortex-M4 and M33, ESP32-S3, and DSP instructions.
 * The Cortex models replace the node's own processor. Their speed and power are from MLPerf Tiny keyword spotting (2.66 million 8-bit
 * multiply-accumulates) on ST boards at 1.8 V: 0.35 per cycle on the M4 and 0.38 on the M33, against the peak of two in `mcu-dsp`. The
 * benchmark's other three networks were not used for fitting; `npm run validation` compares with them.
 */
import { defineBuiltInAccelerator, FLASH_LOAD_RATE } from "./machine.ts";

const SAME_CHIP_SOURCE = "own definition: it is the node's own chip, whose sleep is the board's";
const WAKE = { default: "20 us", source: "unverified: microcontrollers take 5 to 50 µs" } as const;

const M4 = "MLPerf Tiny v1.1, closed division, STMicroelectronics, NUCLEO-L4R5ZI, keyword spotting";

export const cortexM4 = defineBuiltInAccelerator({
  summary: "A Cortex-M4 at 120 MHz (STM32L4R5) with 8-bit neural networks, in place of the node's own processor",
  source: M4,
  scope: "package",
  wakeUp: WAKE,
  operationsPerSecond: { default: 84.5e6, source: `${M4}: 15.905 inferences a second` },
  memory: { default: "480 MB/s", source: "Arm Cortex-M4 TRM, instruction timings: pipelined LDR, 4 bytes a cycle" },
  current: { default: "15 mA", source: `${M4}: 45.0 mW ÷ 3 V; Krai measured 75 mW on the same board` },
  sleepCurrent: { default: "0 mA", source: SAME_CHIP_SOURCE },
  keeps: { default: "2 MB", source: "MLPerf Tiny v1.1, system description of NUCLEO-L4R5ZI: flash" },
  load: FLASH_LOAD_RATE,
});

const M33 = "MLPerf Tiny v1.0, closed division, STMicroelectronics, NUCLEO-U575ZI-Q, keyword spotting";

export const cortexM33 = defineBuiltInAccelerator({
  summary: "A Cortex-M33 at 160 MHz (STM32U575) with 8-bit neural networks, in place of the node's own processor",
  source: M33,
  scope: "package",
  wakeUp: WAKE,
  operationsPerSecond: { default: 120e6, source: `${M33}: 22.608 inferences a second` },
  memory: { default: "640 MB/s", source: "unverified: 4 bytes a cycle, as the Cortex-M4 loads them" },
  current: { default: "8.6 mA", source: `${M33}: 25.8 mW ÷ 3 V` },
  sleepCurrent: { default: "0 mA", source: SAME_CHIP_SOURCE },
  keeps: { default: "2 MB", source: "MLPerf Tiny v1.0, system description of NUCLEO-U575ZI-Q: flash" },
  load: FLASH_LOAD_RATE,
});
