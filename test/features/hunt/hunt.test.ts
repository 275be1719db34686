/**
 * A hunt runs trials (variants of a scenario with random faults), and shrinks each distinct failure into a finding.
 * The test protocol's `bug` setting plants a defect. `host.always` asserts a condition; `host.sometimes` counts how often one holds.
 * `called` runs the command line, whose exit code is 1 for a failed check and 2 for bad input.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import threads from "node:worker_threads";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { saveFinding } from "../../../src/features/hunt/finding-files.ts";
import { HuntError, hunt } from "../../../src/features/hunt/index.ts";
import { createTaskServer } from "../../../src/features/hunt/trial-tasks.ts";
import { called } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { threadHere } from "../../support/threads-here.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const PROTOCOL = `import { decodeReading, defineProtocol, encodeReading } from "resonance-sim/protocol";
export default defineProtocol({
  summary: "Sends each reading to the gateway.",
  parameters: { bug: { type: "text", doc: "What goes wrong after a reboot.", default: "none" } },
  node(host, { bug }) {
    const seen = new Set();
    return {
      onSample(block, index, atUs) {
        const timestampMs = Math.floor(atUs / 1000);
        const hasRebooted = timestampMs % 3_600_000 > 60_000 && host.uptimeMs() < 15_000;
        host.sometimes("reboots", hasRebooted);
        host.sometimes("is hot", false);
        host.always("stays up", !(hasRebooted && bug === "always"));
        if (bug === "names") host.always("sample " + timestampMs, false);
        if (hasRebooted && bug === "throws") throw new RangeError("no state");
        while (hasRebooted && bug === "loops");
        if (bug === "spins") host.setTimer(1, 0);
        host.published(block.firstOrdinal + index, timestampMs);
        const next = host.nextHopToGateway();
        if (next !== undefined) host.send(next, encodeReading({ node: host.name, timestampMs, value: 1, hopsLeft: 0 }), 0);
      },
      onTimer: () => host.setTimer(1, 0),
      snapshot: () => [...seen].slice(-8),
      restore: (state) => state.forEach((key) => seen.add(key)),
      onFrame(frame) {
        const reading = decodeReading(frame);
        if (reading === undefined || seen.has(reading.node + reading.timestampMs)) return;
        seen.add(reading.node + reading.timestampMs);
        host.deliver(reading.node, reading.timestampMs, reading.value, 1);
      },
    };
  },
});
`;
mkdirSync(join(temporary.folder, "my code"));
temporary.write("my code/direct.ts", PROTOCOL);
const file = temporary.write(
  "direct.yaml",
  `title: Direct
duration: 5 min
nodes: { count: 4 }
topology: { kind: complete }
sensor: { kind: vibration, every: 10 s }
protocols: { direct: { from: ./my code/direct.ts } }
`,
);
const withBug = (bug: string) => ({ set: [`protocols.direct.bug=${bug}`], runs: 24, throws: false });
const inFolder = (name: string) => join(temporary.folder, name);
// The result without its wall-clock time.
const withoutWallTime = (result: object) => ({ ...result, tookS: 0 });

describe("a hunt with in-process workers", () => {
  const { Worker } = threads;
  /** Called before each job. */
  const beforeJob = vi.fn();
  const useAsWorker = (made: unknown) => {
    Object.assign(threads, { Worker: made });
    syncBuiltinESMExports();
  };
  function workerHere(_: URL, { workerData }: { workerData: { state: Int32Array } }) {
    workerData.state[0] = 1; // its code is loaded
    const serve = createTaskServer();
    return threadHere(async (job, post) => {
      await beforeJob(job);
      post(await serve(job));
    });
  }
  beforeAll(() => useAsWorker(workerHere));
  afterAll(() => useAsWorker(Worker));

  it("reports its coverage, and each `sometimes` that was never true", async () => {
    const result = await hunt(file, { runs: 24, workers: 1 });
    expect(result).toMatchObject({ runs: 24, refused: 0, stoppedBy: "runs", findings: [] });
    expect(result.neverTrue).toEqual(["direct: is hot"]);
    // 24 trials of 5 min.
    expect(result.coverage).toMatchObject({ simulatedS: 24 * 300, protocols: { direct: 24 } });
    expect(result.coverage.sometimes["direct: reboots"]).toBeGreaterThan(0);
    const { down = 0, added = 0, "uptime-wrap": wraps = 0 } = result.coverage.faults;
    expect(result.coverage.sometimes["direct: reboots"]).toBeLessThanOrEqual(down + added + wraps);
  });

  it("gives the same findings for any number and speed of workers, and other coverage with another seed", async () => {
    const alone = await hunt(file, { ...withBug("always"), workers: 1 });
    const firstFailingIndex = alone.findings[0].run - 1;
    // Delays the first failing trial, so that later ones finish before it.
    beforeJob.mockImplementation(({ task, input }) => task === "judge" && input[0] === firstFailingIndex && sleep(200));
    const together = await hunt(file, { ...withBug("always"), workers: 3 }).finally(() => beforeJob.mockReset());
    expect(alone.findings).toMatchObject([{ kind: "always", property: "stays up", faults: 1, isRepeatable: true }]);
    expect(alone.findings[0].count).toBeGreaterThan(1);
    expect(withoutWallTime(together)).toEqual(withoutWallTime(alone));
    const [one, other] = await Promise.all(["1", "2"].map((seed) => hunt(file, { runs: 3, seed })));
    expect(one.coverage).not.toEqual(other.coverage);
  });

  it("lists untried protocols, and counts only assertions that exist", async () => {
    const set = ["protocols.send-all={}"];
    const [oneRun, twoRuns] = [await hunt(file, { set, runs: 1 }), await hunt(file, { set, runs: 2, throws: false })];
    expect(oneRun.untried).toEqual(["send-all"]);
    expect(twoRuns.untried).toEqual([]);
    // Both trials are checked for duplicate deliveries ("twice"), but only the protocol `direct` has assertions.
    expect(twoRuns.coverage.checked).toMatchObject({ twice: 2, always: 1 });
    expect(oneRun.warnings.filter((one) => one.includes("send-all"))).toHaveLength(1);
  });

  it("is split into shards without gap or overlap", async () => {
    const whole = await hunt(file, { runs: 7 });
    const parts = await Promise.all([1, 2].map((part) => hunt(file, { runs: 7, shard: { part, of: 2 } })));
    expect(parts.map(({ runs }) => runs)).toEqual([4, 3]);
    expect(parts[0].coverage.events + parts[1].coverage.events).toBe(whole.coverage.events);
  });

  it("runs a prefix of its seed's trials within a time limit", async () => {
    const timed = await hunt(file, { timeS: 0.05, workers: 2 });
    expect(timed.stoppedBy).toBe("time");
    expect(timed.coverage).toEqual((await hunt(file, { runs: timed.runs })).coverage);
  });

  it("throws a HuntError with its findings and their scenarios", async () => {
    const error = await hunt(file, { ...withBug("throws"), throws: undefined }).catch((cause) => cause);
    expect(error).toBeInstanceOf(HuntError);
    const [{ kind, text, diagram }] = error.result.findings;
    expect(kind).toBe("exception");
    expect(error.message).toContain(text.trimEnd().split("\n").at(-1));
    expect(diagram.steps.length).toBeGreaterThan(0);
  });

  it("writes scenarios that fail from another folder, and replaces no file", async () => {
    const out = inFolder("far/away");
    const words = ["hunt", file, "--runs", "24", "--set", "protocols.direct.bug=always", "--out", out, "--json"];
    const { code, stdout } = await called(...words);
    const [finding] = JSON.parse(stdout).findings;
    expect(code).toBe(1);
    expect((await called("run", finding.file, "--check")).code).toBe(1);
    expect((await called("run", finding.file, "--check", "--set", "protocols.direct.bug=none")).code).toBe(0);
    writeFileSync(finding.file, "edited");
    const { file: second } = saveFinding(out, finding);
    expect(saveFinding(out, finding).file).toBe(second);
    expect(readFileSync(finding.file, "utf8")).toBe("edited");
    expect(readdirSync(out)).toHaveLength(2);
  });

  it("keeps the paths of data files valid in a finding's scenario", async () => {
    const rows = Array.from({ length: 30 }, (_, i) => `${new Date(i * 10_000).toISOString()},${i % 7}`);
    temporary.write("log.csv", `time,value\n${rows.join("\n")}\n`);
    const sensor = { kind: "csv", file: "log.csv", timestamp: "time", value: "value" };
    const scenario = {
      title: "Log",
      nodes: { count: 1 },
      topology: { kind: "line" },
      sensor,
      protocols: { "send-all": {} },
      expect: ["deliveries < 1"],
    };
    const options = { directory: temporary.folder, runs: 1, out: inFolder("deep/down"), throws: false };
    const [finding] = (await hunt(scenario, options)).findings;
    expect(finding).toMatchObject({ kind: "expect", isRepeatable: true });
    expect((await called("run", finding.file!, "--check")).code).toBe(1);
  });

  it("ends a finding's sequence diagram before the time at which the event budget ran out", async () => {
    const set = ["protocols.direct.bug=spins", "check.eventBudget=1000"];
    const [finding] = (await hunt(file, { set, runs: 1, throws: false })).findings;
    expect(finding.kind).toBe("budget");
    expect(finding.diagram!.steps.at(-1)!.atUs).toBeLessThan(finding.atUs!);
  });

  it("keeps a finding when it is interrupted while shrinking", async () => {
    const controller = new AbortController();
    beforeJob.mockImplementation(({ task }) => task === "shrink" && controller.abort());
    const options = { ...withBug("always"), out: inFolder("cut"), signal: controller.signal };
    const result = await hunt(file, options).finally(() => beforeJob.mockReset());
    expect(result).toMatchObject({ stoppedBy: "signal", findings: [{ isShrunk: false }] });
    expect((await called("run", result.findings[0].file!, "--check")).code).toBe(1);
    await expect(hunt(file, options)).rejects.toBe(controller.signal.reason);
  });

  it("stops at its limit of findings", async () => {
    const controller = new AbortController();
    const onProgress = ({ findings }: { findings: number }) => findings > 0 && controller.abort();
    const result = await hunt(file, { ...withBug("names"), workers: 1, signal: controller.signal, onProgress });
    // Each sample fails an assertion with a new name, so one trial reaches the limit of 20 findings per kind.
    expect(result.runs).toBe(1);
    expect(result.findings).toHaveLength(20);
  });

  it("gives up soon if every drawn scenario is invalid", async () => {
    const set = ["faults=[{ kind: down, who: nobody, at: 1 min }]"];
    await expect(hunt(file, { runs: 1e6, set, workers: 1 })).rejects.toMatchObject({ name: "QuestionError" });
  });

  it("stops if a module is edited meanwhile", async () => {
    const module = temporary.write("edited.ts", PROTOCOL);
    const onProgress = () => writeFileSync(module, `${PROTOCOL}// edited\n`);
    const set = [`protocols.direct.from=${module}`];
    await expect(hunt(file, { runs: 9, set, workers: 1, onProgress })).rejects.toMatchObject({ name: "ScenarioError" });
  });

  it.each([
    ["--runs", "0"],
    ["--workers", "0"],
    ["--time", "0 s"],
    ["--shard", "3/2"],
    ["--shard", "5/8", "--runs", "3"],
    ["--set", "nodes.cuont=3"],
    ["--no-code"],
  ])("refuses %s %s, and writes nothing", async (...words) => {
    expect((await called("hunt", file, ...words, "--out", inFolder("refused"))).code).toBe(2);
    expect(existsSync(inFolder("refused"))).toBe(false);
  });

  it("refuses a file as its folder, and ends with 0 if nothing fails", async () => {
    expect((await called("hunt", file, "--runs", "1", "--out", file)).code).toBe(2);
    expect((await called("hunt", file, "--runs", "1", "--out", inFolder("clean"))).code).toBe(0);
  });
});

it("reports an endless loop in a real thread, and stops there", async () => {
  vi.stubEnv("RESONANCE_CALLBACK_LIMIT_S", "0.2");
  const result = await hunt(file, { ...withBug("loops"), workers: 1 }).finally(() => vi.unstubAllEnvs());
  const findings = [{ kind: "crash", protocol: "direct", isShrunk: false, run: result.runs }];
  expect(result).toMatchObject({ stoppedBy: "crash", findings });
});

it("shrinks the crash of a program", async () => {
  temporary.write(
    "trusting.ts",
    `import { createSocket } from "node:dgram";
import { gateway, onSample } from "resonance-sim/node";
const socket = createSocket("udp4");
socket.on("message", (bytes) => JSON.parse(bytes.toString()));
socket.bind(5000);
onSample((sample) => socket.send(JSON.stringify(sample), 5000, gateway));`,
  );
  const scenario = temporary.write(
    "trusting.yaml",
    `title: A gateway that trusts its input
duration: 3 min
nodes: { count: 3 }
topology: { kind: line }
sensor: { kind: vibration, every: 10 s }
protocols: { program: { program: ./trusting.ts } }`,
  );
  const { findings } = await hunt(scenario, { runs: 60, seed: "first", workers: 1, throws: false });
  expect(findings).toMatchObject([{ kind: "crash", isShrunk: true, isRepeatable: true, nodes: 1, faults: 1 }]);
});
