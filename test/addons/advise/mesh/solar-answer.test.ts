import { describe, expect, it } from "vitest";
import { solarAnswers } from "../../../../src/addons/advise/mesh/solar-answer.ts";

/** @param lives each battery-powered node's lifetime without a panel, in days */
function answerAt(
  latitude,
  { lives = [["hut", 12]], hardware, battery = { kind: "linear", capacity: "3000 mAh" } } = {},
) {
  const place = { x: 10, y: latitude, isGeographic: true };
  const nodes = [
    { name: "roof", place },
    { name: "hut", place },
    { name: "mill", place, hardware },
  ];
  return solarAnswers({ nodes, gateways: ["roof"], battery, system: "meshtastic" }, new Map(lives))[0];
}

const wattsOf = (line) => Number(/: ([\d.]+) W or more/u.exec(line)?.[1] ?? Number.POSITIVE_INFINITY);
const wattsIn = ({ lines }) => wattsOf(lines[0]);

describe("solar panel sizing for winter", () => {
  it("needs larger panels further north, and finds none for the polar night", () => {
    const [south, middle, north] = [38, 50, 60].map((latitude) => wattsIn(answerAt(latitude)));
    expect(south).toBeLessThan(middle);
    expect(middle).toBeLessThan(north);
    expect(answerAt(75).lines[0]).toContain("1 node:");
    expect(answerAt(75).lines[0]).toMatch(/\bnot \D*50 W/);
  });

  it("uses June in the southern hemisphere, with the same result as December in the northern", () => {
    expect(answerAt(-50).question).toContain("June");
    expect(wattsIn(answerAt(-50))).toBe(wattsIn(answerAt(50)));
  });

  it("reports each board type separately, with the effect of power saving", () => {
    // 3000 mAh last 13.9 days at 9 mA, and 1.33 days at 94 mA.
    const lives = [
      ["hut", 13.9],
      ["mill", 1.33],
    ];
    const { answer, lines } = answerAt(50, { lives, hardware: "HELTEC_V3" });
    expect(answer).toContain("3000 mAh");
    expect(lines).toHaveLength(2);
    expect(lines).toEqual([expect.stringMatching(/^RAK4631 .* 14 days\.$/u), expect.stringMatching(/^Heltec /u)]);
    expect(lines[0]).toContain(" 9 mA");
    expect(lines[1]).toMatch(/\bnot \D*50 W.* 94 mA.* 10 mA\D*3 W/);
  });

  it("is omitted without battery-powered nodes, or for a coin cell", () => {
    expect(answerAt(50, { lives: [] })).toBeUndefined();
    expect(answerAt(50, { battery: { kind: "cr2032" } })).toBeUndefined();
  });
});
