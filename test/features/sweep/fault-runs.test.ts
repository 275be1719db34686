// Reruns a scenario with the common faults (gateway outage, jamming, loss of the main relay); `harms` holds the effect of each.
// `unheard` counts nodes never heard again, `behind` the nodes routed through the relay, and `strikes` a fault's occurrences.
// The code "1" stands for the simulator's code identity, under which results are stored.
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { runWithFaults } from "../../../src/features/run/fault-runs.ts";
import { runPageJob as drawAgain } from "../../../src/features/run/page-job.ts";
import { runScenarioJob as run } from "../../../src/features/run/run-job.ts";
import { scenarioRun } from "../../../src/features/simulation/opened-run.ts";
import { simulation } from "../../../src/features/simulation/simulation.ts";
import { loadFaultSummary, saveFaultSummary } from "../../../src/features/sweep/fault-summary-file.ts";
import { sweep } from "../../../src/features/sweep/run-sweep.ts";
import { runVariationStudy } from "../../../src/features/sweep/variation-study.ts";
import { concludeStudy } from "../../../src/study/conclusion/conclusion.ts";
import { buildStudyView } from "../../../src/views/study/view.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const SCENARIO = `
title: Line
duration: 5 h
nodes: { count: 4 }
topology: { kind: line, gateway: first, link: { kind: ideal, latency: 5 ms } }
sensor: { kind: vibration, every: 5 min }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
protocols: { mqtt: , deadband: { delta: 1 Hz } }
faults: [{ kind: duplicated, at: 1 min, for: 1 min }]
`;

function resultOf(run) {
  const steps = simulation(run);
  let step = steps.next();
  while (!step.done) step = steps.next();
  return step.value.result;
}

async function runFaultStudy({ study, sites }, request, options) {
  const decision = concludeStudy(study, { isSpent: true });
  return (await runVariationStudy(decision, sites, request, { ...options, faults: true })).broken;
}

function writeScenario(name, text) {
  const file = join(temporary.folder, name);
  writeFileSync(file, text);
  return file;
}

it("the report of a run has the fault table, also when it is regenerated from the folder", async () => {
  const request = { file: writeScenario("kept.yaml", SCENARIO), set: [], seed: undefined };
  const folder = join(temporary.folder, "kept");
  const filesWith = async (withFaults) => {
    return (await run({ request, withFaults, folder }, () => {})).files;
  };
  const files = await filesWith(true);
  expect(files["report.html"]).toContain('data-table="faults"');
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  const page = await drawAgain({ folder }, () => {});
  expect(page["report.html"]).toBe(files["report.html"]);
  expect((await filesWith(false))["report.html"]).not.toContain('data-table="faults"');
});

describe("a run with common faults", async () => {
  const opened = scenarioRun({ file: writeScenario("line.yaml", SCENARIO), set: [], seed: undefined });
  const seen = [];
  const summary = await runWithFaults(opened, resultOf(opened), (other) => {
    const result = resultOf(other);
    seen.push(result);
    return result;
  });

  it("reports the effect of each fault on each protocol, with the same seed", () => {
    expect(summary.protocols.map(({ label }) => label)).toHaveLength(2);
    for (const { harms } of summary.protocols) {
      expect(Object.keys(harms)).toEqual(["gateway", "jam", "relay"]);
      expect(harms.gateway.unheard).toBe(0);
      expect(harms.relay.unheard).toBe(summary.relayLoss.behind);
    }
  });

  it("keeps the scenario's own faults, from which no recovery is measured", () => {
    for (const { faults } of seen) {
      expect(faults[0]).toMatchObject({ kind: "duplicated", recovery: "ignored" });
      expect(faults.slice(1).some(({ recovery }) => recovery !== undefined)).toBe(false);
    }
  });
});

it.each(["2", "[hall, yard]"])("a sweep pairs runs with and without faults by seed: seeds %s", async (seeds) => {
  const file = writeScenario("sweep.yaml", `${SCENARIO}repeat: { seeds: ${seeds} }\n`);
  const folder = join(temporary.folder, `swept-${seeds.length}`);
  const request = { file, seed: undefined, set: [], seeds: undefined };
  const { study } = await sweep(request, folder, "1");
  const view = buildStudyView(study, concludeStudy(study, { isSpent: true }));
  const broken = await runFaultStudy(view, request, { folder, code: "1" });
  const { protocols } = broken;
  saveFaultSummary(folder, { code: "1", broken });
  expect(loadFaultSummary(folder, view)).toEqual(JSON.parse(JSON.stringify(broken)));
  expect(loadFaultSummary(folder, { ...view, study: { ...study, code: "2" } })).toBeUndefined();
  expect(loadFaultSummary(folder, { ...view, sites: [{ best: view.sites[0].best.slice(1) }] })).toBeUndefined();
  expect(protocols.map(({ harms }) => harms.relay.strikes)).toEqual([2, 2]);
});

it("a sweep injects faults with each protocol's best radio settings", async () => {
  const radio = "channel: { environment: ideal }\nradio: { kind: ieee802154, listening: lpl }";
  const file = writeScenario(
    "radios.yaml",
    SCENARIO.replace(/^topology.*$/m, radio).replace(
      "count: 4",
      "count: 2, placement: { kind: grid, spacing: 5 m, columns: 2 }",
    ),
  );
  const folder = join(temporary.folder, "radios");
  const request = { file, seed: undefined, set: ["radio.txPower=0 dBm,-8 dBm"], seeds: undefined };
  const { study } = await sweep(request, folder, "1");
  const bestWith = (...powers) =>
    ["mqtt", "deadband"].map((name, i) => {
      const arm = study.arms.find(
        ({ protocol, choices }) => protocol === name && choices["radio.txPower"] === powers[i],
      );
      return { arm, label: name };
    });
  for (const powers of [
    ["0 dBm", "-8 dBm"],
    ["-8 dBm", "-8 dBm"],
  ]) {
    const { protocols } = await runFaultStudy(
      { study, sites: [{ best: bestWith(...powers), decision: { factors: {} } }] },
      request,
      {
        folder,
        code: "1",
      },
    );
    for (const { harms } of protocols) {
      expect(Object.keys(harms)).toEqual(["gateway", "jam"]);
      // The baseline has the same radio settings, so a minute of jamming changes the energy little.
      // `energyS` is the extra energy, in seconds of fault-free operation.
      expect(Math.abs(harms.jam.energyS)).toBeLessThan(600);
    }
  }
});

it("a relay that the scenario has lost is measured against the intact network, in a run and in a sweep", async () => {
  const file = writeScenario("lost.yaml", `${SCENARIO}routing: known`);
  const relayHarms = async (faults) => {
    const request = { file, seed: undefined, set: [`faults=${faults}`, "protocols.mqtt=null"], seeds: undefined };
    const folder = join(temporary.folder, "lost");
    const { study } = await sweep(request, folder, "1");
    const view = buildStudyView(study, concludeStudy(study, { isSpent: true }));
    const reports = [
      await runWithFaults(scenarioRun(request), resultOf(scenarioRun(request)), resultOf),
      await runFaultStudy(view, request, { folder, code: "1" }),
    ];
    return reports.map(({ protocols }) => protocols[0].harms.relay);
  };
  const harms = await relayHarms("[{ who: main-relay, at: 0 s }]");
  for (const { worstPdr } of harms) expect(worstPdr.faulted).toBeLessThan(worstPdr.undisturbed);
  expect(harms).toEqual(await relayHarms("[]"));
});
