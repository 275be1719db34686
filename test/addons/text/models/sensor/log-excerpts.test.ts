/** `parts` replays only some intervals of a log. A sample's subject is the event that it belongs to; `windows` are the times of events. */
import { describe, expect, it } from "vitest";
import { streamKey } from "../../../../../models/base/random.ts";
import { builtInCatalogues } from "../../../../../src/scenario/built-in-catalogues.ts";
import { MINUTE } from "../../../../models/sensor/support.ts";

const key = streamKey("", "sensor");
const minutes = (...parts) => parts.map(([from, to]) => [from * MINUTE, to * MINUTE]);

describe("parts of a log", () => {
  it("keep the event labels of text messages", () => {
    // One row a minute, so the parts keep rows 2, 4 and 5.
    const rows = ["All well,", "Oil leaks,leak", "Oil leaks,leak", "All well,", "Belt slips,belt", "All well,"];
    const log = ["timestamp,text,event", ...rows.map((row, minute) => `${60 * minute},${row}`)].join("\n");
    const settings = { file: "log.csv", timestamp: "timestamp", text: "text", event: "event", speedup: 1 };
    const sensor = builtInCatalogues.sensors.text.build(
      { ...settings, parts: minutes([2, 3], [4, 6]) },
      { text: () => log },
    );
    const [nodeIndex, phaseUs] = [0, 0];
    const series = sensor.series("a", nodeIndex, key, phaseUs, sensor.durationUs);
    const labelOf = (sample) => series.subjects.nameOf(series.subjects.at(sample));
    expect([0, 1, 2].map(labelOf)).toEqual(["leak", "belt", ""]);
    expect(series.windows).toEqual([[0, 2 * MINUTE]]);
  });
});
