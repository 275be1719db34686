import { describe, expect, it } from "vitest";
import { answerDiagnostics } from "../../../src/features/answer/index.ts";
import { sweep } from "../../../src/index.ts";
import { metricValue } from "../../../src/run/metrics/metric-value.ts";
import { concludeStudy } from "../../../src/study/conclusion/index.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();

const line = {
  title: "Relays in a line, on tiny batteries",
  duration: "10 min",
  warmup: "1 min",
  nodes: { count: 4 },
  topology: { kind: "line" },
  radio: { kind: "ieee802154", listening: { kind: "lpl", interval: "500 ms" } },
  battery: { kind: "linear", capacity: "0.05 mAh" },
  sensor: { kind: "vibration", every: "30 s" },
  protocols: { mqtt: {}, "send-all": {} },
  repeat: { seeds: 3 },
};
const warnings = ({ diagnostics }) => diagnostics.filter(({ level }) => level === "warning");
const warningCodes = (result) => [...new Set(warnings(result).map(({ code }) => code))];

describe("a sweep of projected lifetimes", () => {
  it("warns of later deaths only if they are asked for", async () => {
    const plain = await sweep(line);
    expect(warningCodes(plain)).toEqual([]);
    const requesting = (metric: string) => warningCodes(answerDiagnostics(plain.study, [], undefined, [metric]));
    expect(requesting("lifeDays.firstDead")).toEqual([]);
    expect(requesting("lifeDays.median")).toEqual(["deaths-projected"]);
    expect(requesting("serviceDays.tenthLost")).toEqual(["life-not-observed"]);
    expect(warningCodes(await sweep({ ...line, verdict: { by: "median lifetime" } }))).toEqual(["deaths-projected"]);
  });

  it("advises Trickle's warm-up, and no shorter one for the drift that it causes", async () => {
    const result = await sweep({
      title: "Trickle still slows down",
      duration: "3 h",
      warmup: "1 h",
      nodes: { count: 4, placement: { kind: "line", spacing: "47 m", gateway: "end" } },
      channel: { environment: "ideal" },
      radio: { kind: "ieee802154", txPower: "0 dBm", listening: { kind: "lpl", interval: "4 s", guard: "2 ms" } },
      routing: "rpl",
      rpl: { minInterval: "60 s", doublings: 12, probeInterval: "off" },
      battery: "cr2032",
      sensor: { kind: "vibration", every: "30 min" },
      protocols: { "mqtt-sn": { qos: -1, payload: "binary" } },
      repeat: { seeds: 6 },
    });
    expect(warnings(result)).toMatchObject([{ code: "not-settled", values: { suggestedWarmupS: 69 * 3600 } }]);
  });
});

describe.each(["service lifetime", "lifeDays.lastDead"])("the objective %s", (by) => {
  it("names the winner of a followed life", async () => {
    const result = await sweep({ ...line, lifetime: "followed", verdict: { by } });
    const [{ outcome, entries }] = concludeStudy(result.study).groups;
    expect([outcome, entries[0].arm.protocol]).toEqual(["winner", "send-all"]);
    expect(warningCodes(result)).toEqual([]);
  });

  it("does not let a protocol win because only its network died within the run", async () => {
    const result = await sweep({ ...line, duration: "120 min", verdict: { by } });
    expect(warnings(result).filter(({ code }) => code === "life-not-observed")).toMatchObject([
      { protocol: "send-all" },
    ]);
    expect(concludeStudy(result.study).groups[0].outcome).toBe("none");
  });
});

it("names a run that ended before its lifetime, where others did not", async () => {
  const by = "lifeDays.lastDead";
  const site = {
    ...line,
    nodes: { count: 1 },
    sensor: undefined,
    traffic: { kind: "poisson", every: "5 s", size: "80 B" },
    protocols: ["send-all"],
    verdict: { by },
  };
  const livesDays = ({ study }) => study.arms[0].worlds.map((run) => metricValue(run, by));
  const [shortest, next] = livesDays(await sweep({ ...site, duration: "12 h" })).toSorted((a, b) => a - b);
  const result = await sweep({ ...site, duration: `${((shortest + next) * 43_200).toFixed(3)} s` });
  expect(warnings(result).find(({ code }) => code === "life-not-observed").values).toMatchObject({
    runs: 2,
    exampleSeed: result.study.seeds[livesDays(result).indexOf(undefined)],
  });
});
