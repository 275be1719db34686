import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { listEligible } from "../../src/tools/findings/conclusion-summary.ts";
import { ROW_NAMES } from "../../src/tools/findings/definitions/map.ts";
import { findRival, findUpsets, groupOf } from "../../src/tools/findings/standings.ts";
import { STUDIES } from "../../src/tools/findings/studies.ts";
import { readResults } from "../../src/tools/findings/summary.ts";
import { read } from "../../src/tools/project.ts";

const entry = (more = {}) => ({ state: "counts", limits: [], ...more });
/** It has no ratios, so the paper cannot test a lead again. */
const study = (outcome, leaders, protocols = { "mqtt-sn": entry(), mqtt: entry(), flood: entry() }) => ({
  groups: [{ outcome, leaders, protocols }],
});

describe("a cell of the map", () => {
  const upsetsWith = (varied, held = study("winner", ["mqtt-sn"])) =>
    findUpsets({ near: held, "near-relay": held, "near-loss": varied, "near-alarms": held }, "near", "near").map(
      ({ cause }) => cause,
    );

  it("has the best eligible protocol of the other kind as its rival", () => {
    const protocols = { "mqtt-sn": entry(), tree: entry(), "full-stack": entry({ state: "out" }), flood: entry() };
    expect(findRival(groupOf(study("winner", ["mqtt-sn"], protocols)))).toBe("flood");
  });

  it("holds if the stored leaders are of the same kind", () => {
    expect(upsetsWith(study("winner", ["mqtt"]))).toEqual([]);
  });

  it("is overturned if a protocol of the other kind ties or comes first", () => {
    expect(upsetsWith(study("tie", ["mqtt-sn", "flood"]))).toEqual(["lost"]);
    expect(upsetsWith(study("undecided", [], { flood: entry(), "mqtt-sn": entry() }))).toEqual(["lost"]);
  });

  it("is overturned by an undecided outcome, unless it was undecided itself", () => {
    const open = study("undecided", []);
    expect(upsetsWith(open)).toEqual(["undecided"]);
    expect(upsetsWith(open, open)).toEqual([]);
  });

  it("is overturned if the conclusion marks its winner's mean as beyond a limit", () => {
    const limits = [{ status: "borderline", isMeanBeyond: true }];
    expect(upsetsWith(study("winner", ["mqtt-sn"], { "mqtt-sn": entry({ limits }) }))).toEqual(limits);
  });
});

describe.each(ROW_NAMES)("the outage scenario of %s", (row) => {
  const group = groupOf(readResults()[row]);
  const [reliable, outage] = [row, `${row}-outage`].map((name) => parse(read(STUDIES[name].file)));

  it("has its row's network and limits", () => {
    for (const key of ["nodes", "topology", "radio", "channel", "battery", "sensor", "audience", "verdict"])
      expect(outage[key], key).toEqual(reliable[key]);
  });

  it("has the settings that were tuned for each eligible protocol", () => {
    expect(Object.keys(outage.protocols).sort()).toEqual(listEligible(group).toSorted());
    for (const protocol of listEligible(group))
      for (const [path, value] of Object.entries(group.protocols[protocol].settings)) {
        // A shipped scenario leaves out a stored CCA threshold that the chip lacks.
        const isBelowChip = path.endsWith(".ccaThreshold") && Number.parseFloat(value) < 8;
        expect(
          path.split(".").reduce((part, key) => part[key], outage),
          path,
        ).toEqual(isBelowChip ? undefined : parse(String(value)));
      }
  });
});
