// `range(name, ...energies)` varies a setting from 1 s (Resonance uses 80 J) to 2 s, 3 s … with these energies; MQTT always uses 100 J.
// `varied(ranges, seeds = 12)` is the study. A setting "turns" the conclusion if another protocol wins at some value, "ends" it if none
// does, and "holds" if no value changes it; "may" and "open" are a change and its absence that are not yet significant.

import { describe, expect, it } from "vitest";
import type { Study } from "../../../src/study/study.ts";
import { renderStudyFiles } from "../../../src/views/study/page.ts";
import { sweepText } from "../../support/sweep-text.ts";
import { viewOf } from "../../views/study/view-of.ts";
import { range, varied } from "./made-flip.ts";

const flipOf = (study: Study) => viewOf(study).flip!;
describe("the sensitivity analysis", () => {
  it("ranks settings by whether they reverse the conclusion, then by the distance of the reversing value", () => {
    const { data } = flipOf(
      varied([range("steady", 81, 79), range("late", 85, 90, 130), range("soon", 120, 130), range("level", 100)]),
    );
    expect(data.ranges.map(({ name, turn }) => [name, turn])).toEqual([
      ["soon", "turns"],
      ["late", "turns"],
      ["level", "ends"],
      ["steady", "holds"],
    ]);
    expect(data.turning.map((line) => line.split(":")[0])).toEqual([
      "Soon 2 s or more (at 2 s)",
      "Late 4 s",
      "Level 2 s",
    ]);
    expect(data.others).toEqual([expect.stringContaining("steady (1 s to 3 s)")]);
  });

  it("reports that the conclusion holds only if that is significant for every value", () => {
    const turnOf = (study: Study) => flipOf(study).data.ranges[0].turn;
    expect(turnOf(varied([range("steady", 81, 79)]))).toBe("holds");
    expect(turnOf(varied([range("steady", 81, 79)], 6))).toBe("open");
    expect(flipOf(varied([range("steady", 81, 79)], 6)).data.headline).toContain("2 more seeds");
    expect(turnOf(varied([range("soon", 120)], 3))).toBe("may");
  });

  it("needs more seeds for more values, to control the family-wise error rate", () => {
    const energies = Array.from({ length: 20 }, () => 120);
    const turnsIn = (count: number, seeds: number) =>
      flipOf(varied([range("soon", ...energies.slice(0, count))], seeds)).data.ranges[0]!.turn;
    expect([turnsIn(1, 7), turnsIn(20, 7), turnsIn(20, 12)]).toEqual(["turns", "may", "turns"]);
  });

  it("omits settings that no protocol depends on", () => {
    const study = varied([range("soon", 120)]);
    const [first] = study.flip!.ranges;
    const idle = {
      ...first!,
      name: "idle",
      steps: first!.steps.map((step) => ({ ...step, arms: first!.steps[0]!.arms })),
    };
    const flip = { ...study.flip!, ranges: [first!, idle] };
    expect(flipOf({ ...study, flip }).data).toMatchObject({ comparisons: 1, ranges: [{ name: "soon" }] });
    const { comparisons, headline } = flipOf({ ...study, flip: { ...flip, ranges: [idle] } }).data;
    expect([comparisons, headline]).toEqual([0, expect.stringContaining("No protocol")]);
  });

  it("writes values to CSV as plain numbers, in one unit per setting", () => {
    const study = varied([range("soon", 120)]);
    const [first] = study.flip!.ranges;
    const steps = first.steps.map((step, i) => ({ ...step, value: ["500 ms", "2 s"][i] }));
    const { columns, rows } = flipOf({ ...study, flip: { ...study.flip!, ranges: [{ ...first, steps }] } }).table;
    expect([columns, ...rows].map((row) => row.slice(-3, -1).join())).toEqual(["number,unit", "500,ms", "2000,ms"]);
  });

  it("appears on the page, in a CSV file and in the terminal", async () => {
    const study = varied([range("<b>soon", 120), range("steady", 81)]);
    const files = await renderStudyFiles(viewOf(study));
    const page = String(files["report.html"]);
    expect(page).toContain('id="flip"');
    expect(page).toContain("&lt;b&gt;soon");
    // The header, two values of each of two settings, and the empty string after the last line break.
    expect(String(files["data/flip.csv"]).split("\r\n")).toHaveLength(1 + 4 + 1);
    expect(sweepText(study)).toContain(flipOf(study).data.headline);
    const { flip, ...plain } = study;
    expect(String((await renderStudyFiles(viewOf(plain)))["report.html"])).not.toContain('id="flip"');
  });
});
