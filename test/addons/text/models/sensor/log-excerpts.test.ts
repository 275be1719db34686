import { describe, expect, it } from "vitest";
import { streamKey } from "../../../../../models/base/random.ts";
import { builtInCatalogues } from "../../../../../src/scenario/built-in-catalogues.ts";
import { MINUTE } from "../../../../models/sensor/support.ts";

const key = streamKey("", "sensor");
const minutes = (...parts) => parts.map(([from, to]) => [from * MINUTE, to * MINUTE]);

describe("parts of a log", () => {
  it("keep the event labels of text messages", () => {
    const rows = ["All well,", "Oil leaks,leak", "Oil leaks,leak", "All well,", "Belt slips,belt", "All well,"];
    const log = ["timestamp,text,event", ...rows.map((row, k) => `${60 * k},${row}`)].join("\n");
    const settings = { file: "log.csv", timestamp: "timestamp", text: "text", event: "event", speedup: 1 };
    const sensor = builtInCatalogues.sensors.text.build(
      { ...settings, parts: minutes([2, 3], [4, 6]) },
      { text: () => log },
    );
    const series = sensor.series("a", 0, key, 0, sensor.durationUs);
    expect([0, 1, 2].map((k) => series.subjects.nameOf(series.subjects.at(k)))).toEqual(["leak", "belt", ""]);
    expect(series.windows).toEqual([[0, 2 * MINUTE]]);
  });
});
