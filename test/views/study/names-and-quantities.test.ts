/** How reports name protocols and swept settings, and how they format lifetimes, sizes and missed alarms. */
import { describe, expect, it } from "vitest";
import { formatShare } from "../../../models/base/number-format.ts";
import { capital } from "../../../models/base/text-format.ts";
import type { Board } from "../../../models/board/board.ts";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import { glossaryEntries, namedProtocols } from "../../../reports/protocol-names.ts";
import { builtInCatalogues } from "../../../src/scenario/built-in-catalogues.ts";
import type { MissStatistics } from "../../../src/study/missed-alarms.ts";
import type { ArmSummary } from "../../../src/views/protocols/arm-summary.ts";
import { formatMissed, missedClause } from "../../../src/views/protocols/metric-text.ts";
import { formatSize, formatYears } from "../../../src/views/protocols/primary-metric.ts";
import { SettingNames } from "../../../src/views/study/setting-names.ts";
import { axisOf } from "../../support/studies.ts";

/** Swept settings: a protocol's tuned parameter, and a factor of the deployment. */
const tuned = (path: string, values) => axisOf(path, values, true);
const factor = (path: string, values) => axisOf(path, values, false);

describe("names of protocols", () => {
  const nameOf = (...protocols: readonly (readonly [keyInScenario: string, kind: string])[]) =>
    [...namedProtocols(protocols.map(([protocol, kind]) => ({ protocol, kind }))).values()].map(({ name }) => name);

  it("are readable, and distinguish variants", () => {
    expect(
      nameOf(
        ["mqtt", "mqtt"],
        ["mqtt-compact", "mqtt"],
        ["mqtt-deadband", "mqtt-deadband"],
        ["resonance-tree", "resonance"],
        ["mine", "resonance"],
      ),
    ).toEqual(["MQTT", "MQTT (compact)", "MQTT (deadband)", "Resonance (tree)", "mine"]);
  });

  it("keep the spelling of every computer in the board catalogue", () => {
    const computers = Object.values<Board>(boardCatalogue).filter(({ radios }) => radios.wired !== undefined);
    expect(computers.length).toBeGreaterThan(20);
    for (const board of computers) {
      const written = `${board.name.toLowerCase().replaceAll(" ", "-")}-alone`;
      const [name] = nameOf([written, "inference"]);
      expect(capital(name)).toBe(`${board.name.replaceAll("-", " ")} alone`);
    }
  });

  it("are unique", () => {
    const names = nameOf(["MQTT (x)", "mqtt"], ["mqtt-x", "mqtt"], ["other", "new-kind"]);
    expect(names).toEqual(["MQTT (x)", "MQTT (x) [mqtt-x]", "other"]);
  });

  it("exist for every kind that a scenario may name", () => {
    const kinds = Object.keys(builtInCatalogues.protocols);
    expect(glossaryEntries(kinds)).toHaveLength(kinds.length);
  });
});

describe("settings", () => {
  const axes = [
    tuned("protocols.resonance.threshold", [0.1]),
    tuned("radio.listening.interval", ["125 ms"]),
    factor("channel.pathLoss.exponent", [3]),
    factor("nodes.count", [3]),
  ];
  const names = new SettingNames({ axes, arms: [] });

  it("have the shortest names that distinguish them", () => {
    expect(axes.map(({ paths }) => names.name(paths[0]!))).toEqual([
      "threshold",
      "listening interval",
      "path loss exponent",
      "number of nodes",
    ]);
    const twins = [factor("a.link.delay", [1]), factor("b.link.delay", [1])];
    expect(new SettingNames({ axes: twins, arms: [] }).name("b.link.delay")).toBe("b link delay");
  });

  it("keep the list to which an index belongs", () => {
    const paths = ["faults.0.at", "nodes.groups.1.txPower"];
    const indexed = new SettingNames({ axes: paths.map((path) => factor(path, [1])), arms: [] });
    expect(paths.map((path) => indexed.name(path))).toEqual(["faults[0] at", "groups[1] tx power"]);
  });

  it("are listed with their values", () => {
    expect(names.list({ "radio.listening.interval": "125 ms", "nodes.count": null })).toBe(
      "listening interval 125 ms, number of nodes default",
    );
  });
});

describe("quantities", () => {
  it("are formatted in a suitable unit", () => {
    expect([6.789, 1, 0.13, 0.0006].map(formatYears)).toEqual(["6.8 years", "1 year", "47 days", "5.3 hours"]);
    expect([10, 29.2, Number.POSITIVE_INFINITY].map(formatYears)).toEqual([
      "10 years",
      "more than 10 years",
      "more than 10 years",
    ]);
    expect([442_123, 12, 1_900_000].map(formatSize)).toEqual(["442 kB", "12 B", "1.9 MB"]);
  });

  it("never round a small share to 0 % or a large one to 100 %", () => {
    expect([0, 0.0047, 0.12, 0.996, 1].map((share) => formatShare(share))).toEqual([
      "0 %",
      "0.47 %",
      "12 %",
      "99.6 %",
      "100 %",
    ]);
    const spread = { median: 0, low: 0, high: 0 };
    const all = { spread, interval: undefined, everMissed: undefined };
    expect(formatMissed({ ...all, missed: 0, events: 1, share: 0, alarms: 1 })).toBe("none of 1");
    expect(formatMissed({ ...all, missed: 2, events: 1430, share: 2 / 1430, alarms: 1430 })).toBe(
      "2 of 1,430 (0.14 %)",
    );
  });

  it("count distinct alarms, and omit a percentage that would not match the counts", () => {
    const spread = { median: 0, low: 0, high: 0 };
    // Three distinct `alarms` are replayed as `events`, once for each node and seed.
    const few = { spread, interval: undefined, everMissed: undefined, alarms: 3 };
    const texts = (missed: MissStatistics) => [
      formatMissed(missed),
      missedClause({ missed, arm: { kind: "mqtt" } } as ArmSummary),
    ];
    expect(texts({ ...few, missed: 12, events: 80, share: 0.15 })).toEqual([
      "1 of 3 at times",
      "1 of 3 alarms is missed at times",
    ]);
    expect(texts({ ...few, missed: 16, events: 24, share: 2 / 3 })).toEqual([
      "2 of 3 (67 %)",
      "2 of 3 alarms are missed",
    ]);
  });
});
