/**
 * TSCH and low-power listening against real nodes. Each row's error has a bound, from its error when the case was added, so that a
 * change of a model that moves it shows. A bound says nothing about whether the row meets its target.
 */
import { afterEach, describe, expect, it, vi } from "vitest";
import { TschLinkLayer } from "../../sim/radio/ieee802154/modes/tsch/link-layer.ts";
import { read } from "../../src/tools/project.ts";
import { compare, missesOf } from "../../src/tools/validation/compare.ts";
import { cc2538 } from "../../src/tools/validation/models/real-nodes/cc2538.ts";
import { cc2650, starOf } from "../../src/tools/validation/models/real-nodes/cc2650.ts";
import { networkRows } from "../../src/tools/validation/models/real-nodes/network-rows.ts";

/** The least and the greatest error, in % of the measured value. */
const BOUNDS = {
  cc2650: {
    "TSCH, every 16 s: PDR": [-1, 1],
    "TSCH, every 16 s: median latency": [-15, 15],
    "TSCH, every 16 s: duty cycle": [-69, -64],
    "TSCH, every 4 s: PDR": [-1, 1],
    "TSCH, every 4 s: median latency": [-15, 15],
    "TSCH, every 4 s: duty cycle": [-65, -60],
    "TSCH, every 1 s: PDR": [-1, 1],
    "TSCH, every 1 s: median latency": [-15, 15],
    "TSCH, every 1 s: duty cycle": [-52, -47],
    "TSCH, every 250 ms: PDR": [5, 15],
    "TSCH, every 250 ms: median latency": [15, 35],
    "TSCH, every 250 ms: duty cycle": [-38, -33],
    "ContikiMAC, every 16 s: PDR": [-1, 1],
    "ContikiMAC, every 16 s: median latency": [-15, 15],
    "ContikiMAC, every 16 s: duty cycle": [-69, -63],
    "ContikiMAC, every 4 s: PDR": [-1, 1],
    "ContikiMAC, every 4 s: median latency": [-15, 15],
    "ContikiMAC, every 4 s: duty cycle": [-46, -36],
    "ContikiMAC, every 1 s: PDR": [-2, 1],
    "ContikiMAC, every 1 s: median latency": [-15, 15],
    "ContikiMAC, every 1 s: duty cycle": [-2, 9],
    "ContikiMAC, every 250 ms: PDR": [85, 100],
    "ContikiMAC, every 250 ms: median latency": [-92, -86],
    "ContikiMAC, every 250 ms: duty cycle": [-22, -12],
    "TSCH, one frame: sending": [-57, -53],
    "TSCH, one frame: receiving": [-55, -51],
    "ContikiMAC, one frame: sending": [-26, -20],
    "ContikiMAC, one frame: receiving": [-41, -34],
    // Controls.
    "TSCH, every 16 s, with the port's time for a cell: duty cycle": [-17, -11],
    "TSCH, every 4 s, with the port's time for a cell: duty cycle": [-18, -12],
    "TSCH, every 1 s, with the port's time for a cell: duty cycle": [-21, -15],
    "TSCH, every 250 ms, with the port's time for a cell: duty cycle": [-25, -19],
    "ContikiMAC, every 16 s, with the logs' time for a check: duty cycle": [-9, 1],
    "ContikiMAC, every 4 s, with the logs' time for a check: duty cycle": [2, 12],
    "ContikiMAC, every 1 s, with the logs' time for a check: duty cycle": [22, 32],
    "ContikiMAC, every 250 ms, with the logs' time for a check: duty cycle": [-4, 6],
    "ContikiMAC, every 250 ms, with no bursts: PDR": [-5, 5],
    "TSCH, one frame, with the traces' currents: sending": [-15, -9],
    "TSCH, one frame, with the traces' currents: receiving": [-20, -14],
    "ContikiMAC, one frame, with the traces' currents: sending": [29, 39],
    "ContikiMAC, one frame, with the traces' currents: receiving": [4, 14],
    "ContikiMAC, one frame, with the trace's currents and guard: sending": [-15, -5],
  },
  cc2538: {
    "window of 2.2 ms: PDR": [-1, 1],
    "window of 2.2 ms: mean round trip": [-51, -41],
    "window of 2.2 ms: duty cycle": [-7, 0],
    "window of 1 ms: PDR": [-1, 1],
    "window of 1 ms: mean round trip": [-68, -58],
    "window of 1 ms: duty cycle": [-4, 2],
    // Controls.
    "window of 2.2 ms: round trip beyond always-on": [-23, -8],
    "window of 1 ms: round trip beyond always-on": [-22, -7],
  },
};

function beyondBounds(compared): string[] {
  return compared.flatMap(({ model, row, relativeError }) => {
    const [least, greatest] = BOUNDS[model][row];
    return 100 * relativeError >= least && 100 * relativeError <= greatest ? [] : row;
  });
}

afterEach(() => vi.restoreAllMocks());

describe("real nodes", { timeout: 300_000 }, () => {
  for (const model of [cc2650, cc2538])
    it.skipIf(model.skipped)(`are predicted within each row's bound: ${model.skipped ?? model.name}`, () => {
      const compared = compare(model);
      expect(compared.map(({ row }) => row).toSorted()).toEqual(Object.keys(BOUNDS[model.name]).toSorted());
      expect(beyondBounds(compared)).toEqual([]);
    });

  it("are missed only as the manual admits", () => {
    const predictions = compare(cc2650).filter(({ kind }) => kind === "measured");
    const misses = missesOf(predictions);
    expect(misses.flatMap(({ row, reason }) => (reason === undefined ? row : [])).toSorted()).toEqual([
      "TSCH, every 250 ms: PDR",
      "TSCH, every 250 ms: median latency",
    ]);
    expect(read("docs/models/validation.md")).toContain(
      `on real CC2650 nodes | ${predictions.length} | ${misses.length} |`,
    );
  });

  it("break a bound if idle cells lack their early start (negative control)", () => {
    vi.spyOn(TschLinkLayer.prototype, "samplingShare").mockReturnValue(800 / 90_000);
    const rows = networkRows(starOf("tsch", "16 s"), "measured", { PDR: ["100"], "duty cycle": ["3.76"] });
    expect(beyondBounds(compare({ ...cc2650, rows }))).toEqual(["TSCH, every 16 s: duty cycle"]);
  });
});
