import { describe, expect, it } from "vitest";
import { hasUserCode } from "../../../../src/addons/browser/embed/page-scenario.ts";
import { SET_NOTICE, simulator } from "../../../../src/addons/browser/embed/page-simulator.ts";

const scenarioWith = (entry: string) => `title: User code
duration: 1 min
nodes: { count: 2 }
topology: { kind: complete, link: { kind: ideal, latency: 2 ms } }
sensor: { kind: vibration, every: 10 s }
protocols: { mine: ${entry} }
`;

it.each(["fans", "fans.zip", "fans/*.csv", "[a.csv, b.csv]"])("a page does not ask for the set %s", async (file) => {
  const set = [`sensor={ kind: windows, file: ${file}, channels: [x], rate: 1 Hz, window: 9 s, state: folder }`];
  const request = { file: "study.yaml", set, seed: undefined };
  expect(await simulator({ text: scenarioWith("send-all"), request, textOf: () => undefined })).toBe(SET_NOTICE);
});

describe("a protocol in a browser page", () => {
  it.each([
    { entry: "{ program: a.ts }", isUserCode: true },
    { entry: "{ firmware: a.wasm }", isUserCode: true },
    { entry: "{ kind: mqtt }", isUserCode: false },
  ])("counts as user code if it names a program or firmware: $entry", ({ entry, isUserCode }) => {
    expect(hasUserCode(scenarioWith(entry), [])).toBe(isUserCode);
  });
});
