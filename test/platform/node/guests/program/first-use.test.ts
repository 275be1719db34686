/**
 * Warnings and behaviour that an existing Node program meets when it is first simulated. `runCode` runs JavaScript on simulated nodes,
 * by node name or else on node-1; `sim` is the simulator's API, and `lines` is what node-1 logged.
 */
import { describe, expect, it } from "vitest";
import { runCode } from "./run-code.ts";

describe("a program's warnings", () => {
  const warningsOf = (changes) => {
    const parts = { port: 1883, publish: "sim.published(sample)", origin: "node-1", ...changes };
    const { world } = runCode(
      {
        "node-1": `sim.onSample((sample) => { ${parts.publish}; });
          require("net").connect(${parts.port}, "node-2").on("error", () => {});`,
        "node-2": `setTimeout(() => { require("net").createServer().listen(1883); sim.deliver("${parts.origin}", 1, 1); }, 2000);`,
      },
      { seconds: 120 },
    );
    return world.guests.diagnostics();
  };

  it("are absent for a correct setup, even if the server starts late", () => expect(warningsOf({})).toEqual([]));

  it.each([
    [{ port: 1884 }, { code: "no-tcp-server", values: { port: 1884 } }],
    [{ publish: "" }, { code: "nothing-published" }],
    [{ origin: "sensor-7" }, { code: "unknown-origin", values: { origin: "sensor-7" } }],
  ])("name what is missing: %j", (changes, expected) => {
    expect(warningsOf(changes)).toMatchObject([expected]);
  });
});

it("timestamps events in virtual time, but not those outside a program", () => {
  const { lines } = runCode(`let event;
    setTimeout(() => { event = new (class extends Event {})("x"); }, 1000);
    AbortSignal.timeout(2000).onabort = (abort) => log(event.timeStamp, abort.timeStamp, abort instanceof Event);`);
  expect(lines).toEqual(["1000 2000 true"]);
  const beforeMs = performance.now();
  expect(new Event("x").timeStamp).toBeGreaterThanOrEqual(beforeMs);
});
