/** Published runs of b4rtaz/distributed-llama: tensor parallelism, 4-bit weights, 8-bit states. */
import type { MachineSpeed } from "../../../../../../sim/protocol/framework/machine.ts";
import type { LanguageModel } from "../../../protocol/inference/language-model.ts";
import { languageModels } from "../../../protocol/inference/model-catalogue.ts";
import { fitBandwidth, fitMachineWithSlowOutput } from "../machine-fit.ts";
import { type ClusterNetwork, cloud, gigabit, lowLatencyWifi, type PublishedRun } from "../published-run.ts";

const REPOSITORY = "b4rtaz/distributed-llama";
const README = `${REPOSITORY}, README, June 2024`;

/** Q40: 4 bits per weight, plus a 16-bit scale per 32 weights. */
const q40 = (name: keyof typeof languageModels): LanguageModel => ({
  ...languageModels[name],
  weightBits: 4.5,
  outputBits: 4.5,
});
const tiny = q40("tinyllama-1.1b");
const llama7 = q40("llama-2-7b");
const llama13 = q40("llama-2-13b");
const llama70 = q40("llama-2-70b");
const llama8 = q40("llama-3-8b");

/** Single-machine compute times from the README. Up to version 0.11 the output matrix is slower than its size implies. */
const [pi5, pi5OutputBits] = fitMachineWithSlowOutput([
  { model: llama7, ms: 434.84 },
  { model: llama8, ms: 556.67 },
]);
const [vm, vmOutputBits] = fitMachineWithSlowOutput([
  { model: llama7, ms: 101.06 },
  { model: llama13, ms: 182.88 },
  { model: llama70, ms: 907.25 },
]);
/** Only one run is published, so the output matrix's slowdown is taken from the Raspberry Pi 5. */
const pi4 = fitBandwidth({ model: { ...llama7, outputBits: pi5OutputBits }, ms: 1307.94 });
const nuc = fitBandwidth({ model: llama8, ms: 181.43 });

interface Version {
  /** All-reduce operations per layer; each takes two sequential messages. */
  readonly perLayer: number;
  readonly through: "first" | "all";
}
const V01: Version = { perLayer: 4, through: "first" };
const V03: Version = { perLayer: 5, through: "first" };
const V07: Version = { perLayer: 2, through: "first" };
const V12: Version = { perLayer: 2, through: "all" };

type Row = Pick<PublishedRun, "row" | "published" | "source"> &
  Partial<Pick<PublishedRun, "unit" | "reason" | "board">>;

function run(
  { unit = "ms/token", ...row }: Row,
  model: LanguageModel,
  [machines, machine]: readonly [number, MachineSpeed],
  sums: Version,
  network: ClusterNetwork = gigabit,
): PublishedRun {
  const settings = { split: "tensor", states: "i8", sums } as const;
  return { ...row, unit, cluster: { model, machines: Array(machines).fill(machine), network, settings } };
}

const EIGHT_BOARDS_REASON =
  "its cause is not known: one board that is too hot would explain it, a full switch would not (scenarios/studies/cluster-eight-boards.yaml)";
const STRAGGLER_REASON =
  "probably all wait at each sum for the slowest board, which is another one each time; here boards are alike";

const withPi4Output = (model: LanguageModel) => ({ ...model, outputBits: pi5OutputBits });
const pi4Runs = (
  [
    [llama7, 2, "793.69"],
    [llama7, 4, "494.00"],
    [llama7, 8, "588.19"],
    [llama13, 2, "1497.19"],
    [llama13, 4, "848.19"],
    [llama13, 8, "1114.88"],
    [llama70, 8, "4842.81"],
  ] as const
).map(([model, machines, published]) =>
  run(
    {
      row: `distributed-llama 0.1: ${model.name} on ${machines} Raspberry Pi 4`,
      ...{ published, source: README, board: "raspberry-pi-4", ...(machines === 8 && { reason: EIGHT_BOARDS_REASON }) },
    },
    withPi4Output(model),
    [machines, pi4],
    V01,
  ),
);

const pi5Runs = (
  [
    ["0.3", llama7, 2, "341.46", V03, README],
    ["0.3", llama7, 4, "219.08", V03, README],
    ["0.3", llama8, 2, "444.27", V03, README],
    ["0.3", llama8, 4, "331.47", V03, README],
    ["0.7", llama7, 2, "325.46", V07, `${REPOSITORY}, issue 29`],
    ["0.7", llama7, 4, "245.08", V07, `${REPOSITORY}, issue 29`],
    ["0.7", tiny, 2, "59.31", V07, `${REPOSITORY}, pull 64`],
  ] as const
).map(([version, model, machines, published, sums, source]) =>
  run(
    {
      row: `distributed-llama ${version}: ${model.name} on ${machines} Raspberry Pi 5`,
      ...{ published, source, board: "raspberry-pi-5", reason: STRAGGLER_REASON },
    },
    { ...model, outputBits: pi5OutputBits },
    [machines, pi5],
    sums,
  ),
);

const vmRuns = (
  [
    [llama7, 2, "69.69"],
    [llama7, 4, "53.69"],
    [llama13, 2, "115.38"],
    [llama13, 4, "86.81"],
    [llama70, 2, "501.38"],
    [llama70, 4, "293.06"],
  ] as const
).map(([model, machines, published]) =>
  run(
    {
      row: `distributed-llama 0.1: ${model.name} on ${machines} virtual machines`,
      ...{ published, source: README, board: "google-c3d-highcpu-30" },
    },
    { ...model, outputBits: vmOutputBits },
    [machines, vm],
    V01,
    cloud,
  ),
);

const HELLOMATIK = `${REPOSITORY}, discussion 255, quoted by hellomatik.com`;
const tokens = "tokens/s";

export const distributedLlama: readonly PublishedRun[] = [
  ...pi4Runs,
  ...pi5Runs,
  ...vmRuns,
  run(
    {
      row: "distributed-llama 0.16: Qwen 3 30B-A3B on 4 Raspberry Pi 5",
      ...{ published: "13.04", unit: tokens, source: HELLOMATIK, board: "raspberry-pi-5", reason: STRAGGLER_REASON },
    },
    q40("qwen-3-30b-a3b"),
    [4, pi5],
    V12,
  ),
  run(
    {
      row: "distributed-llama 0.16: Llama 3 8B on 4 Raspberry Pi 5",
      ...{ published: "5.70", unit: tokens, source: HELLOMATIK, board: "raspberry-pi-5", reason: STRAGGLER_REASON },
    },
    llama8,
    [4, pi5],
    V12,
  ),
  run(
    {
      row: "distributed-llama 0.16: Llama 3 70B on 8 Raspberry Pi CM5",
      ...{ published: "0.85", unit: tokens, source: "geerlingguy/beowulf-ai-cluster, issue 6" },
      ...{ board: "raspberry-pi-cm5", reason: EIGHT_BOARDS_REASON },
    },
    q40("llama-3-70b"),
    [8, pi5],
    V12,
  ),
  run(
    {
      row: "distributed-llama: Llama 3 8B on 2 NUC",
      ...{ published: "167.91", source: `${REPOSITORY}, issue 179` },
      reason: "its network is not stated; another millisecond for each message would explain it",
    },
    llama8,
    [2, nuc],
    V12,
  ),
  run(
    {
      row: "distributed-llama: Llama 3 8B over Wi-Fi, messages only",
      ...{ published: "459", source: "Z. Li et al., prima.cpp, arXiv 2504.08791, table 3" },
      reason: "the delay of that Wi-Fi is not published; the shortest of others is taken",
    },
    llama8,
    [4, { ...pi5, bytesPerS: 1e18 }],
    V07,
    lowLatencyWifi,
  ),
];
