/** The alarms that a permanent fault leaves out are those that an outage of the same nodes adds. */
import { describe, expect, it } from "vitest";
import { run } from "../../../src/run/run.ts";
import { hasKind } from "../../support/kinds.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const SCENARIO = `
title: crash
nodes: { count: 2, board: raspberry-pi-4, bootSpread: 0 s, samplingPhase: aligned }
topology: complete
protocols: { mqtt: }
`;
/** Both nodes have an alarm in the minutes 20, 50, 80 and 110. */
const LOG = ["timestamp,node,text,value,incident"]
  .concat(
    Array.from({ length: 13 }, (_, step) =>
      [..."ab"].map((node) => `${600 * step},${node},${step % 3 === 2 ? `Smoke,90,I${step}` : "Quiet,10,"}`),
    ).flat(),
  )
  .join("\n");
const TEXTS = "kind: text, file: log.csv, node: node, event: incident";
const SITES = {
  texts: [`sensor={ ${TEXTS} }`, "audience={ who: sink }"],
  incidents: [`sensor={ ${TEXTS}, sharedWithin: 1 min }`, "audience={ who: sink }"],
  readings: ["sensor={ kind: csv, file: log.csv, node: node }", "audience={ who: sink, alarm: { above: 50 } }"],
};

function simulate(set: readonly string[]) {
  const { result } = run(scenarioOf(SCENARIO, [...set]), () => LOG);
  const leftOut = result.diagnostics.find(({ code }) => code === "alarms-left-out")?.values.count;
  return { counted: result.protocols.mqtt.metrics.trueEvents, leftOut };
}

describe.runIf(hasKind("text"))("the alarms of destroyed nodes", () => {
  it.each([
    ["texts", "[a]", [], 3],
    ["texts", "[a]", ["warmup=65 min"], 2],
    ["readings", "[a, b]", [], 6],
    ["incidents", "[a, b]", [], 3],
    ["incidents", "[a]", [], undefined],
  ])("are counted for %s, if %s fail (%j)", (site, who, more, count) => {
    const withFault = (rest: string) =>
      simulate([...SITES[site], ...more, `faults=[{ who: ${who}, at: 35 min${rest} }]`]);
    const [destroyed, down] = [withFault(""), withFault(", for: 3 h")];
    expect([destroyed.leftOut, down.leftOut]).toEqual([count, undefined]);
    expect(destroyed.counted + (count ?? 0)).toBe(down.counted);
  });
});
