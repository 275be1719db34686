/**
 * User code that never returns, exits or loops without letting time pass ends the command with exit code 2 instead of hanging it.
 * `resonance` runs the command line in a child process, and `calledIn` in this one.
 */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import {
  createCallRecord,
  EndlessLoopError,
  watchThread,
} from "../../../../src/platform/node/user-modules/watchdog.ts";
import { calledIn } from "../../../cli/call.ts";
import { resonance } from "../../../cli/launch.ts";
import { projects } from "./project.ts";

const project = projects();
const SCENARIO = `title: Two
seed: s
duration: 1 min
nodes: { count: 2, placement: { kind: grid, spacing: 20 m, columns: 2 } }
channel: { environment: ideal }
sensor: { kind: vibration, every: 10 s }
protocols: { mine: { from: ./mine.ts } }
`;
const withCallbacks = (callbacks: string, files = {}) =>
  project({
    "s.yaml": SCENARIO,
    "mine.ts": `import { readFileSync } from "node:fs"; import { defineProtocol } from "resonance-sim/protocol";
export default defineProtocol({ summary: "A test.", node: (host) => ({ ${callbacks} }) });`,
    ...files,
  });

describe("code that blocks or exits its thread", () => {
  it.each([
    ["run", "for (;;);", "has not returned"],
    ["sweep", "for (;;);", "has not returned"],
    ["run", "process.exit(0);", "ended its thread"],
  ])("ends %s with an error that names module, callback and node: %s", (command, code, cause) => {
    const cwd = withCallbacks(`start() { if (host.isGateway) ${code} }`);
    const ended = resonance([command, "s.yaml"], { cwd, env: { RESONANCE_CALLBACK_LIMIT_S: "0.3" } });
    expect(ended.stderr).toContain(`mine.ts: start() of gateway ${cause}`);
    expect(ended.code).toBe(2);
  });
});

describe("the watchdog", () => {
  /** Watches a thread that is in user code at each of 20 polls. */
  function watch({ cpuSPerPoll, callsPerPoll }: { cpuSPerPoll: number; callsPerPoll: number }) {
    const record = createCallRecord();
    // Element 0 counts the starts and ends of calls, so it is odd during a call.
    record[0] = 1;
    let polls = 0;
    const thread = {
      get threadId() {
        record[0] += 2 * callsPerPoll;
        // −1 is the id of a thread that has ended.
        return ++polls > 20 ? -1 : 1;
      },
      cpuUsage: async () => ({ user: polls * cpuSPerPoll * 1e6, system: 0 }),
    };
    // Polls every millisecond.
    return watchThread(thread, record, 1);
  }

  it("stops one call that keeps computing", () =>
    expect(watch({ cpuSPerPoll: 10, callsPerPoll: 0 })).rejects.toThrow(EndlessLoopError));
  it("allows any number of slow calls", () =>
    expect(watch({ cpuSPerPoll: 10, callsPerPoll: 1 })).resolves.toBeUndefined());
  it("allows a call that gets little CPU time", () =>
    expect(watch({ cpuSPerPoll: 0.1, callsPerPoll: 0 })).resolves.toBeUndefined());
});

describe("sending again when a frame is dropped", () => {
  const resending = (condition: string) =>
    withCallbacks(`left: 200, start() { for (let i = 0; i < 100; i++) host.broadcast(new Uint8Array(8), 0); },
      onSendOutcome() { if (!host.isGateway && ${condition}) host.broadcast(new Uint8Array(8), 0); }`);

  it("is an error if it never ends", async () => {
    const { code, stderr } = await calledIn(resending("true"), "run", "./s.yaml");
    expect(stderr).toMatch(/mine\.ts:3:.*onSendOutcome\(\).*dropped/);
    expect(code).toBe(2);
  });

  it("is allowed if it ends", async () => {
    expect((await calledIn(resending("this.left-- > 0"), "run", "./s.yaml")).code).toBe(0);
  });
});

it("names the module and a file that its result folder lacks", async () => {
  const data = join(project({ "table.txt": "1" }), "table.txt");
  const folder = withCallbacks(`start() { readFileSync(${JSON.stringify(data)}); }`);
  expect((await calledIn(folder, "run", "./s.yaml", "--out", "./out")).code).toBe(0);
  rmSync(data);
  for (const words of [["replay"], ["explain"], ["diff", "./out"]]) {
    const { code, stderr } = await calledIn(folder, ...words, "./out", "--trust-code");
    expect(stderr).toMatch(/mine\.ts:2:.*table\.txt/);
    expect(code).toBe(2);
  }
});
