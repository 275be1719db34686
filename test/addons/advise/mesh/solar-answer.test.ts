import { describe, expect, it } from "vitest";
import { solarAnswers } from "../../../../src/addons/advise/mesh/solar-answer.ts";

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

describe("whether the sun carries nodes through the winter", () => {
  it("takes larger panels further north, and none is enough in the polar night", () => {
    const [south, middle, north] = [38, 50, 60].map((latitude) => wattsIn(answerAt(latitude)));
    expect(south).toBeLessThan(middle);
    expect(middle).toBeLessThan(north);
    expect(answerAt(75).lines[0]).toContain("1 node: not even 50 W are enough with this battery.");
  });

  it("asks about June in the south, as dark as December in the north", () => {
    expect(answerAt(-50).question).toContain("June");
    expect(wattsIn(answerAt(-50))).toBe(wattsIn(answerAt(50)));
  });

  it("tells each kind of board apart, and what saving power brings", () => {
    const lives = [
      ["hut", 13.9],
      ["mill", 1.33],
    ];
    const { answer, lines } = answerAt(50, { lives, hardware: "HELTEC_V3" });
    expect(answer).toContain("with a battery of 3000 mAh");
    expect(lines).toHaveLength(2);
    expect(lines[0]).toMatch(/^RAK4631 .* It draws 9 mA: without a panel, the battery lasts 14 days\.$/u);
    expect(lines[1]).toMatch(/^Heltec .*: not even 50 W .* It draws 94 mA: .* With power saving it draws 10 mA: 3 W/u);
  });

  it("is not asked where nobody needs the sun", () => {
    expect(answerAt(50, { lives: [] })).toBeUndefined();
    expect(answerAt(50, { battery: { kind: "cr2032" } })).toBeUndefined();
  });
});
