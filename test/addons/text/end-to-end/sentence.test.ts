import { existsSync, readdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it, onTestFinished } from "vitest";
import { parse } from "yaml";
import { chromiumPath, launch, openPage } from "../../../reports/page/browser.ts";
import { writeTinyModel } from "../../../support/tiny-sentence-model.ts";
import { createSite } from "./site.ts";

const FOLDER = "{ kind: sentence, folder: ./model }";
const HUB = "{ kind: sentence, model: test/tiny }";
const GRAPH = "{ kind: network, model: graph/model.json }";
const VECTORS = "inputs/text-vectors.json";
const ONE_SEED = ["--seeds", "1", "--workers", "1"];

describe.each([FOLDER, HUB, GRAPH])("the folders of %s", (encoder) => {
  it("are repeated without the model, the cache and the hub", async () => {
    const { at, hub, call, json, digest, removeModels } = await createSite(encoder);
    const original = await digest("site.yaml", "--out", "run");
    await json("sweep", "site.yaml", ...ONE_SEED, "--set", "protocols.resonance.threshold=0.01,1.9", "--out", "sweep");
    removeModels();
    renameSync(at("run"), at("moved"));
    await json("replay", "moved", "--verify");
    expect(await digest("sweep", "--cell", "0", "--seed", "s")).toBe(original);
    expect([hub.requests.length, existsSync(at("cache"))]).toEqual([0, false]);
    rmSync(at(`moved/${VECTORS}`));
    hub.intercept = (_, response) => response.writeHead(404).end();
    expect((await call("replay", "moved")).code).toBe(2);
  });
});

it("word anchors are stored for every cell, and `validate` fetches no vocabulary", async () => {
  const { at, hub, json, digest, removeModels } = await createSite(`[${HUB}, ${FOLDER}]`);
  const set = (...values: string[]) => values.flatMap((one) => ["--set", `protocols.resonance.alignment.${one}`]);
  expect((await json("validate", "site.yaml", ...set("from=words"))).valid).toBe(true);
  expect([hub.requests.length, existsSync(at("cache/vectors"))]).toEqual([0, false]);
  const original = await digest("site.yaml", ...set("anchors=8", "seed=2"));
  await json("sweep", "site.yaml", ...ONE_SEED, ...set("anchors=4,8", "seed=1,2"), "--out", "sweep");
  removeModels();
  expect(await digest("sweep", "--cell", "3", "--seed", "s")).toBe(original);
  expect([hub.requests.length, existsSync(at("cache"))]).toEqual([0, false]);
});

it("a row's derived copy of an aligned list follows the list's files, in a selection and in a sweep's page", async () => {
  const { call, digest, json } = await createSite(`[${FOLDER}, ${HUB}]`);
  const set = ["--set", "protocols.resonance.alignment.anchors=8", "--set", "protocols.other={ kind: send-all }"];
  const original = await digest("site.yaml", ...set);
  expect(await digest("site.yaml", ...set, "--only", "resonance")).toBe(original);
  await json("sweep", "site.yaml", ...ONE_SEED, ...set, "--only", "resonance", "--out", "sweep");
  expect(await digest("sweep", "--cell", "0", "--seed", "s")).toBe(original);
  expect((await call("report", "sweep", "--with-log")).code).toBe(0);
});

it.skipIf(chromiumPath === undefined)(
  "a page simulates from the stored vectors, which it embeds only with the log",
  async () => {
    const { at, read, json, digest, removeModels } = await createSite(`[${FOLDER}, ${HUB}]`);
    const original = await digest("site.yaml", "--set", "protocols.resonance.alignment.anchors=8", "--out", "run");
    removeModels();
    const browser = await launch();
    onTestFinished(() => browser.close());
    const [[, , , vector]] = JSON.parse(read(`run/${VECTORS}`)).networks[0].texts;
    expect(read("run/report.html").includes(vector)).toBe(false);
    const asking = await openPage(browser, at("run/report.html"));
    await asking.page.click("[data-live=watch]");
    await asking.page.setInputFiles("#live input[type=file]", [at("log.csv"), at(`run/${VECTORS}`)]);
    await asking.page.waitForSelector(".film canvas");
    await asking.page.close();
    await json("report", "run", "--with-log");
    expect(read("run/report.html").includes(vector)).toBe(true);
    const { page, complaints } = await openPage(browser, at("run/report.html"));
    const result = await page.evaluate(`{
    const { scenario, files } = JSON.parse(document.getElementById("live-data").textContent);
    resonance.run(scenario, { files });
  }`);
    expect([result.protocols.resonance.digest, complaints, asking.complaints]).toEqual([original, [], []]);
  },
);

it.each([
  ["minilm", ["oversized-messages", "unreachable-nodes"]],
  [HUB, ["unreachable-nodes"]],
])("before %s is downloaded, `validate` gives the warnings that need no vectors", async (encoder, codes) => {
  const { hub, json, write } = await createSite(encoder);
  const scenario = `
nodes: { count: 2, gateways: 1, placement: { kind: line, spacing: 5 km } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms } }
sensor: { kind: text, file: log.csv }
encoder: ${encoder}
protocols: { resonance: { threshold: 1.9, route: tree, vector: float32 } }`;
  write("far.yaml", scenario);
  const found = (await json("validate", "far.yaml")).diagnostics.map(({ code }) => code);
  const watched = ["high-threshold", "oversized-messages", "unreachable-nodes"];
  expect(watched.filter((code) => found.includes(code))).toEqual(codes);
  expect(hub.requests).toHaveLength(0);
});

it("`validate` downloads nothing; a run records the commit, and then needs no weights", async () => {
  const { at, read, hub, json, digest } = await createSite(HUB);
  expect((await json("validate", "site.yaml", "--set", "repeat.seeds=2")).valid).toBe(true);
  expect((await json("validate", "site.yaml", "--set", `encoder=[minilm, ${HUB}]`, "--backend", "native")).valid).toBe(
    true,
  );
  expect([hub.requests.length, existsSync(at("cache"))]).toEqual([0, false]);
  const cold = await digest("site.yaml", "--out", "run");
  expect(parse(read("run/resolved.yaml")).encoder.revision).toBe(hub.commit);
  rmSync(join(hub.env.HF_HOME, "hub"), { recursive: true });
  hub.requests.length = 0;
  expect(await digest("site.yaml", "--set", `encoder.revision=${hub.commit}`)).toBe(cold);
  expect(hub.requests).toHaveLength(0);
  expect(await digest("site.yaml", "--set", `encoder=${FOLDER}`)).toBe(cold);
  expect(await digest("site.yaml", "--set", "encoder.prompt=query")).not.toBe(cold);
});

it.each([FOLDER, HUB])("a sweep reuses no result of other weights of %s", async (encoder) => {
  const { at, hub, call, json } = await createSite(encoder);
  const sweep = async () => {
    await json("sweep", "site.yaml", ...ONE_SEED, "--out", "sweep");
    return /,([0-9a-f]{16})\b/.exec((await call("results", "sweep")).stdout)![1];
  };
  const first = await sweep();
  writeTinyModel(at("model"), 99);
  hub.commit = "b2".repeat(20);
  rmSync(join(hub.env.HF_HOME, "hub"), { recursive: true, force: true });
  expect(await sweep()).not.toBe(first);
});

it("merged shards hold the vectors of every swept encoder", async () => {
  const { write, read, call, json, digest, removeModels } = await createSite(HUB);
  write("site.yaml", `${read("site.yaml")}sweep: { encoder: [${HUB}, ${FOLDER}], encoder.prompt: [a, b] }\n`);
  for (const shard of [1, 2])
    await json("sweep", "site.yaml", ...ONE_SEED, "--shard", `${shard}/2`, "--out", `s${shard}`);
  removeModels();
  expect((await call("merge", "all", "s1", "s2")).code).toBe(0);
  expect(JSON.parse(read(`all/${VECTORS}`)).networks).toHaveLength(4);
  expect(await digest("all", "--cell", "3", "--seed", "s")).toBe(await digest("all", "--cell", "1", "--seed", "s"));
});

it.skipIf(process.platform === "win32")("an interrupted sweep keeps its finished vectors", async () => {
  const texts = Array.from({ length: 3000 }, (_, i) => `pump ${i} runs hot`);
  const { at, call } = await createSite(FOLDER, texts);
  const running = call("sweep", "site.yaml", ...ONE_SEED);
  const hasVectors = () => readdirSync(at("."), { recursive: true }).some((path) => /^cache.*\.bin$/.test(path));
  while (!hasVectors() && running.child.exitCode === null) await sleep(10);
  running.child.kill("SIGINT");
  await running;
  expect(existsSync(at("out"))).toBe(false);
  const { stderr } = await call("run", "site.yaml");
  expect(Number(/([\d,]+) texts with model/.exec(stderr)![1].replace(",", ""))).toBeLessThan(texts.length);
});

it.each([
  ["sentence", "encoder.model"],
  ["{ kind: sentence, model: test/tiny, folder: model }", "encoder.model"],
  ["{ kind: sentence, folder: model, revision: main }", "encoder.revision"],
  ["{ kind: sentence, folder: graph }", "encoder.folder"],
  ["{ kind: sentence, model: ./model }", "encoder.model"],
])("%s is refused at %s", async (encoder, path) => {
  const { code, stdout } = await (await createSite(encoder)).call("validate", "site.yaml", "--json");
  expect([code, JSON.parse(stdout).problems[0].path]).toEqual([2, path]);
});
