// Fits channels to synthetic measurements with known parameters: `SITE` for link tables, `DEVICES` for LoRaWAN uplink logs.
// A check compares measured PDRs with those predicted `before` and `after` calibration; `errorPoints` is the mean absolute error in
// percentage points.
import { describe, expect, it } from "vitest";
import { fitChannel } from "../../../src/features/calibrate/channel-fit.ts";
import { calibrateMeasurements } from "../../../src/features/calibrate/index.ts";
import type { Measurements } from "../../../src/features/calibrate/measurements.ts";
import { minimise } from "../../../src/features/calibrate/minimise.ts";
import { logBelow } from "../../../src/features/calibrate/normal.ts";
import { createTestSite } from "../../../src/features/calibrate/test-radio.ts";
import { DEVICES, linkTest, SITE, uplinkLog } from "./synthetic.ts";

const fitted = (measurements: Measurements, set: string[] = []) =>
  fitChannel(measurements.links, createTestSite(measurements, set));
const expectNear = (found: number | undefined, expected: number, { within }: { within: number }) =>
  expect(Math.abs(found! - expected), `${found} for ${expected}`).toBeLessThan(within);

it("the minimiser finds the minimum of a Rosenbrock valley", () => {
  // The minimum is at (1, 1).
  const rosenbrock = ([x, y]: readonly number[]) => 1e4 * (y - x * x) ** 2 + 100 * (1 - x) ** 2;
  const start = [-1, 2];
  const firstSteps = [0.5, 0.5];
  const halvings = 12;
  const { point } = minimise(rosenbrock, start, firstSteps, halvings);
  expectNear(point[0], 1, { within: 0.05 });
  expectNear(point[1], 1, { within: 0.1 });
});

it("the log of the normal CDF stays accurate beyond underflow", () => {
  expectNear(logBelow(-30.0001), logBelow(-30), { within: 0.01 });
  // ln Φ(−x) ≈ −x²/2 − ln(x·√(2π)).
  expectNear(logBelow(-100), -5005.524, { within: 0.01 });
});

describe("a link table with positions", () => {
  const table = linkTest();

  it("recovers path loss, shadowing and fading", () => {
    const { pathLoss, fadingDb, offsetDb, loss, intervals } = fitted(table);
    const { low, high } = intervals!.exponent!;
    expect(high - low).toBeLessThan(0.6);
    expectNear(pathLoss?.exponent, SITE.exponent, { within: (high - low) / 2 });
    expectNear(pathLoss?.referenceLossDb, SITE.referenceLossDb, { within: 4 });
    expectNear(pathLoss?.shadowingDb, SITE.shadowingDb, { within: 0.7 });
    expectNear(fadingDb, SITE.fadingDb, { within: 0.7 });
    expectNear(offsetDb, 0, { within: 1 });
    expectNear(loss, 0, { within: 0.002 });
  });

  it("underestimates the exponent if links without receptions are omitted", () => {
    const links = table.links.filter(({ samples }) => samples[0].heard > 0);
    expect(fitted({ ...table, links }).pathLoss!.exponent).toBeLessThan(SITE.exponent - 0.5);
  });

  it("takes links that a table omits as weaker than its weakest row, not as silent", () => {
    // Few links are this strong, so the table is larger.
    const table = linkTest({ nodes: 120 });
    const silent = [{ sent: 20, heard: 0 }];
    const links = table.links.map((link) => (link.samples[0].signalDb! >= -90 ? link : { ...link, samples: silent }));
    const diagnostics = [{ code: "assumed", text: "Pairs without a row count as not heard." }] as const;
    const { pathLoss } = fitted({ ...table, links, diagnostics });
    expectNear(pathLoss?.exponent, SITE.exponent, { within: 0.4 });
    expectNear(pathLoss?.shadowingDb, SITE.shadowingDb, { within: 1 });
    expect(fitted({ ...table, links }).pathLoss!.exponent).toBeGreaterThan(SITE.exponent + 0.4);
  });

  it("finds an RSSI offset, or a sensitivity worse than specified", () => {
    const biased = fitted(linkTest({ offsetDb: 6 }));
    expectNear(biased.offsetDb, 6, { within: 1 });
    expectNear(biased.pathLoss?.referenceLossDb, SITE.referenceLossDb, { within: 4 });
    // The specified sensitivity is about 6 dB better than that of the radio which generated the table.
    expectNear(fitted(table, ["radio.sensitivity=-106 dBm"]).offsetDb, 6, { within: 1 });
  });

  it("recovers the channel from loss counts alone", () => {
    const { pathLoss, fadingDb } = fitted(linkTest({ hasLevels: false }));
    expectNear(pathLoss?.referenceLossDb, SITE.referenceLossDb, { within: 4 });
    expectNear(pathLoss?.exponent, SITE.exponent, { within: 0.4 });
    expectNear(pathLoss?.shadowingDb, SITE.shadowingDb, { within: 1.2 });
    expectNear(fadingDb, SITE.fadingDb, { within: 1 });
  });

  it("predicts the links of held-out nodes", () => {
    const [check, ...others] = calibrateMeasurements(table).checks;
    // 25 of the 50 nodes are held out; each point is a directed link between two of them.
    expect(check.split).toBe("nodes");
    expect(check.points).toHaveLength(25 * 24);
    expect(others).toEqual([]);
    expect(check.after.errorPoints).toBeLessThan(check.before.errorPoints / 2);
    expectNear(check.after.goodNeighbours / check.measuredGoodNeighbours, 1, { within: 0.25 });
  });

  it("fits no path loss to links that are all perfect and have no level", () => {
    const { channel, diagnostics } = calibrateMeasurements(linkTest({ nodes: 4, sideM: 2, hasLevels: false }));
    expect(channel.pathLoss).toBeUndefined();
    expect(diagnostics.map(({ code }) => code)).toEqual(["no-weak-links", "no-path-loss"]);
  });
});

it("reproduces a table that cannot be split, and marks the check as in-sample", () => {
  const table = linkTest({ nodes: 10, sideM: 80 });
  const links = table.links.map((link) => ({ ...link, distanceM: undefined }));
  const [check] = calibrateMeasurements({ ...table, links, positions: new Map() }).checks;
  expect(check.split).toBe("none");
  expect(check.after.errorPoints).toBeLessThan(3);
});

it("warns if no link is near the sensitivity threshold", () => {
  const codes = (sideM: number) =>
    calibrateMeasurements(linkTest({ nodes: 5, sideM, offsetDb: 6 })).diagnostics.map(({ code }) => code);
  expect(codes(15)).toContain("no-weak-links");
  expect(codes(60)).not.toContain("no-weak-links");
});

it("reports no prediction error for signal levels without loss counts", () => {
  const table = linkTest({ nodes: 10, sideM: 10 });
  const { checks, diagnostics, channel } = calibrateMeasurements({ ...table, hasLosses: false });
  expect(checks).toEqual([]);
  expect(diagnostics.map(({ code }) => code)).toEqual(["no-losses"]);
  expect(channel.offsetDb).toBe(0);
});

describe("a range walk with counts alone", () => {
  // Drawn with 40.2 dB at 1 m, exponent 2.5, no shadowing and 4 dB of fading.
  const rows = [
    [25, 100],
    [75, 99],
    [125, 96],
    [175, 90],
    [225, 71],
    [275, 53],
  ];
  const links = rows.map(([distanceM, heard]) => ({
    from: `p${distanceM}`,
    to: "base",
    distanceM,
    samples: [{ sent: 100, heard }],
  }));
  const positions = new Map([["base", { x: 0, y: 0 }], ...rows.map(([x]) => [`p${x}`, { x, y: 0 }] as const)]);
  const walk: Measurements = {
    kind: "link-table",
    signal: undefined,
    hasLosses: true,
    links,
    positions,
    diagnostics: [],
  };

  it("holds the loss at 1 m at free space, and fits the rest together", () => {
    const { pathLoss, fadingDb, intervals } = fitted(walk);
    expectNear(pathLoss?.referenceLossDb, 40.2, { within: 0.3 });
    expectNear(pathLoss?.exponent, 2.5, { within: 0.1 });
    expect(intervals!.fadingDb!.low).toBeLessThan(4);
    expectNear(fadingDb, 4, { within: 1.5 });
  });

  it("states the error of the path loss alone, and of one mean for all links", () => {
    const [{ pathLossAlone, oneMeanErrorPoints }] = calibrateMeasurements(walk).checks;
    expect(pathLossAlone!.errorPoints).toBeLessThan(5);
    // The mean absolute deviation of the six counts.
    expectNear(oneMeanErrorPoints, 15.22, { within: 0.01 });
  });
});

describe("an implausible fit", () => {
  const codesOf = (measurements: Measurements) =>
    calibrateMeasurements(measurements).diagnostics.map(({ code }) => code);

  it.each([0.5, 0.95])("uses only the levels if strong links lose %f of their frames", (loss) => {
    const { channel, checks, diagnostics } = calibrateMeasurements(uplinkLog({ loss }));
    expect(diagnostics[0].code).toBe("implausible-losses");
    expect(channel).toMatchObject({ loss: 0, offsetDb: 0 });
    expectNear(channel.links[0].pathLossDb, DEVICES[0].pathLossDb, { within: 0.7 });
    expect(checks).toEqual([]);
  });

  it("warns if levels do not fall with distance", () => {
    const table = linkTest({ nodes: 8, sideM: 10 });
    const links = table.links.map((link) => ({ ...link, samples: [{ sent: 20, heard: 20, signalDb: -60 }] }));
    expect(codesOf({ ...table, links })).toContain("at-limit");
    expect(codesOf(table)).not.toContain("at-limit");
  });

  it("assumes no loss at any level if no link is strong", () => {
    const log = uplinkLog();
    const samples = log.links[2].samples.filter(({ spreadingFactor }) => spreadingFactor === 7);
    const weak = { ...log, links: [{ ...log.links[2], samples }] };
    expect(fitted(weak).loss).toBe(0);
    expect(codesOf(weak)).toContain("no-strong-links");
  });
});

describe("an uplink log", () => {
  it("recovers each link's mean and standard deviation, and the SNR-independent loss", () => {
    const { links, loss } = fitted(uplinkLog({ loss: 0.05 }));
    expectNear(loss, 0.05, { within: 0.015 });
    for (const [i, { pathLossDb, deviationDb }] of DEVICES.entries()) {
      expectNear(links[i].pathLossDb, pathLossDb, { within: 0.7 });
      expectNear(links[i].deviationDb! / deviationDb, 1, { within: 0.1 });
    }
  });

  it("predicts its held-out second half at each radio setting", () => {
    const [{ split, points, before, after }] = calibrateMeasurements(uplinkLog()).checks;
    // 3 devices × 2 radio settings share the 1000 held-out frames of each device.
    expect(split).toBe("time");
    expect(points.map(({ frames }) => frames)).toEqual(Array(6).fill(500));
    expect(after.errorPoints).toBeLessThan(3);
    expect(before.errorPoints).toBeGreaterThan(10);
  });

  it("is not fitted to its second half: a change there shows as prediction error", () => {
    const [{ points, after }] = calibrateMeasurements(uplinkLog({ laterDb: 10 })).checks;
    expect(after.errorPoints).toBeGreaterThan(15);
    const [steady] = calibrateMeasurements(uplinkLog()).checks;
    expect(points.map((one) => one.after)).toEqual(steady.points.map((one) => one.after));
  });

  it("refuses a setting that the log already specifies", () => {
    expect(() => fitted(uplinkLog(), ["radio.txPower=10 dBm"])).toThrow(
      expect.objectContaining({ name: "InputError" }),
    );
  });
});
