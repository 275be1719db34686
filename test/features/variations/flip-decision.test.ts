/** `--flip` tests the printed conclusion, whatever the families of the protocols. The studies are synthetic. */
import { describe, expect, it } from "vitest";
import type { Study } from "../../../src/study/study.ts";
import { UNTIL_CERTAIN } from "../../../src/study/until-certain.ts";
import { type MadeArm, studyOf } from "../../study/conclusion/made-study.ts";
import { viewOf } from "../../views/study/view-of.ts";

type Energies = readonly MadeArm["energyJ"][];

/** A study with one varied setting. Each row has the candidates' energies at one value, the scenario's own first. */
function flipped(candidates: readonly Omit<MadeArm, "energyJ">[], rows: readonly Energies[], seeds = 16): Study {
  const studies = rows.map((row) =>
    studyOf(
      candidates.map((one, i) => ({ ...one, energyJ: row[i] })),
      seeds,
    ),
  );
  const arms = studies.map((study, value) => study.arms.map((arm) => ({ ...arm, id: `${arm.id} ${value}` })));
  const steps = arms.map((some, value) => ({ value, arms: some.map(({ id }) => id) }));
  const ranges = [{ name: "setting", source: "made up", isOrdered: true, own: 0, steps }];
  return { ...studies[0], arms: arms[0], flip: { arms: arms.slice(1).flat(), ranges } };
}

const named = (...protocols: string[]) => protocols.map((protocol) => ({ protocol }));
const stepsOf = (study: Study) => viewOf(study).flip!.data.ranges[0].steps;
const turnsOf = (study: Study): string[] => stepsOf(study).map(({ turn }) => turn);
const THREE = named("send-all", "mqtt", "resonance");
/** Too close to call against 100 J. */
const erratic = (seed: number): number => (seed % 2 === 0 ? 80 : 126);

describe("a varied setting", () => {
  it.each([
    ["mqtt", "mqtt-sn"],
    ["send-all", "coap"],
  ])("reverses %s against %s within one family", (a, b) => {
    const study = flipped(named(a, b), [
      [50, 100],
      [200, 100],
    ]);
    expect(stepsOf(study)).toMatchObject([
      { turn: "holds", leaders: [a], winner: a },
      { turn: "turns", leaders: [b], winner: b },
    ]);
    const { columns, rows } = viewOf(study).flip!.table;
    expect(
      rows.map((row) =>
        ["turns", "outcome", "leader", "rival", "leaders"].map((name) => row[columns.indexOf(name)]).join(),
      ),
    ).toEqual([`false,winner,${a},${b},${a}`, `true,winner,${b},${a},${b}`]);
  });

  it("has the conclusion's outcome and leader in flip.csv, also if that is neither MQTT nor Resonance", () => {
    const study = flipped(THREE, [
      [10, 200, 100],
      [100, 200, 100],
      [erratic, 200, 100],
    ]);
    const { columns, rows } = viewOf(study).flip!.table;
    const cells = rows.map((row) => ["outcome", "leader"].map((name) => row[columns.indexOf(name)]));
    expect(cells).toEqual(stepsOf(study).map(({ outcome, protocols }) => [outcome, protocols[0].protocol]));
    expect(cells).toEqual([
      ["winner", "send-all"],
      ["tie", expect.any(String)],
      ["undecided", expect.any(String)],
    ]);
  });

  it.each<[string, Energies, Energies, string]>([
    ["the losers swap", [10, 100, 200], [10, 200, 100], "holds"],
    ["the losers are too close to call", [10, 100, 200], [10, 100, erratic], "holds"],
    ["the winner falls behind", [10, 100, 200], [150, 100, 200], "turns"],
    ["the winner falls behind a tie", [10, 100, 200], [300, 100, 100], "turns"],
    ["the winner falls behind an open pair", [10, 100, 200], [300, 100, erratic], "turns"],
    ["the winner ties", [10, 100, 200], [100, 100, 200], "ends"],
    ["a tie changes its order", [99, 100, 200], [100, 99, 200], "holds"],
    ["a tie gains a member", [100, 100, 200], [100, 100, 100], "holds"],
    ["a tie swaps a member", [100, 100, 200], [100, 200, 100], "ends"],
    ["a member of a tie is in doubt", [100, 100, 100], [92, 92, erratic], "may"],
    ["a tie gets a winner", [100, 100, 200], [50, 100, 200], "turns"],
  ])("where %s", (_, own, varied, turn) => {
    const study = flipped(THREE, [own, varied]);
    expect(turnsOf(study)).toEqual(["holds", turn]);
    expect(UNTIL_CERTAIN.isEnough(study)).toBe(turn !== "may");
  });

  it("follows the likely winner while seeds are few", () => {
    expect(
      turnsOf(
        flipped(
          THREE,
          [
            [10, 100, 100],
            [20, 100, 100],
            [200, 50, 100],
          ],
          3,
        ),
      ),
    ).toEqual(["open", "open", "may"]);
  });

  it("is quoted with each new winner and its runner-up", () => {
    const [text] = viewOf(
      flipped(THREE, [
        [10, 100, 200],
        [300, 100, 200],
        [300, 100, 50],
      ]),
    ).flip!.data.turning;
    expect(text).toMatch(/1: MQTT [^:]* for Resonance[^:]* 2: Resonance [^:]* for MQTT/);
  });

  it("names the limit that bars the former winner, and no other protocol's", () => {
    const study = flipped(THREE, [
      [10, 100, 500],
      [300, 100, 500],
    ]);
    const [text] = viewOf({ ...study, verdict: { by: "energy", require: ["energy <= 200 J"] } }).flip!.data.turning;
    expect(text).toMatch(/Raw UDP misses energy/);
    expect(text).not.toContain("Resonance");
  });

  it("tells the settings of a single protocol apart", () => {
    const settings = [0, 1].map((qos) => ({ protocol: "mqtt", choices: { "protocols.mqtt.qos": qos } }));
    expect(
      turnsOf(
        flipped(settings, [
          [50, 100],
          [60, 100],
          [200, 100],
        ]),
      ),
    ).toEqual(["holds", "holds", "turns"]);
  });

  it("tests the limits of a single protocol, and nothing without them", () => {
    const study = flipped(named("mqtt"), [[50], [60], [200]]);
    expect(turnsOf({ ...study, verdict: { by: "energy", require: ["energy <= 100 J"] } })).toEqual([
      "holds",
      "holds",
      "ends",
    ]);
    expect(viewOf(study).flip!.data).toMatchObject({ leaders: undefined, others: [] });
  });
});
