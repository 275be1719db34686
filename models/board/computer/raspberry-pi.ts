/** Raspberry Pi boards that run language models on the CPU. */
import { type CatalogueComputer, defineCatalogueComputer } from "./computer.ts";

const GEERLING = "geerlingguy/ai-benchmarks, README";
const IDLE = "idle: iiab/iiab, issue 4050";
const CARD = "disk assumed: an SD card";

const cardBytesPerS = 100e6;
const pi5 = {
  source: `bandwidth and per-layer overhead fitted to four runs of one board with Ollama (${GEERLING}; geerlingguy/sbc-reviews, issue 21); power: the same, ${IDLE}; prefill speed: the same; ${CARD}`,
  bandwidthBytesPerS: 10.3e9,
  layerUs: 303,
  operationsPerS: 85e9,
  idleW: 3.3,
  busyW: 12,
  diskBytesPerS: cardBytesPerS,
} as const;

const summary = (name: string) => `Computer for language models: ${name}.`;

export const raspberryPis = {
  "raspberry-pi-4": defineCatalogueComputer({
    name: "Raspberry Pi 4",
    summary: summary("Raspberry Pi 4 with 8 GB"),
    source: `bandwidth fitted to one run, of a Raspberry Pi 400 with Ollama (${GEERLING}); power: the same, ${IDLE}; prompt speed assumed: a Raspberry Pi 5's by Linpack (geerlingguy/top500-benchmark, issues 18 and 33); ${CARD}`,
    memoryGib: 8,
    memoryOf: "linux",
    bandwidthBytesPerS: 3.2e9,
    layerUs: 0,
    operationsPerS: 32e9,
    idleW: 2.5,
    busyW: 6,
    diskBytesPerS: cardBytesPerS,
  }),
  "raspberry-pi-5": defineCatalogueComputer({
    ...{ ...pi5, name: "Raspberry Pi 5", summary: summary("Raspberry Pi 5 with 8 GB") },
    memoryGib: 8,
    memoryOf: "linux",
  }),
  "raspberry-pi-5-16gb": defineCatalogueComputer({
    ...{ ...pi5, name: "Raspberry Pi 5 with 16 GB", summary: summary("Raspberry Pi 5 with 16 GB") },
    memoryGib: 16,
    memoryOf: "linux",
  }),
  "raspberry-pi-cm5": defineCatalogueComputer({
    ...{ ...pi5, name: "Raspberry Pi CM5", summary: summary("Raspberry Pi Compute Module 5 with 16 GB") },
    source: `the chip of a Raspberry Pi 5: ${pi5.source}`,
    memoryGib: 16,
    memoryOf: "linux",
  }),
} satisfies Readonly<Record<string, CatalogueComputer>>;
