import { expect, it } from "vitest";
import { sweep } from "../../../src/index.ts";
import { workloadMetrics } from "../../../src/views/summary/columns.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();

const COUPLING = ["residualJitterUs", "neighbourOffsetUs", "settlingTimeS"];
const site = {
  duration: "1 h",
  nodes: { count: 6, gateways: 0, placement: { kind: "line", spacing: "25 m" } },
  channel: { environment: "ideal" },
  radio: { kind: "ieee802154", listening: { kind: "lpl", interval: "125 ms" } },
  protocols: { por: { strength: 0.05 } },
  repeat: { seeds: 2 },
};

it("shows the coupling's metrics in a sweep of the strength or the drift, and warns while the jitter changes", async () => {
  const { study, diagnostics } = await sweep({ ...site, sweep: { "protocols.por.strength": [0.05, 1] } });
  const shownIn = (axes) => workloadMetrics({ ...study, axes }, []).all.filter((metric) => COUPLING.includes(metric));
  expect([shownIn(study.axes), shownIn([])]).toEqual([COUPLING, []]);
  const along = (path) => shownIn([{ ...study.axes[0], paths: [path] }]);
  expect([along("nodes.clockDrift"), along("nodes.count")]).toEqual([COUPLING, []]);
  const found = diagnostics.find(({ code, values }) => code === "not-settled" && values.reason === "jitter");
  expect(found.level).toBe("warning");
});
