import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { EXAMPLE_FILE } from "../../../src/features/sweep/example-file.ts";
import { called } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();

it("a protocol's filter that is tied to a factor is not chosen alone, so the example run is one cell", async () => {
  const { folder, write, remove } = temporaryFolder();
  onTestFinished(remove);
  const file = write(
    "site.yaml",
    `duration: 2 h
nodes: { count: 2, placement: { kind: grid, spacing: 5 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: sleepy-leaf }
sensor: { kind: episodes, every: 10 s, baseline: 20 °C, noise: 0.4 °C, episode: { every: 1 h, lasts: 15 min, magnitude: [3 °C, 8 °C] } }
compare: { deadband: 1 °C, only: [mqtt-sn, resonance] }
protocols: { prediction: { delta: 1 °C } }
sweep: { together: { compare.deadband: [0.5 °C, 2 °C], protocols.prediction.delta: [0.5 °C, 2 °C] } }
`,
  );
  expect((await called("sweep", file, "--seeds", "2", "--out", join(folder, "out"))).code).toBe(0);
  expect(existsSync(join(folder, "out", EXAMPLE_FILE))).toBe(true);
});
