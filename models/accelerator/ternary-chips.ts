/**
 * Circuits for ternary weights: two that were built of programmable logic, and one that nobody can buy.
 *
 * The publications give speed and power while computing, not what it takes to configure the logic again after its supply was off; those
 * defaults stand in the middle of a range that their sources name.
 */
import { defineMachine } from "./machine.ts";

const SWITCHED_OFF = "own choice, as none is published: its supply is switched off between calls";
const CONFIGURES = "unverified: an FPGA takes 0.1 to 1 s to be configured";

const TEREFFIC = "C. Yin et al., TerEffic, arXiv 2502.16473v2, 2025";

/** 16,300 tokens a second of 370 million weights, held on the chips in 1.6 bits each: 12.1 TOPS and 1.2 TB/s. */
export const tereffic = defineMachine({
  summary: "TerEffic, an FPGA design (several AMD U280) that keeps all ternary weights on the chip",
  source: `${TEREFFIC}; its abstract does not say what its power covers`,
  scope: "board",
  wakeUp: { default: "500 ms", source: CONFIGURES },
  operationsPerSecond: { default: 12.1e12, source: `${TEREFFIC}: 16,300 tokens/s of 370 million weights` },
  memory: { default: "1206 GB/s", source: `${TEREFFIC}: the same weights in 1.6 bits each` },
  current: { default: "11940 mA", source: `${TEREFFIC}: 16,300 tokens/s ÷ 455 tokens/s/W = 35.8 W ÷ 3 V` },
  sleepCurrent: { default: "0 mA", source: SWITCHED_OFF },
  keeps: { default: "0 B", source: "own definition: its memory is off between calls" },
  load: { default: "1 GB/s", source: "unverified: host links and solid-state disks reach 0.5 to 7 GB/s" },
});

const TELLME = "Y. Qiao et al., TeLLMe v2, arXiv 2510.15926, 2025";

/**
 * 25 tokens a second of 0.73 billion weights when writing, and up to 143 when reading a prompt. Reading is bound by arithmetic, writing
 * takes each weight from memory once a token.
 */
export const tellme = defineMachine({
  summary: "TeLLMe, an FPGA design for ternary weights on a small board (AMD KV260)",
  source: TELLME,
  scope: "board",
  wakeUp: { default: "500 ms", source: CONFIGURES },
  operationsPerSecond: { default: 209e9, source: `${TELLME}: 143 tokens/s of a prompt with 0.73 billion weights` },
  memory: { default: "3.65 GB/s", source: `${TELLME}: 25 tokens/s of 0.73 billion weights in 1.6 bits each` },
  current: { default: "1600 mA", source: `${TELLME}: 4.8 W ÷ 3 V` },
  sleepCurrent: { default: "0 mA", source: SWITCHED_OFF },
  keeps: { default: "0 B", source: "own definition: its memory is off between calls" },
  load: { default: "100 MB/s", source: "unverified: memory cards and eMMC reach 50 to 300 MB/s" },
});

const HYPOTHETICAL = "hypothetical";

/** Weights are resistances that stay without a supply, and multiply where they are: nothing is loaded, and next to nothing moves. */
export const memristor = defineMachine({
  summary: "Hypothetical: a chip whose memristors hold the weights and multiply; no such part can be bought",
  source: `${HYPOTHETICAL}; laboratory chips: W. Wan et al., "A compute-in-memory chip based on resistive random-access memory", Nature 608, 2022`,
  scope: "core",
  wakeUp: { default: "100 us", source: `${HYPOTHETICAL}: 10 µs to 1 ms for its supplies and converters` },
  operationsPerSecond: { default: 50e9, source: `${HYPOTHETICAL}: 10 TOPS/W (1 to 50) at 5 mW` },
  memory: { default: "1000 GB/s", source: `${HYPOTHETICAL}: weights do not move` },
  current: { default: "1.667 mA", source: `${HYPOTHETICAL}: 5 mW ÷ 3 V` },
  sleepCurrent: { default: "0 mA", source: `${HYPOTHETICAL}: its supply is switched off between calls` },
  keeps: { default: "8 GB", source: `${HYPOTHETICAL}: as many memristors as the model has weights` },
  load: { default: "1 MB/s", source: `${HYPOTHETICAL}: writing memristors is slow` },
});
