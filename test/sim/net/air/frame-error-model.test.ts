/**
 * A frame is received (`isClear`) if a uniform draw is below its success probability, which is given as a logarithm.
 * `rows` is the matrix of received powers. A transmitter's links from `start` to `split` are those whose receivers can lock on.
 */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { deriveKeyFrom, uniform } from "../../../../models/base/random.ts";
import { allocateEndedReceptions } from "../../../../sim/net/air/channel-types.ts";
import { FrameErrorModel } from "../../../../sim/net/air/frame-error-model.ts";
import { buildRows, type RadioRows } from "../../../../sim/net/air/power-rows.ts";
import { layer } from "../../../../sim/radio/ieee802154/phy.ts";
import { gridRows } from "../../../../src/tools/bench/ns3-experiment.ts";
import { radioKeys } from "../../radio/ieee802154/ns3-grid.ts";

const NODES = 64;
const NOISE_DBM = -100;

describe("the frame error model", () => {
  const sparseRows = gridRows({ nodes: NODES, spacingM: 30, culling: { kind: "none" } });

  /** Many nodes, all one hop apart. */
  const denseRows = buildRows({
    nodes: 520,
    pairsOf: (node, add) => {
      for (let other = node + 1; other < 520; other++) add(other, NOISE_DBM, NOISE_DBM);
    },
    noiseDbm: () => NOISE_DBM,
    lockThresholdDb: -5,
  });
  const BYTES = 50;
  const anyLogProbability = fc.double({ min: -40, max: 0, noNaN: true });

  const createModel = (rows: RadioRows) => {
    const keys = radioKeys("air", rows.nodes).frameError;
    return { rows, keys, model: new FrameErrorModel(layer, rows, keys) };
  };

  /** The decision for a frame at each receiver, and whether it would have been received without interference. */
  function decideReceptions(
    { rows, model }: ReturnType<typeof createModel>,
    { from, startUs, logProbabilities }: { from: number; startUs: number; logProbabilities: readonly number[] },
  ) {
    const first = rows.start[from];
    const end = Math.min(rows.split[from], first + logProbabilities.length);
    const nodes = Int32Array.from(rows.receiver.subarray(first, end));
    const finished = { ...allocateEndedReceptions(nodes.length), nodes, links: nodes.map((_, i) => first + i) };
    finished.logSuccess.set(logProbabilities.slice(0, nodes.length));
    finished.sinceUs.fill(startUs);
    model.decideAll(from, finished, 0, nodes.length);
    return Array.from(nodes, (node, i) => ({
      node,
      logSuccess: logProbabilities[i],
      isClear: finished.isClear[i] === 1,
      arrivesAlone: model.survivesNoiseAlone(from, finished, i, BYTES),
      logSuccessAlone: layer.airtimeUs(BYTES) * layer.success.logPerUs(rows.power[first + i] / rows.noise[node]),
    }));
  }

  test.each([
    ["few", createModel(sparseRows)],
    ["many", createModel(denseRows)],
  ])("uses the documented random draw for (transmitter, receiver, start time), with %s links", async (_, field) => {
    const { rows, keys } = field;
    const anyLogProbabilities = fc.array(anyLogProbability, { minLength: 1, maxLength: 20 });
    await fc.assert(
      fc.property(fc.nat(rows.nodes - 1), fc.nat(2 ** 40), anyLogProbabilities, (from, startUs, logProbabilities) => {
        const receptions = decideReceptions(field, { from, startUs, logProbabilities });
        for (const { node, logSuccess, isClear, arrivesAlone, logSuccessAlone } of receptions) {
          const draw = uniform(deriveKeyFrom(keys.at(from), keys.at(node)), startUs);
          expect(isClear).toBe(draw < Math.exp(logSuccess));
          expect(arrivesAlone).toBe(draw < Math.exp(logSuccessAlone));
        }
      }),
    );
  });

  test("a frame that is received with interference is also received with less", async () => {
    const field = createModel(sparseRows);
    await fc.assert(
      fc.property(
        fc.nat(NODES - 1),
        fc.nat(1e9),
        fc.array(anyLogProbability, { minLength: NODES }),
        (from, startUs, logProbabilities) => {
          const higher = logProbabilities.map((logSuccess) => logSuccess / 2);
          const better = decideReceptions(field, { from, startUs, logProbabilities: higher });
          decideReceptions(field, { from, startUs, logProbabilities }).forEach(({ isClear }, i) => {
            if (isClear) expect(better[i].isClear).toBe(true);
          });
        },
      ),
    );
  });
});
