/** `run` and `sweep` train a model whose file is missing. `SCENARIO` names model.json; exit code 2 means bad input. */
import { existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { trainMissingModels } from "../../../src/features/train/index.ts";
import { sweep, train } from "../../../src/index.ts";
import { called } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { madeUpTable, SCENARIO } from "../../support/made-up-models.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();

const SHORT = SCENARIO.replace("steps: 100", "steps: 3");
let temporary: ReturnType<typeof temporaryFolder>;
let file: string;
const at = (name) => join(temporary.folder, name);
const read = (name) => readFileSync(at(name), "utf8");
const models = () =>
  readdirSync(temporary.folder).filter((name) => name.includes(".json") && name !== ".resonance.json");

beforeEach(() => {
  temporary = temporaryFolder();
  temporary.write("signal.csv", madeUpTable());
  temporary.write("waves.yaml", SHORT);
  file = at("waves.yaml");
});
afterEach(() => temporary.remove());

it("gives a run the model of `train`, once, and keeps stdout for the result", async () => {
  const first = await called("run", file, "--json");
  const second = await called("run", file, "--json");
  expect(JSON.parse(first.stdout).protocols).toEqual(JSON.parse(second.stdout).protocols);
  expect(first.stderr).toContain("model.json");
  expect(second.stderr).not.toContain("Training");
  await train(file, { set: [`encoder.model=${at("explicit.json")}`] });
  expect(read("model.json")).toBe(read("explicit.json"));
});

it("trains only what the command simulates and lacks", async () => {
  temporary.write("waves.yaml", `${SHORT}sweep:\n  encoder.model: [model.json, swept.json]\n`);
  expect((await called("run", file)).code).toBe(0);
  expect(models()).toEqual(["model.json"]);
  const marked = `${read("model.json")}\n`;
  temporary.write("model.json", marked);
  expect((await called("sweep", file, "--out", at("out"))).code).toBe(0);
  expect(models()).toEqual(["model.json", "swept.json"]);
  expect(read("model.json")).toBe(marked);
});

it("trains for the library's sweep, unless its signal aborts", async () => {
  const controller = new AbortController();
  await expect(sweep(file, { signal: controller.signal, onNote: () => controller.abort("stop") })).rejects.toBe("stop");
  expect(models()).toEqual([]);
  await sweep({ text: SHORT }, { directory: temporary.folder });
  expect(models()).toEqual(["model.json"]);
});

it("keeps a model that appears during the training", async () => {
  await train(file, { set: ["encoder.seed=2", `encoder.model=${at("other.json")}`] });
  const request = { file, set: [], seed: undefined };
  await trainMissingModels({ request, command: "run" }, ({ name }) => {
    if (name === "training") temporary.write("model.json", read("other.json"));
  });
  expect(read("model.json")).toBe(read("other.json"));
});

it("refuses a shard until the model exists", async () => {
  const shard = () => called("sweep", file, "--shard", "1/2", "--out", at("shard"));
  const { code, stderr } = await shard();
  expect(code).toBe(2);
  expect(stderr).toContain(`npx resonance train ${file}`);
  expect(models()).toEqual([]);
  expect(existsSync(at("shard"))).toBe(false);
  await train(file);
  expect((await shard()).code).toBe(0);
});

it.each(["run", "sweep"])("lets %s name a missing recording", async (verb) => {
  rmSync(at("signal.csv"));
  const { code, stderr } = await called(verb, file, "--out", at("out"));
  expect(code).toBe(2);
  expect(stderr).toContain("signal.csv");
  expect(models()).toEqual([]);
});
