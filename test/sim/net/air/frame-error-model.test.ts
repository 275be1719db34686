/**
 * A frame is received (`isClear`) if a uniform draw is below its success probability, which is given as a logarithm.
 * `rows` is the matrix of received powers, with one row per transmitter.
 */
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { deriveKeyFrom, uniform } from "../../../../models/base/random.ts";
import { allocateEndedReceptions } from "../../../../sim/net/air/channel-types.ts";
import { FrameErrorModel } from "../../../../sim/net/air/frame-error-model.ts";
import type { RadioRows } from "../../../../sim/net/air/power-rows.ts";
import { buildRows } from "../../../../sim/net/air/power-rows.ts";
import { layer } from "../../../../sim/radio/ieee802154/phy.ts";
import { gridRows, radioKeys } from "../../radio/ieee802154/ns3-grid.ts";

const NODES = 64;
const NOISE_DBM = -100;

describe("the frame error model", () => {
  const rows = gridRows({ nodes: NODES, spacingM: 30, culling: { kind: "none" } });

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
  const logs = fc.double({ min: -40, max: 0, noNaN: true });

  const modelOver = (over: RadioRows) => {
    const keys = radioKeys("air", over.nodes).frameError;
    return { over, keys, model: new FrameErrorModel(layer, over, keys) };
  };

  /** The decision for a frame at each receiver, and whether it would have been received without interference. */
  function decideReceptions(
    { over, model }: ReturnType<typeof modelOver>,
    from: number,
    startUs: number,
    logProbabilities: readonly number[],
  ) {
    const first = over.start[from];
    const nodes = Int32Array.from(
      over.receiver.subarray(first, Math.min(over.split[from], first + logProbabilities.length)),
    );
    const finished = { ...allocateEndedReceptions(nodes.length), nodes, links: nodes.map((_, i) => first + i) };
    finished.logSuccess.set(logProbabilities.slice(0, nodes.length));
    finished.sinceUs.fill(startUs);
    model.decideAll(from, finished, 0, nodes.length);
    return Array.from(nodes, (node, i) => ({
      node,
      log: logProbabilities[i],
      isClear: finished.isClear[i] === 1,
      arrivesAlone: model.survivesNoiseAlone(from, finished, i, BYTES),
      aloneLog: layer.airtimeUs(BYTES) * layer.success.logPerUs(over.power[first + i] / over.noise[node]),
    }));
  }

  test.each([
    ["few", modelOver(rows)],
    ["many", modelOver(denseRows)],
  ])("uses the documented random draw for (transmitter, receiver, start time), with %s links", (_, field) => {
    const { over, keys } = field;
    const some = fc.array(logs, { minLength: 1, maxLength: 20 });
    fc.assert(
      fc.property(fc.nat(over.nodes - 1), fc.nat(2 ** 40), some, (from, startUs, logProbabilities) => {
        for (const { node, log, isClear, arrivesAlone, aloneLog } of decideReceptions(
          field,
          from,
          startUs,
          logProbabilities,
        )) {
          const draw = uniform(deriveKeyFrom(keys.at(from), keys.at(node)), startUs);
          expect(isClear).toBe(draw < Math.exp(log));
          expect(arrivesAlone).toBe(draw < Math.exp(aloneLog));
        }
      }),
    );
  });

  test("a frame that is received with interference is also received with less", () => {
    const field = modelOver(rows);
    fc.assert(
      fc.property(
        fc.nat(NODES - 1),
        fc.nat(1e9),
        fc.array(logs, { minLength: NODES }),
        (from, startUs, logProbabilities) => {
          const better = decideReceptions(
            field,
            from,
            startUs,
            logProbabilities.map((log) => log / 2),
          );
          decideReceptions(field, from, startUs, logProbabilities).forEach(({ isClear }, i) => {
            if (isClear) expect(better[i].isClear).toBe(true);
          });
        },
      ),
    );
  });
});
