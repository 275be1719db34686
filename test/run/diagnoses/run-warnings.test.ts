import { describe, expect, it } from "vitest";
import { textsOf } from "../../support/diagnostics.ts";
import { runText } from "../../support/scenarios.ts";

/** Each batch is a datagram of a dozen frames. */
const SCENE = `
title: Long batches
duration: 20 min
warmup: 3 min
nodes: { count: 3, placement: { kind: grid, spacing: 10 m } }
sensor: { kind: vibration, every: 10 s }
protocols: { coap: { batch: 3 min, payload: json } }
`;

describe("messages with more fragments than the queue holds", () => {
  const resultWith = (queue: number) => runText(SCENE, [`radio.queue=${queue}`]);

  it("are lost, with a warning whose path is radio.queue", () => {
    const { diagnostics, protocols } = resultWith(4);
    expect(protocols.coap!.metrics.deliveryRatio).toBeLessThan(0.5);
    expect(diagnostics.filter(({ level }) => level === "warning")).toMatchObject([
      { code: "queue-full", protocol: "coap", path: "radio.queue" },
    ]);
  });

  it("arrive if the queue is enlarged", () => {
    const { protocols, diagnostics } = resultWith(16);
    const warnings = textsOf({ diagnostics });
    expect(protocols.coap!.metrics.deliveryRatio).toBeGreaterThan(0.9);
    expect(warnings).toEqual([]);
  });
});

describe("a solar panel that supplies less than its node consumes", () => {
  const inMonth = (month: string, set: readonly string[] = []) => {
    const { protocols, diagnostics } = runText(
      `
title: A panel
epoch: 2026-${month}-01
duration: 3 d
nodes: { count: 1, board: rak4631, placement: { kind: grid, spacing: 10 m } }
radio: { kind: lora }
sensor: { kind: vibration, every: 1 h }
battery: { kind: linear, capacity: 3000 mAh, solar: { panel: 1 W, latitude: 52, clearness: 50 % } }
protocols: { send-all: }
`,
      set,
    );
    const warnings = textsOf({ diagnostics });
    const lastsDays = diagnostics.find(({ code }) => code === "solar-shortfall")?.values.lastsDays;
    return {
      warning: warnings.find((text) => text.includes("solar panels")),
      lastsDays,
      ...protocols["send-all"]!.metrics,
    };
  };

  it("gets a warning with both energies, and the lifetime is projected from the deficit", () => {
    const { warning, lastsDays, lifeDays, lowestCharge } = inMonth("12", ["battery.solar.clearness=25 %"]);
    const [, givenKj, takenKj] = /supply ([\d.]+) kJ, and its node consumes ([\d.]+) kJ/u.exec(warning!)!;
    expect(Number(givenKj)).toBeLessThan(Number(takenKj));
    expect(lifeDays!.median).toBeCloseTo(Number(lastsDays), -0.5);
    expect(lifeDays).toMatchObject({ projected: true, atShelfLife: false });
    expect(lowestCharge).toBeGreaterThan(0.8);
    expect(lowestCharge).toBeLessThan(0.97);
    const inSummer = inMonth("06", ["battery.solar.panel=3 W"]);
    expect(inSummer).toMatchObject({ warning: undefined, lifeDays: { atShelfLife: true } });
  });
});
