/** Computers with AMD, Intel or NVIDIA CPUs and GPUs. */
import { type CatalogueComputer, type ComputerFigures, defineCatalogueComputer } from "./computer.ts";

const GEERLING = "geerlingguy/ai-benchmarks";
const NORMIEBENCH = "brand-o/normiebench";
const DISK = "disk assumed: a usual SSD";

interface Pc extends Omit<ComputerFigures, "summary" | "memoryBytes" | "diskBytesPerS"> {
  readonly memoryGib: number;
  /** Default: Linux. */
  readonly memoryOf?: "graphics card";
}

const pc = (figures: Pc): CatalogueComputer =>
  defineCatalogueComputer({
    memoryOf: "linux",
    ...figures,
    summary: `Computer for language models: ${figures.name}, ${figures.memoryGib} GB.`,
    source: `${figures.source}; ${DISK}`,
    diskBytesPerS: 3e9,
  });

export const pcs = {
  "framework-desktop": pc({
    name: "Framework Desktop",
    source: `with Ryzen AI Max+ 395; bandwidth and per-layer overhead fitted to two runs of one machine, power and prefill speed: ${GEERLING}, issue 21`,
    memoryGib: 128,
    bandwidthBytesPerS: 214e9,
    layerUs: 70,
    operationsPerS: 3.2e12,
    idleW: 11,
    busyW: 133,
  }),
  "nvidia-dgx-spark": pc({
    name: "NVIDIA DGX Spark",
    source: `bandwidth and time for a layer fitted to three runs of one machine, and power: ${GEERLING}, issue 34; prompt speed: defilantech/LLMKube, issue 1423`,
    memoryGib: 128,
    bandwidthBytesPerS: 201e9,
    layerUs: 4,
    operationsPerS: 5.5e12,
    idleW: 30,
    busyW: 156,
  }),
  "jetson-orin-nano-super": pc({
    name: "NVIDIA Jetson Orin Nano Super",
    source:
      "bandwidth and time for a layer fitted to three runs of its maker (developer.nvidia.com, JetPack 6.2: MLC); power: jfdg01/jetson; prompt speed assumed: between a MacBook M1's and a Mac mini M4's",
    memoryGib: 8,
    bandwidthBytesPerS: 90.2e9,
    layerUs: 116,
    operationsPerS: 2e12,
    idleW: 5,
    busyW: 15,
  }),
  "pc-rtx-3090": pc({
    name: "PC with NVIDIA RTX 3090",
    source: `bandwidth and time for a layer fitted to two runs of one card, and prompt speed: XiongjieDai/GPU-Benchmarks-on-LLM-Inference, README; power assumed: with an RTX 3080 Ti (${GEERLING}, issue 39), idle with an RTX 2080 Ti (issue 46)`,
    memoryGib: 24,
    memoryOf: "graphics card",
    bandwidthBytesPerS: 836e9,
    layerUs: 98,
    operationsPerS: 56e12,
    idleW: 47.7,
    busyW: 495,
  }),
  "pc-rtx-4090": pc({
    name: "PC with NVIDIA RTX 4090",
    source: `bandwidth and time for a layer fitted to two runs of one card, and power: ${GEERLING}, issue 43, idle assumed: with an RTX 2080 Ti (issue 46); prompt speed: XiongjieDai/GPU-Benchmarks-on-LLM-Inference, README`,
    memoryGib: 24,
    memoryOf: "graphics card",
    bandwidthBytesPerS: 899e9,
    layerUs: 27,
    operationsPerS: 100e12,
    idleW: 47.7,
    busyW: 464,
  }),
  "mini-pc-n100": pc({
    name: "Mini PC with Intel N100",
    source: `bandwidth fitted to one run, and prompt speed: ${NORMIEBENCH}, issue 38; power assumed: with an N150 (${GEERLING}, issue 12), idle a third of that`,
    memoryGib: 16,
    bandwidthBytesPerS: 13.9e9,
    layerUs: 0,
    operationsPerS: 90e9,
    idleW: 9,
    busyW: 26,
  }),
  "pc-i5-9500": pc({
    name: "Office PC with Intel Core i5-9500",
    source: `bandwidth fitted to one run, and prompt speed: ${NORMIEBENCH}, issue 34; power assumed: the processor's 65 W, and 15 W for the rest`,
    memoryGib: 16,
    bandwidthBytesPerS: 30e9,
    layerUs: 0,
    operationsPerS: 490e9,
    idleW: 15,
    busyW: 80,
  }),
  "google-c3d-highcpu-30": pc({
    name: "Google c3d-highcpu-30",
    source:
      "bandwidth fitted to three runs of distributed-llama (b4rtaz/distributed-llama, README, June 2024); prompt speed assumed: an office PC's; power assumed: a sixth of its host's 360 W processor, idle a third of that",
    memoryGib: 59,
    bandwidthBytesPerS: 44.4e9,
    layerUs: 0,
    operationsPerS: 490e9,
    idleW: 20,
    busyW: 60,
  }),
} satisfies Readonly<Record<string, CatalogueComputer>>;
