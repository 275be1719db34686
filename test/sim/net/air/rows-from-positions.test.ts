/**
 * Compares the sparse matrix of received powers (`rows`), built from node positions, with a direct computation for every pair.
 * Powers are integers, in which the noise is `NOISE_UNITS`. Culling omits links far below the noise, and adds their mean power to it.
 */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { fromDecibel, toDecibel } from "../../../../models/base/maths.ts";
import { logDistance, type PathLoss } from "../../../../models/channel/path-loss.ts";
import { distanceM, type Position } from "../../../../models/placement/placement.ts";
import { NOISE_UNITS, type RadioRows, toPowerUnits } from "../../../../sim/net/air/power-rows.ts";
import {
  buildRowsFromPositions,
  type Culling,
  type PositionedField,
} from "../../../../sim/net/air/rows-from-positions.ts";
import { radioKeys } from "../../radio/ieee802154/ns3-grid.ts";

const TRANSMIT_DBM = 3;
const LOCK_DB = -5;

/** For each directed link: its power, and whether the receiver can lock on to it or only sees interference. */
function linksOf(rows: RadioRows): Map<string, string> {
  const { start, split, receiver, power, nodes } = rows;
  const links = new Map<string, string>();
  for (let from = 0; from < nodes; from++)
    for (let edge = start[from]; edge < start[from + 1]; edge++)
      links.set(`${from} ${receiver[edge]}`, `${power[edge]} ${edge < split[from] ? "locks" : "disturbed"}`);
  return links;
}

function expectedLinks({ positions, pathLoss, noiseDbm, culling, ownPowersDbm }: PositionedField): Map<string, string> {
  const links = new Map<string, string>();
  const belowNoiseDb = culling.kind === "none" ? Number.POSITIVE_INFINITY : culling.belowNoiseDb;
  positions.forEach((position, from) => {
    positions.forEach((other, to) => {
      if (to === from) return;
      const power = (ownPowersDbm?.get(from) ?? TRANSMIT_DBM) - pathLoss.lossDb(from, to, distanceM(position, other));
      const units = toPowerUnits(power - noiseDbm[to]);
      if (units === 0 || !(power > noiseDbm[to] - belowNoiseDb)) return;
      links.set(`${from} ${to}`, `${units} ${units > fromDecibel(LOCK_DB) * NOISE_UNITS ? "locks" : "disturbed"}`);
    });
  });
  return links;
}

/** A receiver's noise including culled transmitters, all of them near: their powers summed in node order. */
function expectedNoise({ positions, pathLoss, noiseDbm, culling, ownPowersDbm }: PositionedField, to: number): number {
  if (culling.kind === "none") return NOISE_UNITS;
  let mw = 0;
  positions.forEach((position, from) => {
    if (from === to) return;
    const power =
      (ownPowersDbm?.get(from) ?? TRANSMIT_DBM) - pathLoss.lossDb(from, to, distanceM(position, positions[to]));
    if (!(power > noiseDbm[to] - culling.belowNoiseDb)) mw += fromDecibel(power);
  });
  return NOISE_UNITS + (mw > 0 ? toPowerUnits(toDecibel(culling.activity * mw) - noiseDbm[to]) : 0);
}

function pathLossOf(nodes: number, asymmetry: number): PathLoss {
  const settings = { exponent: 3, referenceLoss: 46.6777, referenceDistance: 1, shadowing: 4, asymmetry };
  const keys = radioKeys("field", nodes).listeningPhase;
  return logDistance.build(settings, { nodeKeys: Array.from({ length: nodes }, (_, node) => keys.at(node)) });
}

const cullings = fc.constantFrom<Culling>({ kind: "none" }, { kind: "cut-off", belowNoiseDb: 6, activity: 0.01 });
const anyPositions = fc.array(fc.record({ x: fc.integer({ min: 0, max: 120 }), y: fc.integer({ min: 0, max: 120 }) }), {
  minLength: 2,
  maxLength: 25,
});

interface FieldOptions {
  readonly positions: readonly Position[];
  /** The noise floors of the nodes have three levels, this far apart. */
  readonly noiseStepDb: number;
  readonly asymmetry: number;
  readonly culling: Culling;
}

function fieldOf({ positions, noiseStepDb, asymmetry, culling }: FieldOptions): PositionedField {
  return {
    positions,
    pathLoss: pathLossOf(positions.length, asymmetry),
    transmitPowerDbm: TRANSMIT_DBM,
    noiseDbm: positions.map((_, node) => -95 + (node % 3) * noiseStepDb),
    lockThresholdDb: LOCK_DB,
    culling,
  };
}

test("each direction of a link has its own received power, with symmetric or asymmetric path loss", async () => {
  const options = fc.record({
    positions: anyPositions,
    noiseStepDb: fc.constantFrom(0, 4),
    asymmetry: fc.constantFrom(0, 3),
    culling: cullings,
  });
  await fc.assert(
    fc.property(options, fc.constantFrom(TRANSMIT_DBM, -20, 20), (drawn, ownDbm) => {
      const field = { ...fieldOf(drawn), ownPowersDbm: new Map([[1, ownDbm]]) };
      const rows = buildRowsFromPositions(field);
      expect(linksOf(rows)).toEqual(expectedLinks(field));
      for (let node = 0; node < rows.nodes; node++) expect(rows.noise[node]).toBe(expectedNoise(field, node));
    }),
    { numRuns: 60 },
  );
});

test("pruning follows the nodes' own powers as it follows the common one", () => {
  const positions = Array.from({ length: 60 }, (_, i) => ({ x: i * 150, y: 0 }));
  const culling: Culling = { kind: "cut-off", belowNoiseDb: 6, activity: 1 };
  const field = fieldOf({ positions, noiseStepDb: 0, asymmetry: 0, culling });
  const common = buildRowsFromPositions({ ...field, transmitPowerDbm: 13 });
  const own = buildRowsFromPositions({ ...field, ownPowersDbm: new Map(positions.map((_, node) => [node, 13])) });
  expect(linksOf(own)).toEqual(linksOf(common));
  expect(own.noise).toEqual(common.noise);
});

test("the comparison detects asymmetric path loss that is treated as symmetric", () => {
  const positions = Array.from({ length: 12 }, (_, i) => ({ x: i * 20, y: 0 }));
  const field = fieldOf({ positions, noiseStepDb: 0, asymmetry: 3, culling: { kind: "none" } });
  const mistaken = { ...field, pathLoss: { ...field.pathLoss, isSymmetric: true } };
  expect(linksOf(buildRowsFromPositions(mistaken))).not.toEqual(expectedLinks(field));
});
