/** Published runs of exo-explore/exo: pipeline and tensor parallelism on Apple computers. */
import { MS_PER_S } from "../../../../../../models/base/units.ts";
import type { LanguageModel } from "../../../protocol/inference/language-model.ts";
import { languageModels } from "../../../protocol/inference/model-catalogue.ts";
import { fitBandwidth, fitMachine } from "../machine-fit.ts";
import { gigabit, type PublishedRun, thunderbolt, thunderboltRdma, wifi } from "../published-run.ts";

const EXO = "exo-explore/exo";
const unit = "tokens/s";

/** MLX quantisation: a 16-bit scale and offset per 64 weights. */
const mlx = (name: "llama-4-scout" | "llama-4-maverick", bits: number): LanguageModel => ({
  ...languageModels[name],
  name: `${languageModels[name].name} in ${bits} bits`,
  weightBits: bits + 0.5,
  outputBits: bits + 0.5,
});
const scout4 = mlx("llama-4-scout", 4);
const scout8 = mlx("llama-4-scout", 8);
const maverick4 = mlx("llama-4-maverick", 4);
const maverick6 = mlx("llama-4-maverick", 6);

const m3Ultra = fitMachine([
  { model: scout4, ms: MS_PER_S / 46.7 },
  { model: scout8, ms: MS_PER_S / 30.3 },
]);

const studios = (machines: number, model: LanguageModel, published: string, split: "pipeline" | "tensor") => ({
  row: `exo: ${model.name} on ${machines} Mac Studios, ${split}`,
  ...({ published, unit, source: `${EXO}, pull 1781`, board: "mac-studio-m3-ultra" } as const),
  cluster: {
    model,
    machines: Array(machines).fill(m3Ultra),
    network: thunderboltRdma,
    settings: split === "tensor" ? { split } : { split, layers: Array(machines).fill(model.layers / machines) },
  },
});

const small = languageModels["llama-3.2-3b"];
const gptOss = languageModels["gpt-oss-120b"];
/** GLM (110 GB). Its shape is a stand-in; only the time of four machines over the fast cable matters. */
const glm = { ...languageModels["qwen-3-235b-a22b"], name: "GLM", layers: 92 };
const GLM_MS = MS_PER_S / 25.4;
/** Subtracted to get the compute time, since messages and handling are simulated. */
const TRANSFER_MS = 4 * (1.8 + 0.02);
const glmStudio = fitBandwidth({ model: glm, ms: GLM_MS - TRANSFER_MS });

const glmRun = (
  where: string,
  published: string,
  users: number,
  network: typeof wifi,
  reason: string,
): PublishedRun => ({
  row: `exo: GLM on 4 Mac Studios, ${where}`,
  ...{ published, unit, source: `${EXO}, issue 2295`, reason },
  cluster: {
    model: glm,
    ...{
      machines: Array(4).fill(glmStudio),
      network,
      settings: { split: "pipeline", layers: [23, 23, 23, 23], users },
    },
  },
});
const NINE_MESSAGES_REASON = "its delay is that of nine messages for each token, where a pipeline of four needs four";
const BUSY_STAGES_REASON =
  "all stages are busy here all the time, which takes a program that never waits for another user's token";

export const exo: readonly PublishedRun[] = [
  {
    row: "exo: Llama 3.2 3B on a MacBook and a Mac mini",
    ...{ published: "24", unit, source: `${EXO}, issue 489` },
    cluster: {
      model: small,
      machines: [20, 40].map((rate) => fitBandwidth({ model: small, ms: MS_PER_S / rate })),
      network: gigabit,
      settings: { split: "pipeline", layers: [14, 14] },
    },
  },
  {
    row: "exo: gpt-oss 120B on two MacBooks Max",
    ...{ published: "68", unit, source: `${EXO}, issue 2070` },
    cluster: {
      model: gptOss,
      machines: [80, 89].map((rate) => fitBandwidth({ model: gptOss, ms: MS_PER_S / rate })),
      network: thunderbolt,
      settings: { split: "pipeline", layers: [18, 18] },
    },
  },
  glmRun("Wi-Fi", "8.7", 1, wifi, NINE_MESSAGES_REASON),
  glmRun("16 users", "69.1", 16, thunderboltRdma, BUSY_STAGES_REASON),
  glmRun("16 users, Wi-Fi", "32.8", 16, wifi, BUSY_STAGES_REASON),
  ...(
    [
      [scout4, "36.8"],
      [scout8, "26.0"],
      [maverick4, "41.6"],
      [maverick6, "33.0"],
    ] as const
  ).map(([model, published]) => ({ ...studios(4, model, published, "pipeline"), isFitted: true }) as const),
  ...(
    [
      [2, scout4, "58.2"],
      [4, scout4, "69.7"],
      [2, scout8, "44.0"],
      [4, scout8, "57.7"],
      [2, maverick4, "67.5"],
      [4, maverick4, "76.1"],
      [2, maverick6, "56.3"],
      [4, maverick6, "69.9"],
    ] as const
  ).map(([machines, model, published]) => studios(machines, model, published, "tensor")),
];
