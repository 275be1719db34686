import { describe, expect, it } from "vitest";
import { hasUserCode } from "../../../../src/addons/browser/embed/page-scenario.ts";

const scenarioWith = (entry: string) => `title: User code
duration: 1 min
nodes: { count: 2 }
topology: { kind: complete, link: { kind: ideal, latency: 2 ms } }
sensor: { kind: vibration, every: 10 s }
protocols: { mine: ${entry} }
`;

describe("a protocol in a browser page", () => {
  it.each([
    { entry: "{ program: a.ts }", isUserCode: true },
    { entry: "{ firmware: a.wasm }", isUserCode: true },
    { entry: "{ kind: mqtt }", isUserCode: false },
  ])("counts as user code if it names a program or firmware: $entry", ({ entry, isUserCode }) => {
    expect(hasUserCode(scenarioWith(entry), [])).toBe(isUserCode);
  });
});
