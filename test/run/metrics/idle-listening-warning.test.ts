import { describe, expect, it } from "vitest";
import { idleListeningWarnings } from "../../../src/run/metrics/idle-listening-warning.ts";
import type { Arm, Study } from "../../../src/study/study.ts";
import { withStudyWarnings } from "../../../src/study/warnings.ts";
import { runText } from "../../support/scenarios.ts";

const RING = `title: ring
duration: 10 min
nodes: { count: 4 }
topology: { kind: ring, link: { kind: lossy, bitRate: 250 kbit/s } }
sensor: { kind: vibration, every: 10 s }
protocols: { mqtt: , send-all: }
`;
const idle = (share: number, airtimeS = 1) => ({ energyJ: 1, energyWithoutIdleListeningJ: 1 - share, airtimeS });

describe("the idle-listening warning", () => {
  it("is given above 95 % of every protocol's energy, unless bytes are compared", () => {
    // Each group is the protocols of one run. A run without airtime is compared by bytes.
    const groups = [[idle(0.96), idle(0.99)], [idle(0.94), idle(0.99)], [idle(1, 0)], []];
    expect(groups.map((group) => idleListeningWarnings([group]).length)).toEqual([1, 0, 0, 0]);
  });

  it("offers only the settings of the radio in use", () => {
    const settingsOf = (radio: string) => idleListeningWarnings([[idle(1)]], radio)[0]!.match(/radio\.\w+/g);
    expect(["ieee802154", "wifi", "ble"].map(settingsOf)).toEqual([
      ["radio.listening"],
      ["radio.sleep"],
      ["radio.scan"],
    ]);
  });

  it("appears in a run over a link topology, and disappears with its remedy", () => {
    const count = (...set: string[]) => runText(RING, set).warnings.filter((one) => /^Idle listening/.test(one)).length;
    expect([count(), count("topology.link=ideal", "radio={ kind: ieee802154 }")]).toEqual([1, 0]);
  });

  it("is given for a sweep in which any combination of factors has it", () => {
    const arm = (count: number, share: number) =>
      ({ circumstances: { "nodes.count": count }, worlds: [idle(share), undefined] }) as unknown as Arm;
    const warningsOf = (arms: Arm[]) =>
      withStudyWarnings({ arms, seeds: [], warnings: [] } as unknown as Study).warnings;
    expect(warningsOf([arm(1, 0.5), arm(2, 0.99), arm(2, 0.98)])).toHaveLength(1);
    expect(warningsOf([arm(1, 0.5), arm(1, 0.99), arm(2, 0.5)])).toEqual([]);
  });
});
