// Tables of received powers are shared among builds with the same inputs, and among no others.
import { afterEach, describe, expect, it, vi } from "vitest";
import type { PathLoss } from "../../../models/channel/path-loss.ts";
import type { RadioRows } from "../../../sim/net/air/power-rows.ts";
import { buildRowsFromPositions, type PositionedField } from "../../../sim/net/air/rows-from-positions.ts";
import { run } from "../../../src/run/run.ts";
import { buildWorld } from "../../../src/run/setup/world.ts";
import { RecentRows } from "../../../src/run/site/recent-rows.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const SITE = `
title: a site
duration: 20 s
outOfRange: simulate
nodes: { placement: { kind: file, path: places.csv } }
channel: { pathLoss: { shadowing: 4 dB }, fading: { kind: rician, kFactor: 10 dB } }
sensor: { kind: vibration, every: 1 s }
protocols: { p: { kind: send-all } }
radio: { kind: ieee802154, listening: always-on }
`;
const places = (rows: string) => `name,x,y\n${rows}\nc,0,150\ngateway,0,0\n`;
const FILES: Record<string, string> = {
  "places.csv": places("a,0,10\nb,0,40"),
  "moved.csv": places("a,0,10\nb,1,40"),
  "renamed.csv": places("a,0,10\nz,0,40"),
  "links.csv": "from,to,pathLoss\na,gateway,60\n",
  "weaker.csv": "from,to,pathLoss\na,gateway,70\n",
  "channels.csv": "from,to,channel,pathLoss\na,gateway,11,60\na,gateway,26,80\n",
};
const read = (path: string) => FILES[path.split("/").at(-1)!];
const rowsOf = (...set: string[]) => (buildWorld(scenarioOf(SITE, set), read).world.medium as { rows: RadioRows }).rows;
const dataOf = ({ fading, follow, measuredOn, ...data }: RadioRows) => data;
const replaceGet = (get: RecentRows["get"]) => vi.spyOn(RecentRows.prototype, "get").mockImplementation(get);
afterEach(() => void vi.restoreAllMocks());

const CHANGES = [
  "seed=other",
  "nodes.placement.path=moved.csv",
  "nodes.placement.path=renamed.csv",
  "nodes.groups=[{ who: [a], txPower: -8 dBm }]",
  "nodes.groups=[{ who: [b], txPower: -8 dBm }]",
  "nodes.mobility={ kind: random-waypoint, speed: 1 m/s }",
  "radio.txPower=-4 dBm",
  "radio.sensitivity=-90 dBm",
  "radio.lockThreshold=3 dB",
  "radio={ kind: ble }",
  "channel.pathLoss.exponent=2.5",
  "channel.pathLoss.referenceLoss=45 dB",
  "channel.pathLoss.referenceDistance=2 m",
  "channel.pathLoss.shadowing=5 dB",
  "channel.pathLoss.asymmetry=1 dB",
  "channel.gains={ a: 3 dB }",
  "channel.links.file=links.csv",
  "channel.links.file=weaker.csv",
  "channel.links.file=channels.csv",
];

/** The rows of each change, built after those of the unchanged site. */
const rowsOfChanges = () => CHANGES.map((change) => [dataOf(rowsOf()), dataOf(rowsOf(change))]);

describe("in a scenario", () => {
  it("a kept table equals a fresh one, whichever input changes", () => {
    const kept = rowsOfChanges();
    replaceGet(buildRowsFromPositions);
    const fresh = rowsOfChanges();
    expect(kept).toEqual(fresh);
    for (const [i, [unchanged, changed]] of fresh.entries()) expect(changed, CHANGES[i]).not.toEqual(unchanged);
  });

  it("broken twin: a key without the inputs of the path loss gives stale tables", () => {
    const [right, { get }, own] = [rowsOfChanges(), RecentRows.prototype, new RecentRows()];
    replaceGet((field) => get.call(own, field, undefined));
    expect(rowsOfChanges()).not.toEqual(right);
  });

  it("other settings share a table, but not its fades, while powers alternate", () => {
    const [first, weak] = [rowsOf(), rowsOf("radio.txPower=-4 dBm")];
    const again = rowsOf("radio.listening={ kind: lpl }", "duration=1 h");
    expect(again.power).toBe(first.power);
    expect(again.fading).not.toBe(first.fading);
    expect(rowsOf("radio.txPower=-4 dBm", "radio.retries=1").power).toBe(weak.power);
  });

  it("a run leaves its table unchanged", () => {
    const before = structuredClone(dataOf(rowsOf()));
    run(scenarioOf(SITE), read);
    expect(dataOf(rowsOf())).toEqual(before);
  });
});

describe("the cache", () => {
  const pathLoss: PathLoss = { lossDb: () => 60, meanLossDb: () => 60, fadeDb: 0, isSymmetric: true };
  /** Six links. */
  const field: PositionedField = {
    positions: [0, 1, 2].map((x) => ({ x, y: 0 })),
    pathLoss,
    transmitPowerDbm: 0,
    noiseDbm: [-100, -100, -100],
    lockThresholdDb: 0,
    culling: { kind: "none" },
  };

  it.each([
    [{ fading: { marginDb: 10 } }, { fading: { marginDb: 20 } }],
    [{ culling: { kind: "none" } }, { culling: { kind: "cut-off", belowNoiseDb: 10, activity: 0.1 } }],
    [{ lockThresholdDb: Infinity }, { lockThresholdDb: -Infinity }],
  ])("distinguishes %o from %o", (...changes) => {
    const cache = new RecentRows();
    const [a, b] = changes.map((change) => cache.get({ ...field, ...change } as PositionedField, "same"));
    expect(a.power).not.toBe(b.power);
  });

  it.each([
    { maxLinks: 0, kept: 1 },
    { maxLinks: 12, kept: 3 },
    { maxLinks: Infinity, kept: 16 },
  ])("keeps the last $kept tables with room for $maxLinks links", ({ maxLinks, kept }) => {
    const cache = new RecentRows(maxLinks);
    const built = Array.from({ length: 20 }, (_, i) => cache.get(field, i).power);
    const isKept = built.toReversed().map((power, age) => cache.get(field, 19 - age).power === power);
    expect(isKept.indexOf(false)).toBe(kept);
  });
});
