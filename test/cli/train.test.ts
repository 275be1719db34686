/**
 * `resonance train` fits the neural encoder that `SCENARIO` names (model.json). The synthetic recording has 540 windows (segments of a
 * signal) in three states and six groups, a to f. `called` runs the command line; exit code 2 means bad input.
 */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { QuestionError, train } from "../../src/index.ts";
import { textsOf } from "../support/diagnostics.ts";
import { madeUpTable, SCENARIO } from "../support/made-up-models.ts";
import { sweepHere } from "../support/threads-here.ts";
import { called } from "./call.ts";
import { type Ended, launcher, resonance } from "./launch.ts";
import { temporaryFolder } from "./temporary.ts";

sweepHere();

const temporary = temporaryFolder();
afterAll(() => temporary.remove());
const at = (name) => join(temporary.folder, name);
const read = (name) => readFileSync(at(name), "utf8");
const file = at("waves.yaml");
const setting = (...changes) => changes.flatMap((change) => ["--set", change]);

let firstTraining: Ended;
beforeAll(async () => {
  temporary.write("signal.csv", madeUpTable());
  temporary.write("waves.yaml", SCENARIO);
  firstTraining = await called("train", file, "--json");
});

describe("resonance train", () => {
  it("writes the model, and prints its held-out scores and its progress", () => {
    const [{ bytes, training, heldOut, scores }] = JSON.parse(firstTraining.stdout).models;
    expect(firstTraining.code).toBe(0);
    expect(bytes).toEqual(read("model.json").length);
    expect(training).toEqual({ groups: ["b", "c", "e", "f"], windows: 360 });
    expect(heldOut).toEqual({ groups: ["a", "d"], windows: 180 });
    expect(scores.vector.accuracy).toBeGreaterThan(0.95);
    expect(scores.vector.confusion.map((row) => row[0] + row[1] + row[2])).toEqual([60, 60, 60]);
    expect(firstTraining.stderr.trim().split("\n").length).toBeGreaterThanOrEqual(5);
  });

  it("writes the same file from the library", async () => {
    const { models } = await train(file, { set: [`encoder.model=${at("again.json")}`] });
    expect(models[0].scores).toEqual(JSON.parse(firstTraining.stdout).models[0].scores);
    expect(read("again.json")).toBe(read("model.json"));
  });

  it("trains from a program on Node's command line", () => {
    const library = new URL("../../src/features/train/index.ts", import.meta.url);
    const program = `await (await import("${library}")).train("waves.yaml", { set: ["encoder.model=inline.json"] })`;
    execFileSync(process.execPath, ["--input-type=module", "--eval", program], { cwd: temporary.folder });
    expect(read("inline.json")).toBe(read("model.json"));
  });

  it("trains each encoder of the protocols and of the sweep once", async () => {
    const encoder = (name, more) => `{ kind: trained, model: ${name}.json, steps: 2, ${more} }`;
    const own = SCENARIO.replace(/^encoder.*\n/m, "").replace(
      "vector: i8",
      `vector: i8, encoder: ${encoder("own", "seed: 2")}`,
    );
    const swept = `sweep:\n  encoder: [${encoder("a", "weights: int8")}, ${encoder("b", "weights: float")}]\n  sensor.every: [2 s, 4 s]\n`;
    const { models } = await train({ text: own + swept }, { directory: temporary.folder });
    expect(models.map(({ settings }) => settings.weights)).toEqual(["ternary", "int8", "float"]);
    expect(["own", "a", "b"].map((name) => existsSync(at(`${name}.json`)))).toEqual([true, true, true]);
  });

  it("leaves the scenario's own model alone if --set lists other files", async () => {
    const before = read("model.json");
    const { models } = await train(file, { set: ["encoder.steps=2", `encoder.model=${at("c.json")},${at("d.json")}`] });
    expect(models).toHaveLength(2);
    expect(existsSync(at("c.json"))).toBe(true);
    expect(existsSync(at("d.json"))).toBe(true);
    expect(read("model.json")).toBe(before);
  });

  it.each([
    ["two models in one file", "encoder.weights=ternary,int8", "encoder.model"],
    ["to overwrite the recording", `encoder.model=${at("signal.csv")}`, "signal.csv"],
    ["to overwrite the scenario", `encoder.model=${file}`, "waves.yaml"],
    ["a folder as the model", `encoder.model=${temporary.folder}`, "folder"],
    ["a sensor without windows", "sensor={ kind: vibration }", "encoder.kind"],
    ["a scenario without a trained encoder", "encoder={ kind: letter-grams }", "kind: trained"],
  ])("refuses %s, and changes no file", async (_, change, named) => {
    const files = () => readdirSync(temporary.folder).map(read);
    const before = files();
    const { code, stdout, stderr } = await called("train", file, ...setting(change));
    expect(code).toBe(2);
    expect(stdout).toBe("");
    expect(files()).toEqual(before);
    expect(stderr).toContain(named);
  });

  it("refuses zero workers", async () => {
    expect((await called("train", file, "--workers", "0")).code).toBe(2);
    await expect(train(file, { workers: 0 })).rejects.toBeInstanceOf(QuestionError);
  });

  it("throws a QuestionError in the library for a file that is not a model", async () => {
    await expect(train(file, { set: [`encoder.model=${file}`] })).rejects.toBeInstanceOf(QuestionError);
  });

  it("leaves the old model after Ctrl-C", async () => {
    const before = [readdirSync(temporary.folder), read("model.json")];
    const child = spawn(process.execPath, [launcher, "train", file, ...setting("encoder.steps=1000000")]);
    await once(child.stderr, "data");
    child.kill("SIGINT");
    expect((await once(child, "exit"))[0]).toBe(130);
    expect([readdirSync(temporary.folder), read("model.json")]).toEqual(before);
  });

  it("leaves the old model when the library's signal aborts", async () => {
    const [before, controller] = [read("model.json"), new AbortController()];
    const options = {
      set: ["encoder.steps=1000000"],
      signal: controller.signal,
      onProgress: () => controller.abort("stop"),
    };
    await expect(train(file, options)).rejects.toBe("stop");
    expect(read("model.json")).toBe(before);
  });

  it("names the command that installs a missing native back end", () => {
    const hook = `process.getBuiltinModule("module").registerHooks({ resolve(name, context, next) {
      if (name === "@tensorflow/tfjs-node") throw Object.assign(new Error(), { code: "MODULE_NOT_FOUND" });
      return next(name, context);
    } })`;
    const nodeOptions = ["--import", `data:text/javascript,${encodeURIComponent(hook)}`];
    const { code, stderr } = resonance(["train", file, "--backend", "native"], { nodeOptions });
    expect(code).toBe(2);
    expect(stderr).toMatch(/npm install .*@tensorflow\/tfjs-node/);
  });
});

describe("a scenario with a trained encoder", () => {
  const resultWith = async (...changes) =>
    JSON.parse((await called("run", file, "--json", ...setting(...changes))).stdout);

  it("classifies the states with an accuracy of at least 0.9", async () => {
    const { protocols } = await resultWith();
    for (const name of ["label-on-change", "resonance"])
      expect(protocols[name].metrics.accuracy).toBeGreaterThanOrEqual(0.9);
  });

  it.each(["run", "sweep"])(
    "keeps a model that does not fit, and %s names the command that trains it",
    async (verb) => {
      const before = read("model.json");
      const { code, stderr } = await called(
        verb,
        file,
        "--out",
        at(`unfit-${verb}`),
        ...setting("encoder.dimensions=4"),
      );
      expect(code).toBe(2);
      expect(stderr).toContain(`npx resonance train ${file} --set`);
      expect(read("model.json")).toBe(before);
    },
  );

  it("runs float weights on the board beside an accelerator for ternary ones, with a warning", async () => {
    const float = ["encoder.weights=float", "encoder.steps=2", `encoder.model=${at("float.json")}`];
    await train(file, { set: float });
    const chip = "nodes.accelerator=slim-llama";
    const floatOnBoard = await resultWith(...float);
    const floatWithChip = await resultWith(...float, chip);
    const ternaryOnBoard = await resultWith();
    const ternaryWithChip = await resultWith(chip);
    const energyJ = ({ protocols }) => protocols.resonance.metrics.energyJ;
    expect(energyJ(floatWithChip)).toBe(energyJ(floatOnBoard));
    expect(energyJ(ternaryWithChip)).not.toBe(energyJ(ternaryOnBoard));
    expect(textsOf(floatWithChip)).toHaveLength(textsOf(floatOnBoard).length + 2);
    expect(textsOf(ternaryWithChip)).toHaveLength(textsOf(ternaryOnBoard).length);
  });

  it("runs in a sweep", async () => {
    expect((await called("sweep", file, "--seeds", "1", "--out", at("sweep"))).code).toBe(0);
  });

  it("is copied into a result folder", async () => {
    await called("run", file, "--out", at("run"));
    expect(read("run/inputs/model.json")).toBe(read("model.json"));
  });

  it("is the first encoder of break-even", async () => {
    const { encoders, messages } = JSON.parse((await called("break-even", file, "--json")).stdout);
    expect(encoders[0].operations).toBe(JSON.parse(firstTraining.stdout).models[0].scores.vector.operations);
    expect(messages[0].from).toBe("scenario");
  });
});
