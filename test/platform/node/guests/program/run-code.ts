/** Runs code as the program of four nodes, without the bundler. */
import { vi } from "vitest";
import { GuestHost } from "../../../../../sim/guest/guest-host.ts";
import { loadProgram } from "../../../../../src/platform/node/guests/program/load-program.ts";
import { S, simulate, treeOf } from "../../../../sim/guest/toy-guest.ts";

const PREAMBLE = `"use strict"; const require = __require, sim = require("resonance-sim/node"), { log } = console;`;

/** `programs` is the code of node-1, or code by node name ("*" for all). Returns the logs by name, and the crashes. */
export function runCode(programs, { seconds = 10, env = {}, samples = 1, ...changes } = {}) {
  const parts = Object.entries(typeof programs === "string" ? { "node-1": programs } : programs);
  const blocks = parts.map(([name, code]) => `if (["*", sim.name].includes("${name}")) {${code}\n}`);
  const locate = (line, column) => ({ file: "app.ts", line, column });
  const node = { file: "app.ts", code: PREAMBLE + blocks.join(""), locate };
  const logs = {};
  const log = vi.spyOn(GuestHost.prototype, "log").mockImplementation(function (text) {
    logs[this.name] = [...(logs[this.name] ?? []), text];
  });
  const crash = vi.spyOn(GuestHost.prototype, "crash");
  try {
    const world = simulate(
      treeOf({ durationUs: seconds * S, ...changes }, { samples }),
      loadProgram({ node }, { env }),
    );
    const crashes = crash.mock.calls.map(([reason, place], i) => ({
      node: crash.mock.contexts[i].name,
      reason,
      place,
    }));
    return { logs, lines: logs["node-1"] ?? [], crashes, world };
  } finally {
    log.mockRestore();
    crash.mockRestore();
  }
}
