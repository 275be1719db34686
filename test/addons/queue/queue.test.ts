/** A real server between coordinators and workers, whose threads are stubs that answer when the test says so. */
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { openQueue } from "../../../src/addons/queue/coordinator.ts";
import { buildName, HEARTBEAT_MS, SILENCE_MS, TIMEOUT_MS } from "../../../src/addons/queue/messages.ts";
import { sendHeartbeat } from "../../../src/addons/queue/roster.ts";
import { serveQueue } from "../../../src/addons/queue/worker.ts";
import { InputFiles } from "../../../src/platform/node/sweep-inputs.ts";
import { poolThreads } from "../../../src/platform/node/thread-pool.ts";
import { called } from "../../cli/call.ts";
import { SCENARIO, temporaryFolder } from "../../cli/temporary.ts";
import { threadHere } from "../../support/threads-here.ts";
import { freePort } from "../sockets/transport/tcp/mosquitto.ts";
import { delayed, PASSWORD, redisServer, startServer, until } from "./server.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());
const scenario = temporary.write("site.yaml", SCENARIO);
const log = temporary.write("log.csv", "value\n1\n");
const module = temporary.write("own.ts", "export default {};\n");

/** JSON would change these metrics. */
const resultOf = (seed: string) => ({ outcome: { seed, metrics: new Map([[Infinity, Float64Array.of(Number.NaN)]]) } });

let started = [];
beforeEach(() => {
  started = [];
  vi.spyOn(poolThreads, "begin").mockImplementation(() => {
    const thread = threadHere(({ seed }, reply) => {
      const run = {
        seed,
        isStopped: false,
        finish: () => reply(resultOf(seed)),
        exhaustMemory: () => thread.emit("error", { code: "ERR_WORKER_OUT_OF_MEMORY" }),
      };
      thread.once("exit", () => (run.isStopped = true));
      started.push(run);
    });
    return thread;
  });
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});
const nthRun = (index: number) => until(() => started[index]);

function startWorker(url: string, options = {}) {
  const controller = new AbortController();
  const jobs = serveQueue(url, {
    cores: 1,
    trustsCode: false,
    directory: temporary.folder,
    signal: controller.signal,
    onNote() {},
    ...options,
  });
  const stop = () => {
    controller.abort();
    return jobs;
  };
  onTestFinished(stop);
  return { stop };
}

async function startSweep(url: string, input = log) {
  const notes: string[] = [];
  const remote = await openQueue(url, (note) => notes.push(note));
  onTestFinished(() => remote.close());
  const files = new InputFiles(scenario);
  files.read(input);
  const run = (seed: string, signal = new AbortController().signal, settings = {}) =>
    remote.run({ kind: "trial", seed, scenarioJson: JSON.stringify(settings), arms: [] }, files, signal);
  return { remote, run, notes, noteWith: (text: string) => until(() => notes.find((note) => note.includes(text))) };
}

describe.skipIf(redisServer === undefined)("a shared queue", { timeout: 600_000 }, () => {
  it("waits for a late worker, which two sweeps share", async () => {
    const { url } = await startServer();
    const [a, b] = [await startSweep(url), await startSweep(url)];
    const results = Promise.all([a.run("a"), b.run("b")]);
    await a.noteWith("resonance worker");
    const changed = new Promise((resolve) => a.remote.watch(resolve));
    startWorker(url, { cores: 2 });
    await changed;
    expect(a.remote.capacity).toEqual({ workers: 1, cores: 2 });
    for (const index of [1, 0]) (await nthRun(index)).finish();
    expect(await results).toEqual([resultOf("a"), resultOf("b")]);
  });

  it("counts the cores that other sweeps occupy", async () => {
    const { url } = await startServer();
    startWorker(url, { cores: 3 });
    const [a, b] = [await startSweep(url), await startSweep(url)];
    const results = Promise.all([a.run("a1"), a.run("a2"), b.run("b")]);
    await until(() => a.remote.occupiedCores === 1 && b.remote.occupiedCores === 2);
    for (const index of [0, 1, 2]) (await nthRun(index)).finish();
    await results;
    await until(() => a.remote.occupiedCores + b.remote.occupiedCores === 0);
  });

  it("removes an aborted job that waits, and stops one that runs", async () => {
    const { url, client } = await startServer();
    const waitList = `resonance:${await buildName()}:wait`;
    startWorker(url);
    const { run } = await startSweep(url);
    const [running, waiting] = [new AbortController(), new AbortController()];
    const results = Promise.all([run("running", running.signal), run("waiting", waiting.signal)]);
    const first = await nthRun(0);
    await until(() => client.llen(waitList));
    waiting.abort();
    await until(async () => (await client.llen(waitList)) === 0);
    expect(first.isStopped).toBe(false);
    running.abort();
    await until(() => first.isStopped);
    expect(await results).toEqual([undefined, undefined]);
    expect(started).toHaveLength(1);
  });

  it("passes on the job of a worker that leaves", async () => {
    const { url } = await startServer();
    const leaving = startWorker(url);
    const result = (await startSweep(url)).run("a");
    await nthRun(0);
    expect(await leaving.stop()).toBe(0);
    startWorker(url);
    (await nthRun(1)).finish();
    expect(await result).toEqual(resultOf("a"));
  });

  it("sends jobs and files again after the server restarts empty", async () => {
    const { url, client, restartEmpty } = await startServer();
    startWorker(url);
    const result = (await startSweep(url)).run("a");
    await nthRun(0);
    await restartEmpty();
    (await nthRun(1)).finish();
    expect(await result).toEqual(resultOf("a"));
    expect(await client.keys("resonance:chunk:*")).toHaveLength(2); // the manifest and the log
  });

  it("takes the results of many jobs from a distant server in a few round trips", async () => {
    const { url, client } = await startServer();
    const callsOf = async (command: string) =>
      Number(new RegExp(`cmdstat_${command}:calls=(\\d+)`).exec(await client.info("commandstats"))?.[1] ?? 0);
    startWorker(url, { cores: 128 });
    const { run } = await startSweep(await delayed(url, 200));
    const seeds = Array.from({ length: 128 }, (_, seed) => `${seed}`);
    const results = Promise.all(seeds.map((seed) => run(seed)));
    await nthRun(127);
    const [reads, pushes] = [await callsOf("blpop"), await callsOf("rpush")];
    for (const { finish } of started) finish();
    expect(await results).toEqual(seeds.map(resultOf));
    expect((await callsOf("blpop")) - reads).toBeLessThan(32);
    expect([(await callsOf("rpush")) - pushes, started.length]).toEqual([128, 128]);
  });

  it.skipIf(process.platform === "win32")("reports a silent server on both sides, and misses no worker", async () => {
    const { url, signal } = await startServer();
    const workerNotes: string[] = [];
    startWorker(url, { onNote: (note: string) => workerNotes.push(note) });
    await until(() => workerNotes.length > 0);
    const { run, notes, remote } = await startSweep(url);
    const result = run("a");
    await nthRun(0);
    signal("SIGSTOP");
    await until(() => notes.length > 0 && workerNotes.length > 1);
    // By then, the worker's entry is older than its timeout.
    await sleep(TIMEOUT_MS - SILENCE_MS + 2 * HEARTBEAT_MS);
    signal("SIGCONT");
    await sleep(5 * HEARTBEAT_MS);
    expect([notes, remote.capacity.workers]).toEqual([[workerNotes[1]], 1]);
    const finisher = setInterval(() => started.at(-1).finish(), 100);
    expect(await result.finally(() => clearInterval(finisher))).toEqual(resultOf("a"));
  });

  it("retries a job that runs out of memory, and then throws", async () => {
    const { url } = await startServer();
    startWorker(url);
    const { run } = await startSweep(url);
    const retried = run("a");
    (await nthRun(0)).exhaustMemory();
    (await nthRun(1)).finish();
    expect(await retried).toEqual(resultOf("a"));
    const error = run("b").catch((error) => error);
    for (const index of [2, 3]) (await nthRun(index)).exhaustMemory();
    expect(await error).toMatchObject({ name: "InputError", message: expect.stringContaining("max-old-space-size") });
  });

  it.each([
    ["travels", module, {}],
    ["is on the worker's machine", log, { nodes: { board: module } }],
  ])("leaves code that %s to a worker that trusts it", async (_, input, settings) => {
    const { url } = await startServer();
    const wary = startWorker(url);
    const sweep = await startSweep(url, input);
    const result = sweep.run("code", undefined, settings);
    await sweep.noteWith("--trust-code");
    const plain = (await startSweep(url)).run("plain");
    (await nthRun(0)).finish();
    expect(await plain).toEqual(resultOf("plain"));
    startWorker(url, { trustsCode: true });
    (await nthRun(1)).finish();
    expect(await result).toEqual(resultOf("code"));
    expect(await wary.stop()).toBe(1);
  });

  it("names both versions if a worker has another", async () => {
    const { url, client } = await startServer();
    await sendHeartbeat(client, "old", {
      build: "0.1.0-abc",
      host: "old",
      cores: 4,
      busySweepIds: [],
      withdrawals: {},
    });
    const { remote, noteWith } = await startSweep(url);
    expect(await noteWith("0.1.0-abc")).toContain(await buildName());
    expect(remote.capacity.cores).toBe(0);
  });

  it("ends a sweep when the server becomes full", async () => {
    const { url, client } = await startServer();
    const { run } = await startSweep(url);
    await client.config("SET", "maxmemory", "1");
    await expect(run("a")).rejects.toThrow("Raise its maxmemory");
  });

  it("explains an unusable server or a misplaced URL without the password", async () => {
    const { url } = await startServer("--maxmemory-policy", "allkeys-lru");
    for (const [words, remedy] of [
      [[url], "noeviction"],
      [[url.replace("@", "-2@")], ":PASSWORD@"],
      [[url.replace(/\d+$/, `${await freePort()}`)], "valkey-server"],
      [[url.replace("redis", "http")], "redis://HOST:PORT"],
      [[url, url], "--help"],
    ]) {
      const { code, stdout, stderr } = await called("worker", ...words, "--json");
      expect([code, stderr]).toEqual([2, expect.stringContaining(remedy)]);
      expect(stdout + stderr).not.toContain(PASSWORD);
    }
  });

  it.each([1, 2])("refuses a sweep and a worker if the server has no room for connection %i", async (refused) => {
    const { url, client } = await startServer("--maxclients", `${refused}`);
    const isAlone = async () => (await client.info("clients")).includes("connected_clients:1\r");
    await expect(startSweep(url)).rejects.toThrow("maxclients");
    await until(isAlone);
    const options = { cores: 1, directory: temporary.folder, signal: new AbortController().signal, onNote() {} };
    await expect(serveQueue(url, options)).rejects.toThrow("maxclients");
    await until(isAlone);
  });

  it("refuses a user who may not run scripts", async () => {
    const { url } = await startServer("--user", "w", "on", ">p", "~*", "&*", "+@all", "-@scripting");
    const restricted = url.replace(`:${PASSWORD}`, "w:p");
    await expect(startSweep(restricted)).rejects.toThrow("NOPERM");
    const { code, stderr } = await called("worker", restricted);
    expect([code, stderr]).toEqual([2, expect.stringContaining("NOPERM")]);
  });

  it.each([
    ["scripts", "NOPERM", ["acl", "setuser", "default", "-@scripting"], ["acl", "setuser", "default", "+@all"]],
    ["its second connection", "maxclients", ["config", "set", "maxclients", "2"], ["config", "set", "maxclients", "9"]],
  ])("has a worker report that it is later refused %s, and then continue", async (_, refusal, restrict, allow) => {
    const { url, client } = await startServer();
    const notes: string[] = [];
    startWorker(url, { onNote: (note) => notes.push(note) });
    await until(() => notes.length > 0);
    await client.call(...restrict);
    await client.call("client", "kill", "type", "normal");
    await until(() => notes.some((note) => note.includes(refusal)));
    await client.call(...allow);
    const result = (await startSweep(url)).run("a");
    (await nthRun(0)).finish();
    expect(await result).toEqual(resultOf("a"));
  });

  it("hides the password of a URL in the scenario's place", async () => {
    const { url } = await startServer();
    const { code, stdout, stderr } = await called("sweep", url, "--json");
    expect([code, stderr]).toEqual([2, expect.stringContaining("***@")]);
    expect(stdout + stderr).not.toContain(PASSWORD);
  });

  it("takes the URL from the environment, and ends an idle worker", async () => {
    vi.stubEnv("RESONANCE_QUEUE_URL", (await startServer()).url);
    vi.spyOn(process, "cwd").mockReturnValue(temporary.folder);
    const { code, stdout } = await called("worker", "--idle-timeout", "1 s", "--json");
    expect([code, JSON.parse(stdout)]).toEqual([0, { jobs: 0 }]);
  });
});
