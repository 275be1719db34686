import { describe, expect, it } from "vitest";
import { hasUserCode } from "../../../../src/addons/browser/embed/page-scenario.ts";

const scenarioWith = (entry: string) => `title: Guests
duration: 1 min
nodes: { count: 2 }
topology: { kind: complete, link: { kind: ideal, latency: 2 ms } }
sensor: { kind: vibration, every: 10 s }
protocols: { mine: ${entry} }
`;

describe("the program and firmware keys", () => {
  it("count as user code in browser pages", () => {
    const entries = ["{ program: a.ts }", "{ firmware: a.wasm }", "{ kind: mqtt }"];
    expect(entries.map((entry) => hasUserCode(scenarioWith(entry), []))).toEqual([true, true, false]);
  });
});
