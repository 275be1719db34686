// Changes that leave a scenario's question as it is must leave the choices of `tune` nearly as they are.
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { stringify } from "yaml";
import { meanOf } from "../../../models/base/sums.ts";
import { called } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const intervals = (stepMs: number) => Array.from({ length: 1800 / stepMs + 1 }, (_, i) => `${100 + i * stepMs} ms`);

let sweeps = 0;
async function tune({ latency = "1 s", nrmse = 0.08, stepMs = 300 }) {
  const scenario = {
    title: "A sensor behind a relay",
    duration: "190 min",
    warmup: "70 min",
    nodes: { count: 2, groups: [{ name: "far", who: ["node-2"] }] },
    topology: "line",
    routing: "known",
    radio: { kind: "ieee802154", listening: "lpl", leaves: "lpl", txPower: "0 dBm", retries: 3, ccaThreshold: "8 dB" },
    battery: "cr2032",
    sensor: {
      ...{ kind: "episodes", every: "2 min", baseline: 50, noise: 2 },
      episode: { every: "1 h", lasts: "10 min", magnitude: [15, 30] },
    },
    audience: { tolerance: 6 },
    protocols: { udp: { kind: "deadband" } },
    verdict: {
      by: "lifetime",
      require: [`overallNrmse <= ${nrmse}`, "groups.far.deliveryRatio >= 50 %", `p90 latency <= ${latency}`],
    },
    tune: { seeds: 4, "radio.listening.interval": intervals(stepMs) },
    repeat: { seeds: 4 },
  };
  const file = temporary.write(`${++sweeps}.yaml`, stringify(scenario));
  const folder = join(temporary.folder, `${sweeps}`);
  const { code, stdout, stderr } = await called("sweep", file, "--out", folder, "--json", "--workers", "1");
  expect(code, stderr).toBe(0);
  const { search, arms } = JSON.parse(stdout).study;
  return {
    settings: search.searches[0].settings,
    lifetimeDays: meanOf(arms[0].worlds.map(({ lifeDays }) => lifeDays.firstDead)),
  };
}

describe("the choice of tune", () => {
  const SHARE_MIN = 0.88;
  let usual: Awaited<ReturnType<typeof tune>>;
  beforeAll(async () => {
    usual = await tune({});
  }, 120_000);

  it.each([
    ["a finer ladder", { stepMs: 10 }],
    ["looser limits", { latency: "2 s", nrmse: 0.12 }],
  ])("loses at most 12 %% with %s", async (_, changes) => {
    expect((await tune(changes)).lifetimeDays).toBeGreaterThanOrEqual(SHARE_MIN * usual.lifetimeDays);
  });

  it("changes and loses more under a tighter limit (negative control)", async () => {
    const { settings, lifetimeDays } = await tune({ latency: "150 ms" });
    expect(settings).not.toEqual(usual.settings);
    expect(lifetimeDays).toBeLessThan(SHARE_MIN * usual.lifetimeDays);
  });
});
