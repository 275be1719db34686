/** The distilled encoder through the command line, with a tiny teacher. */
import { existsSync, globSync, renameSync, rmSync } from "node:fs";
import { expect, it } from "vitest";
import { sha256Hex } from "../../../../src/run/store/sha256.ts";
import { EARLIER_TEXTS } from "../../../support/earlier-texts.ts";
import { writeTinyModel } from "../../../support/tiny-sentence-model.ts";
import { createSite } from "./site.ts";

const FOLDER = "{ kind: sentence, folder: ./model }";
const HUB = "{ kind: sentence, model: test/tiny }";
const distilled = (teacher: string) => `{ kind: distilled, texts: earlier.csv, teacher: ${teacher} }`;
const MODEL = "earlier.csv.model.distilled.json";
/** The table reads this as a training text. */
const SHOUTED = EARLIER_TEXTS[0].toUpperCase();

async function siteWithTexts(teacher: string) {
  const site = await createSite(distilled(teacher), [SHOUTED, "pump hot", "valve cold", "door stuck"]);
  site.write("earlier.csv", ["text", ...EARLIER_TEXTS].join("\n"));
  return site;
}

it.each([FOLDER, HUB])(
  "run and sweep train with %s, and their folders need neither it nor the texts",
  async (teacher) => {
    const { at, read, hub, json, digest, removeModels } = await siteWithTexts(teacher);
    const { protocols, diagnostics } = await json("run", "site.yaml", "--out", "run");
    expect(diagnostics.find(({ code }) => code === "training-texts").values).toMatchObject({ seen: 1, total: 4 });
    expect(diagnostics.find(({ code }) => code === "unspelt-words").values).toMatchObject({ unspelt: 0, share: 0 });
    await json("sweep", "site.yaml", "--seeds", "1", "--set", "encoder.pieces=128,4096", "--out", "sweep");
    removeModels();
    for (const file of globSync(at("earlier.*"))) rmSync(file);
    renameSync(at("run"), at("moved"));
    await json("replay", "moved", "--verify");
    expect(await digest("sweep", "--cell", "1", "--seed", "s")).toBe(protocols.resonance.digest);
    expect([hub.requests.length, existsSync(at("cache"))]).toEqual([0, false]);
    const stored = globSync("{moved,sweep}/**/*.*", { cwd: at(".") });
    expect(stored.filter((file) => read(file).includes(EARLIER_TEXTS[1]))).toEqual([]);
  },
);

it("train writes the same bytes on every machine, and a run refuses them once their sources change", async () => {
  const { at, read, write, call, json } = await siteWithTexts(FOLDER);
  const {
    distilled: [table],
  } = await json("train", "site.yaml");
  expect(table).toMatchObject({
    file: MODEL,
    modelBytes: table.pieces * (32 / 4 + 5),
    texts: { training: 360, heldOut: 40 },
  });
  expect(sha256Hex(read(MODEL))).toBe("d05fb9f15406b04f40bb01b7ef5370b88c36ff9ef1d2e6b786ce0043da460b54");
  const exitCode = async (...set: string[]) =>
    (await call("run", "site.yaml", ...set.flatMap((one) => ["--set", one]))).code;
  expect(await exitCode(`encoder.model=${MODEL}`, "encoder.codes=false")).toBe(2);
  write("later.txt", EARLIER_TEXTS.slice(100).join("\n"));
  expect(await exitCode(`encoder.model=${MODEL}`, "encoder.texts=later.txt")).toBe(2);
  expect(await exitCode()).toBe(0);
  writeTinyModel(at("model"), 2);
  expect(await exitCode()).toBe(2);
});

it("a gateway with the teacher reads its vectors without alignment, and one with another model does not", async () => {
  const { at, json } = await siteWithTexts(FOLDER);
  writeTinyModel(at("other"), 2);
  const understood = async (gateway: string) => {
    const set = [`encoder=[${gateway}, ${distilled(FOLDER)}]`, "audience=sink"];
    const { protocols } = await json("run", "site.yaml", ...set.flatMap((one) => ["--set", one]));
    return protocols.resonance.metrics.understoodShare;
  };
  expect(await understood(FOLDER)).toBe(1);
  expect(await understood("{ kind: sentence, folder: ./other }")).toBeLessThan(1);
});

it("a model without its texts supplies its own settings, unless others are written", async () => {
  const { call, digest } = await siteWithTexts(FOLDER);
  const set = ["model=table.json", "pieces=128", "codes=false"].flatMap((one) => ["--set", `encoder.${one}`]);
  const alone = ["site.yaml", "--set", "encoder={ kind: distilled, model: table.json }"];
  const trained = await digest("site.yaml", ...set);
  expect(await digest(...alone)).toBe(trained);
  expect((await call("run", ...alone, "--set", "encoder.codes=true")).code).toBe(2);
});

it("advise trains a missing model", async () => {
  const { at, call } = await siteWithTexts(FOLDER);
  await call("advise", "log.csv", "--encoder", distilled(FOLDER), "--nodes", "2", "--out", "advice");
  expect(existsSync(at(MODEL))).toBe(true);
});
