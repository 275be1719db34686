// `channel.environment` is a preset for path loss and fading. `readable` is the resolved scenario as it would be written to a file,
// and a digest is a hash that identifies the outcome of a run.

import { globSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { environments } from "../../models/channel/environments.ts";
import { withSlashes } from "../../src/platform/node/display-path.ts";
import { read, root } from "../../src/tools/project.ts";
import { runText, scenarioOf } from "../support/scenarios.ts";

const REST = "title: t\nduration: 5 min\nsensor: { kind: vibration, every: 5 s }\nprotocols: { send-all: {} }\n";
const PLACED = `${REST}nodes: { count: 4, placement: { kind: grid, spacing: 60 m } }\n`;
const channelOf = (channel, set = []) => scenarioOf(`${PLACED}channel: ${channel}`, set).readable.channel;
const digestOf = (channel) => runText(`${PLACED}channel: ${channel}`).protocols["send-all"].digest;

describe("an environment", () => {
  it.each(Object.entries(environments))("%s expands to the settings listed in the manual", (name, values) => {
    const { source: _, ...settings } = values;
    expect(channelOf(`{ environment: ${name} }`)).toEqual({
      environment: name,
      ...channelOf(JSON.stringify(settings)),
    });
    const cells = [settings.pathLoss, [settings.fading.kFactor], settings.slowFading].flatMap(Object.values);
    expect(read("docs/models/channel.md")).toContain(`| \`${name}\` | ${cells.join(" | ")} |`);
  });

  it("changes the run through its fading, and not through its name", () => {
    const steady = digestOf("{ pathLoss: { shadowing: 7 dB } }");
    expect(digestOf("{ environment: office }")).not.toBe(steady);
    expect(digestOf("{ environment: office, fading: none, slowFading: { deviation: 0 dB } }")).toBe(steady);
  });

  it("is overridden by explicit settings, key by key", () => {
    const set = ["channel.pathLoss.exponent=4", "channel.slowFading.deviation=5 dB", "channel.fading.kFactor=1 dB"];
    expect(channelOf("{ environment: urban }", set)).toMatchObject({
      pathLoss: { exponent: 4, shadowing: "8.2 dB" },
      slowFading: { deviation: "5 dB", correlationTime: "21 h" },
      fading: { kind: "rician", kFactor: "1 dB" },
    });
    const fading = { kind: "log-normal", deviation: "2 dB" };
    expect(channelOf(JSON.stringify({ environment: "urban", fading })).fading).toEqual(fading);
  });

  it("keeps the reference loss of the radio's frequency", () => {
    const { pathLoss } = channelOf("{ environment: urban, pathLoss: log-distance }", ["radio=lora"]);
    // Free-space loss over 1 m at 868 MHz.
    expect(Number.parseFloat(pathLoss.referenceLoss)).toBeCloseTo(31.2, 1);
    expect(pathLoss.exponent).toBe(3.19);
  });

  it("gives a topology its fading only", () => {
    const text = `${REST}nodes: { count: 2 }\ntopology: { kind: line }\nradio: ieee802154\nchannel: { environment: office }`;
    expect(Object.keys(scenarioOf(text).readable.channel)).toEqual(["environment", "fading", "slowFading", "loss"]);
  });

  it.each(["moon", "constructor", "[office]", "office, fading: 3", "office, slowFading: [1]"])(
    "%s is refused",
    (bad) => {
      expect(() => channelOf(`{ environment: ${bad} }`)).toThrow(/channel\.(environment|fading|slowFading)/);
    },
  );

  it("is set in every example with a placement, except benchmarks and reproductions", () => {
    const isIdealised = (text) => text.includes("placement:") && !/environment: (?!ideal)/.test(text);
    expect(
      globSync("scenarios/**/*.yaml", { cwd: root })
        .filter((file) => isIdealised(read(file)))
        .map(withSlashes)
        .sort(),
    ).toEqual([
      "scenarios/findings/published-hour.yaml",
      "scenarios/resonance-stack.yaml",
      "scenarios/studies/published-claims.yaml",
    ]);
  });
});

it("a result without fading points to channel.environment, and one with it cites its source", () => {
  const assumed = (channel) => runText(`${PLACED}channel: ${channel}`, ["duration=10 s"]).assumptions.join("\n");
  expect(assumed("{}")).toContain("channel.environment");
  expect(assumed("{ fading: { kind: rician, kFactor: 6 dB } }")).not.toContain("channel.environment");
  expect(assumed("{ environment: urban }")).toContain(environments.urban.source);
  expect(assumed("{ environment: urban, pathLoss: { exponent: 3 } }")).not.toContain(environments.urban.source);
});
