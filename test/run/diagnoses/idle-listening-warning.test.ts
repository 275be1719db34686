import { describe, expect, it } from "vitest";
import { idleListeningWarnings } from "../../../src/run/diagnoses/idle-listening-warning.ts";
import { DiagnosticTally } from "../../../src/study/diagnostic-tally.ts";
import { withDiagnostics } from "../../../src/study/diagnostics.ts";
import type { Arm, Study } from "../../../src/study/study.ts";
import { runText } from "../../support/scenarios.ts";

const RING = `title: ring
duration: 10 min
nodes: { count: 4 }
topology: { kind: ring, link: { kind: lossy, bitRate: 250 kbit/s } }
sensor: { kind: vibration, every: 10 s }
protocols: { mqtt: , send-all: }
`;
/** The metrics of a protocol that spends `share` of its energy on idle listening. */
const idle = (share: number, { airtimeS = 1 } = {}) => ({
  energyJ: 1,
  energyWithoutIdleListeningJ: 1 - share,
  airtimeS,
});

describe("the idle-listening warning", () => {
  it("is given above 95 % of every protocol's energy, unless bytes are compared", () => {
    const warningsFor = (...protocolsOfOneRun) => idleListeningWarnings(protocolsOfOneRun);
    expect(warningsFor(idle(0.96), idle(0.99))).toHaveLength(1);
    expect(warningsFor(idle(0.94), idle(0.99))).toEqual([]);
    // A run without airtime is compared by bytes.
    expect(warningsFor(idle(1, { airtimeS: 0 }))).toEqual([]);
    expect(warningsFor()).toEqual([]);
  });

  it("appears in a run over a link topology, and not with a radio that sleeps", () => {
    const count = (...set: string[]) =>
      runText(RING, set).diagnostics.filter(({ code }) => code === "idle-listening").length;
    expect(count()).toBe(1);
    expect(count("topology.link=ideal", "radio={ kind: ieee802154 }")).toBe(0);
  });

  it("is given for a sweep in which any combination of factors has it", () => {
    // An arm is one protocol under one combination of factors (`circumstances`); `worlds` holds its metrics per seed, if any.
    const arm = ({ nodes, idleShare }) =>
      ({ circumstances: { "nodes.count": nodes }, worlds: [idle(idleShare), undefined] }) as unknown as Arm;
    const warningsOf = (arms: Arm[]) =>
      withDiagnostics({ arms, seeds: [] } as unknown as Study, new DiagnosticTally()).diagnostics;
    expect(
      warningsOf([
        arm({ nodes: 1, idleShare: 0.5 }),
        arm({ nodes: 2, idleShare: 0.99 }),
        arm({ nodes: 2, idleShare: 0.98 }),
      ]),
    ).toMatchObject([{ code: "idle-listening", values: { swept: ["nodes.count=2"] } }]);
    expect(
      warningsOf([
        arm({ nodes: 1, idleShare: 0.5 }),
        arm({ nodes: 1, idleShare: 0.99 }),
        arm({ nodes: 2, idleShare: 0.5 }),
      ]),
    ).toEqual([]);
  });
});
