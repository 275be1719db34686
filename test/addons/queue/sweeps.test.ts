/** The library's sweeps through a real server, compared with local ones. */
import { mkdirSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { afterAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { serveQueue } from "../../../src/addons/queue/worker.ts";
import { sweep } from "../../../src/features/sweep/index.ts";
import { ThreadPool } from "../../../src/platform/node/thread-pool.ts";
import { VECTORS_FILE } from "../../../src/run/store/result-folder.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { EARLIER_TEXTS } from "../../support/earlier-texts.ts";
import { sweepHere } from "../../support/threads-here.ts";
import { writeTinyModel } from "../../support/tiny-sentence-model.ts";
import { redisServer, startServer } from "./server.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const SITE = "duration: 5 min\nnodes: { count: 2 }\ntopology: line\n";

/** Expects equal results and failures. Returns those failures, and the names of the files that the worker received. */
async function compareWithLocal(text: string, options = {}) {
  const file = temporary.write("site.yaml", text);
  const { url } = await startServer();
  const { folder: directory, remove } = temporaryFolder();
  const controller = new AbortController();
  const { promise: connected, resolve: onNote } = Promise.withResolvers<string>();
  const served = serveQueue(url, { cores: 3, trustsCode: true, directory, signal: controller.signal, onNote });
  onTestFinished(async () => {
    controller.abort();
    await served;
    remove();
  });
  // The local sweep blocks this thread, in which the worker's attempt to connect could time out.
  await Promise.race([connected, served]);
  const run = async (where: object) => {
    const notes: string[] = [];
    const result = await sweep(file, { seeds: 2, ...options, ...where, onNote: (note) => notes.push(note) });
    const failures = notes.flatMap((note) => /^Failed: seed \S+ (.*)/s.exec(note)?.[1] ?? []);
    // Suggested commands name the sweep's temporary folder.
    const json = JSON.stringify(result).replaceAll(/resonance-\w{6}\b/g, "FOLDER");
    return { result: JSON.parse(json), failures };
  };
  const local = await run({ workers: 1 });
  const runs = vi.spyOn(ThreadPool.prototype, "run");
  onTestFinished(() => runs.mockRestore());
  expect(await run({ queue: url })).toEqual(local);
  expect(
    runs.mock.calls.filter(([job]) => job.kind !== "probe" && !job.directory.includes(".resonance-worker-")),
  ).toEqual([]);
  const entries = readdirSync(directory, { recursive: true, withFileTypes: true });
  const names = entries.flatMap((entry) => (entry.isFile() && entry.name !== "package.json" ? entry.name : []));
  return { received: [...new Set(names)].sort(), failures: local.failures };
}

describe.skipIf(redisServer === undefined)("a sweep on a queue equals the local one", { timeout: 600_000 }, () => {
  it.each([{ faults: true }, { until: "certain", seeds: 6 }])("with %o", async (options) => {
    await compareWithLocal(
      `${SITE}sensor: { kind: vibration, every: 60 s }\nprotocols: { send-all: , deadband: { delta: 10 Hz } }`,
      options,
    );
  });

  it("with find", async () => {
    const question = "verdict: { require: [overallNrmse <= 0.05] }\nfind: { sensor.every: [5 s, 60 s] }";
    await compareWithLocal(`${SITE}warmup: 0 s\nsensor: { kind: vibration }\nprotocols: [send-all]\n${question}`);
  });

  it("with a module that throws", async () => {
    temporary.write(
      "broken.ts",
      `import { defineProtocol } from "resonance-sim/protocol";
      export default defineProtocol({ summary: "Throws.", node: () => ({ onSample() { throw new Error("broken"); } }) });`,
    );
    const { failures } = await compareWithLocal(
      `${SITE}sensor: { kind: vibration }\nprotocols: { send-all: , own: { from: ./broken.ts } }`,
    );
    expect(failures[0]).toMatch(/^broken\.ts:2/);
  });

  it.each([
    ["{ kind: sentence, folder: ./model }", ["log.csv", "model", basename(VECTORS_FILE)]],
    [
      "{ kind: distilled, texts: earlier.csv, teacher: { kind: sentence, folder: ./model } }",
      ["earlier.csv.model.distilled.json", "log.csv"],
    ],
  ])("with %s, whose network and training texts stay behind", async (encoder, files) => {
    vi.stubEnv("RESONANCE_CACHE", join(temporary.folder, "cache"));
    onTestFinished(() => vi.unstubAllEnvs());
    mkdirSync(join(temporary.folder, "model"), { recursive: true });
    writeTinyModel(join(temporary.folder, "model"));
    temporary.write("earlier.csv", ["text", ...EARLIER_TEXTS].join("\n"));
    temporary.write("log.csv", "timestamp,text\n1767225600,pump hot\n1767225700,valve cold\n1767225900,door stuck\n");
    const { received } = await compareWithLocal(
      `${SITE}sensor: { kind: text, file: log.csv }\nencoder: ${encoder}\nprotocols: [resonance]`,
    );
    expect(received).toEqual(files);
  });
});
