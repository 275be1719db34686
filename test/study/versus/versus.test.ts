/** The comparison of MQTT and Resonance, on made studies. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { chooseAnswerFigure } from "../../../src/features/plot/answer-figure.ts";
import { savingFigure } from "../../../src/features/plot/saving-figure.ts";
import { compareStudy } from "../../../src/study/comparison.ts";
import { concludeStudy } from "../../../src/study/conclusion/index.ts";
import { findUnlike } from "../../../src/study/versus/footing.ts";
import { compareSides } from "../../../src/study/versus/versus.ts";
import { writeAnswer } from "../../../src/views/conclusion/headline.ts";
import { leaderText, leadSentences } from "../../../src/views/conclusion/result-text.ts";
import { listGrid } from "../../../src/views/summary/rows.ts";
import { distinctFigures } from "../../../src/views/versus/contrast-text.ts";
import { alarmRowsText } from "../../../src/views/versus/saving-text.ts";
import { writeVersus } from "../../../src/views/versus/versus-text.ts";
import { axisOf } from "../../support/studies.ts";
import { alternating, arm, compare, studyWith } from "./made-arms.ts";

const textOf = (arms, parts) => writeVersus(studyWith(arms, parts), compare(arms, parts), [], false);

const claimOf = (own, rival = {}) => compare([arm("mqtt", rival), arm("resonance", own)]).pairs[0].claim;
const aspects = (contrasts) => contrasts.map(({ aspect }) => aspect);
const named = ({ pairs }) => pairs.map(({ role, sides }) => [role, ...sides.map(({ protocol }) => protocol)]);
const RESONANCE = { kind: "resonance" };

describe("the pairs", () => {
  it("are the strongest Resonance with plain MQTT, the strongest filtered MQTT and the fullest stack", () => {
    const versus = compare([
      arm("mqtt-deadband", { days: 150 }),
      arm("mqtt"),
      arm("mqtt-sn", { days: 160 }, { filter: { path: "delta", value: 1 } }),
      arm("oracle", { days: 900 }, { ...RESONANCE, readsTruth: true }),
      arm("flood", { days: 50 }, RESONANCE),
      arm("full", { days: 60, lockedShare: 1 }, RESONANCE),
      arm("tree", { days: 170 }, RESONANCE),
    ]);
    expect(named(versus)).toEqual([
      ["plain", "tree", "mqtt"],
      ["filtered", "tree", "mqtt-sn"],
      ["variant", "tree", "full"],
    ]);
  });

  it.each([
    { pdr: 0.94, lead: "tree" },
    { pdr: 0.6, lead: "full" },
  ])("take $lead if the longer-lived Resonance delivers $pdr, against 0.96 and plain MQTT's 1", ({ pdr, lead }) => {
    const delivering = (share, days) => ({ days, pdr: share, deliveries: 1000 * share, expectedDeliveries: 1000 });
    const { pairs } = compare([
      arm("mqtt", delivering(1, 50)),
      arm("full", delivering(0.96, 100), RESONANCE),
      arm("tree", delivering(pdr, 170), RESONANCE),
    ]);
    expect(pairs[0].sides[0].protocol).toBe(lead);
  });

  it.each([
    [60, { protocol: "mqtt", cost: { aspect: "lifetime", values: [100, 60] } }],
    [120, undefined],
  ])("say whether a second Resonance that lasts %i days falls behind plain MQTT", (days, behind) => {
    const { pairs } = compare([arm("mqtt"), arm("tree", { days: 170 }, RESONANCE), arm("full", { days }, RESONANCE)]);
    expect(pairs.at(-1).role).toBe("variant");
    expect(pairs.at(-1).behind).toEqual(behind && { ...behind, cost: expect.objectContaining(behind.cost) });
  });

  it("need MQTT, or a module beside stock Resonance", () => {
    const withOwn = (rules) =>
      compare([
        arm("resonance"),
        arm("own", { days: 50 }, { ...RESONANCE, filter: { path: "threshold", value: 1, rules } }),
      ]);
    expect(withOwn(undefined)).toBeUndefined();
    expect(named(withOwn("mine"))).toEqual([["stock", "own", "resonance"]]);
  });

  it.each([
    [0.021, 0.1],
    [0.05, 0.3],
    [0.001, 0.1],
  ])("match a fixed rival's error of %d with the simulated threshold %d", (nrmse, threshold) => {
    const path = "protocols.resonance.threshold";
    const steps = [
      [0.1, 0.02, 400],
      [0.2, 0.05, 300],
      [0.3, 0.052, 110],
      [0.4, 0.09, 100],
    ];
    const swept = steps.map(([value, nrmse, updates]) =>
      arm(
        "resonance",
        { days: 1000 * value, nrmse, updates },
        { choices: { [path]: value }, filter: { path: "threshold", value } },
      ),
    );
    const { pairs } = compare([arm("mqtt-deadband", { nrmse }), ...swept], {
      axes: [axisOf(path, [0.1, 0.2, 0.3, 0.4], true)],
    });
    expect(pairs.map(({ sides }) => sides[0].settings)).toEqual([{ [path]: threshold }]);
  });

  it("have extremes beyond four combinations", () => {
    const over = (values) =>
      compare(
        values.flatMap((days) =>
          [arm("mqtt"), arm("resonance", { days })].map((one) => ({ ...one, circumstances: { "nodes.count": days } })),
        ),
        { axes: [axisOf("nodes.count", values, false)] },
      );
    expect(over([100, 300, 50, 200]).extremes).toBeUndefined();
    expect(over([100, 300, 50, 200, 80]).extremes).toEqual([1, 2]);
  });
});

describe("the comparison", () => {
  const asked = { verdict: { by: "lifetime", require: ["nrmse <= 0.06"] } };
  const pairWith = (own, parts, rival = {}) => compare([arm("mqtt", rival), arm("resonance", own)], parts).pairs[0];
  const atCounts = (counts, armsAt, parts) =>
    compare(
      counts.flatMap((count) => armsAt(count).map((one) => ({ ...one, circumstances: { "nodes.count": count } }))),
      { axes: [axisOf("nodes.count", counts, false)], ...parts },
    );

  it("leads without a question, or while that is undecided", () => {
    const arms = [arm("mqtt"), arm("resonance", { days: alternating(80, 125) })];
    expect([compare(arms).leads, compare(arms, asked).leads]).toEqual([true, true]);
  });

  it("has a second Resonance only if that differs, and only at one combination of factors", () => {
    const arms = (days) => [arm("mqtt"), arm("tree", { days: 200 }, RESONANCE), arm("full", { days }, RESONANCE)];
    expect(named(compare(arms(199)))).toEqual([["plain", "tree", "mqtt"]]);
    expect(atCounts([50, 60], arms).pairs.map(({ role }) => role)).toEqual(["plain", "plain"]);
  });

  it("says of no other rival than a second Resonance that it falls behind plain MQTT", () => {
    const { pairs } = compare([arm("mqtt"), arm("mqtt-deadband", { days: 50 }), arm("resonance", { days: 200 })]);
    expect(pairs.map(({ behind }) => behind)).toEqual([undefined, undefined]);
  });

  it("takes a side that fails as the extreme, whatever the ratios", () => {
    const figures = { 1: { days: 900 }, 2: { days: 900, pdr: 0.1 }, 3: { days: 10 }, 4: {}, 5: {} };
    const armsAt = (count) => [arm("mqtt", { pdr: count === 4 ? 0.1 : 1 }), arm("resonance", figures[count])];
    expect(atCounts([1, 2, 3, 4, 5], armsAt).extremes).toEqual([3, 1]);
  });

  it("takes the fewest bytes as the best, where there is no radio", () => {
    const armsAt = (bytesOnAir) => [arm("mqtt"), arm("resonance", { bytesOnAir })];
    expect(atCounts([500, 100, 3000, 2000, 800], armsAt, { radio: "link" }).extremes).toEqual([1, 2]);
  });

  it("ranks texts by the messages saved beyond the rival's, and further misses last", () => {
    const sends = (updates, missedEvents = 0) => ({ samples: 100, updates, events: 100, missedEvents });
    const armsAt = (count) => [
      arm("mqtt-deadband", sends(count === 20 ? 90 : 50)),
      arm("resonance", sends(count, count === 5 ? 1 : 0)),
    ];
    expect(atCounts([10, 20, 5, 90, 50], armsAt, { hasTexts: true }).extremes).toEqual([1, 2]);
  });

  it.each([
    { about: "a tie", own: { days: 101 }, isInAnswer: true },
    { about: "a lead of the rival", own: { days: 50 }, isInAnswer: true },
    { about: "an uncertain lead", own: { days: alternating(90, 300) }, isInAnswer: false },
    {
      about: "a lead over a protocol that reads its charge",
      own: { days: 200 },
      rival: { isUndrained: true },
      isInAnswer: false,
    },
    { about: "a lead across links", own: { days: 200 }, parts: { radio: "wifi" }, isInAnswer: false },
    {
      about: "a lead in another metric",
      own: { days: 200, energyJ: 0.5 },
      parts: { verdict: { by: "energy" } },
      isInAnswer: false,
    },
    { about: "a lead without a question", own: { days: 200 }, parts: { verdict: undefined }, isInAnswer: false },
  ])("finds $about in the answer: $isInAnswer", ({ own, rival, parts, isInAnswer }) => {
    expect(pairWith(own, { ...asked, ...parts }, rival).isInAnswer).toBe(isInAnswer);
  });

  it("names the missed limit of a rival that gains, unless both miss it", () => {
    const missedWith = (nrmse) => pairWith({ nrmse }, asked, { days: 200, nrmse: 0.09 }).missedLimit;
    expect([missedWith(0.02)?.metric, missedWith(0.09)]).toEqual(["nrmse", undefined]);
  });

  it("marks the side that reads its charge", () => {
    expect(pairWith({ isUndrained: true }).sides.map((side) => side.isLaterQualityUnknown)).toEqual([true, undefined]);
  });

  // Clipping alone gives an error of 0.04, whose square is half of 0.064² − 0.03².
  it.each([
    { own: 0.063, rival: 0.03, marks: [true, undefined] },
    { own: 0.065, rival: 0.03, marks: [undefined, undefined] },
    { own: 0.05, rival: 0.04, marks: [undefined, undefined] },
    { own: 0.02, rival: 0.03, marks: [undefined, undefined] },
    { own: 0.03, rival: 0.05, marks: [undefined, undefined] },
  ])("blames clipping for Resonance's error of $own against $rival: $marks", ({ own, rival, marks }) => {
    const diagnostics = [diagnose("outside-encoder-range", "", { values: { nrmse: 0.04 } })];
    const { sides } = pairWith({ nrmse: own }, { diagnostics }, { nrmse: rival });
    expect(sides.map(({ errsByClipping }) => errsByClipping)).toEqual(marks);
  });

  it.each([
    { level: "warning", values: {}, includesStartup: true },
    { level: "note", values: {} },
    { level: "warning", values: { hides: "loss" } },
  ])(
    "blames the start-up for an unsettled run's $level with $values: $includesStartup",
    ({ includesStartup, ...details }) => {
      const diagnostics = [diagnose("not-settled", "", details)];
      expect(pairWith({}, { diagnostics }).sides[0].includesStartup).toBe(includesStartup);
    },
  );

  it("reports check intervals of 1 and 1.4 s as a difference only if the longer one could explain the gain", () => {
    const checking = (checkIntervalS) => ({ footing: { checkIntervalS } });
    const unlikeAt = (days) => pairWith({ days, ...checking(1.4) }, {}, checking(1)).unlike;
    expect([140, 102, 70].map(unlikeAt)).toEqual([["checkIntervalS"], [], []]);
  });
});

describe("a module", () => {
  const filter = { path: "threshold", value: 1 };
  const stock = (name, days, choices = {}) => arm(name, { days }, { ...RESONANCE, filter, choices });
  const own = (days, choices = {}) => ({ ...stock("own", days, choices), filter: { ...filter, rules: "mine" } });

  it.each([
    [["flood", "coarse", "twin"], "twin"],
    [["flood", "coarse"], "coarse"],
  ])("beside %o meets %s, whose settings are the nearest", (names, nearest) => {
    const unequalSettings = {
      route: [["flood"], ["coarse", "twin", "own"]],
      threshold: [["coarse"], ["flood", "twin", "own"]],
    };
    const versus = compare([...names.map((name) => stock(name, 100)), own(100)], { unequalSettings });
    expect(named(versus)).toEqual([["stock", "own", nearest]]);
  });

  it("meets stock at the same swept values", () => {
    const [ours, theirs] = ["protocols.own.ttl", "protocols.stock.ttl"];
    const arms = [1, 2].flatMap((ttl) => [
      own(100 * ttl, { [ours]: ttl }),
      stock("stock", 100 / ttl, { [theirs]: ttl }),
    ]);
    const { pairs } = compare(arms, { axes: [ours, theirs].map((path) => axisOf(path, [1, 2], true)) });
    expect(pairs[0].sides.map(({ settings }) => settings)).toEqual([{ [ours]: 2 }, { [theirs]: 2 }]);
  });

  it.each([
    ["threshold", "at similar errors"],
    ["rules.hold", "not matched by error"],
  ])("with a swept %s is said to be %s", (key, words) => {
    const path = `protocols.own.${key}`;
    const arms = [stock("stock", 100), ...[1, 2].map((value) => own(100 * value, { [path]: value }))];
    expect(textOf(arms, { axes: [axisOf(path, [1, 2], true)] }).notes).toEqual([expect.stringContaining(words)]);
  });
});

describe("a claim", () => {
  it.each([
    ["service lifetime", 2, "MQTT lasts 12 times as long as Resonance by service lifetime,"],
    ["service lifetime", 0, "Resonance draws about as much current as MQTT"],
    ["lifetime", 2, "Resonance lasts 2.5 times as long as MQTT,"],
  ])("by %s, with %d days of service, is about that lifetime or none", (by, tenthLost, start) => {
    const arms = [
      arm("mqtt", { days: 24, serviceDays: { tenthLost: 24 }, bytesOnAir: 5000 }),
      arm("resonance", { days: 60, serviceDays: { tenthLost }, nrmse: 0.05 }),
    ];
    const { lines, tables } = textOf(arms, { verdict: { by, require: ["nrmse <= 0.06"] } });
    expect(lines[0]).toContain(start);
    expect(tables[0].notes.join().includes("first battery")).toBe(by === "lifetime");
  });

  it.each([
    [{ days: 104 }, 0, { outcome: "alike" }],
    [{ days: 200 }, 0, { outcome: "better", ratio: { mean: expect.closeTo(2) } }],
    [{ days: 50 }, 1, { outcome: "better", ratio: { mean: expect.closeTo(2) } }],
    [{ days: (seed) => (seed % 2 ? 90 : 300) }, 0, { outcome: "better", isUncertain: true }],
    [{ days: 900, pdr: 0.7 }, 0, { aspect: "pdr" }],
    [{ days: 3650, atShelfLife: true, meanCurrentA: 0.1 }, 0, { aspect: "current", outcome: "better" }],
  ])("about %o has the subject %d", (own, subject, main) => {
    expect(claimOf(own)).toMatchObject({ subject, main });
  });

  it("names every price and every better quality, and fewer bytes only without one", () => {
    const latency = (p90) => ({ latencyS: { p90 } });
    const worse = { days: 200, pdr: 0.9, nrmse: 0.05, bytesOnAir: 5000, ...latency(0.9) };
    expect(aspects(claimOf(worse, latency(0.007)).prices)).toEqual(["pdr", "error", "latency", "bytes"]);
    const better = { days: 200, nrmse: 0.005, bytesOnAir: 10, ...latency(0.007) };
    expect(aspects(claimOf(better, latency(0.9)).gains)).toEqual(["error", "latency"]);
    expect(aspects(claimOf({ days: 200, nrmse: 0.05, bytesOnAir: 10 }).gains)).toEqual(["bytes"]);
  });

  it("keeps an uncertain price, but no uncertain gain", () => {
    const nrmse = (seed) => (seed % 2 ? 0.01 : 0.09);
    expect(claimOf({ days: 200, nrmse }).prices).toMatchObject([{ aspect: "error", isUncertain: true }]);
    expect(claimOf({ days: 200 }, { nrmse }).gains).toEqual([]);
  });

  it("names fewer updates only at equal lifetimes, and then with any extra bytes", () => {
    const { gains, prices } = claimOf({ updates: 30, bytesOnAir: 1200 });
    expect([gains, prices].map(aspects)).toEqual([["messages"], ["bytes"]]);
    expect(claimOf({ days: 200, updates: 30 }).gains).toEqual([]);
  });

  it("is the same whichever side gains", async () => {
    const figures = fc.record({
      pdr: fc.constantFrom(1, 0.99, 0.9, 0.5),
      nrmse: fc.constantFrom(0.01, 0.02, 0.021),
      bytesOnAir: fc.integer({ min: 100, max: 1000 }),
    });
    await fc.assert(
      fc.property(figures, figures, fc.integer({ min: 106, max: 900 }), (a, b, days) => {
        const claim = claimOf({ ...a, days }, b);
        expect(claimOf(b, { ...a, days })).toEqual({ ...claim, subject: 1 - claim.subject });
      }),
      { numRuns: 40 },
    );
  });

  it("is left to a winner's line only if it has no price, and names a missed limit", () => {
    const asked = (nrmse) =>
      compare([arm("mqtt"), arm("resonance", { days: 200, nrmse })], {
        verdict: { by: "lifetime", require: ["nrmse <= 0.06"] },
      });
    expect(asked(0.02)).toMatchObject({ leads: false, pairs: [{ isInAnswer: true }] });
    expect(asked(0.05).pairs[0].isInAnswer).toBe(false);
    expect(asked(0.09).pairs[0].missedLimit).toEqual({ metric: "nrmse", isCertain: true });
  });
});

describe("a gain", () => {
  const misses = (missedEvents) => ({ events: 100, missedEvents });
  const drops = (suppressed) => ({ pdr: 0.3, expectedDeliveries: 100, facts: { suppressed } });
  const load = (max) => ({ channelLoad: { mean: max, max } });
  const armsOf = (own, rival = {}) => [arm("mqtt", rival), arm("resonance", { days: 370, ...own })];

  it.each([
    ["a mute filter", misses(100), misses(0), {}, "missed", [0]],
    ["a mute rival", misses(0), misses(30), {}, "missed", [1]],
    ["two dead networks", { pdr: 0 }, { pdr: 0 }, {}, "pdr", [0, 1]],
    ["duplicates that hide alarms", { ...drops(70), ...misses(40) }, misses(0), {}, "missed", [0]],
    ["duplicates without alarms", { ...drops(70), ...misses(null) }, {}, {}, "pdr", [0]],
    ["losses beside duplicates", { ...drops(10), ...misses(0) }, misses(0), {}, "pdr", [0]],
    ["two links", {}, {}, { radio: "wifi" }, "link", []],
    ["a congested channel", load(1.08), load(0.1), {}, "congestion", [0]],
  ])("is not claimed for %s", (_, own, rival, parts, cause, failing) => {
    const arms = armsOf(own, rival);
    expect(compare(arms, parts).pairs[0].objection).toEqual({ cause, failing });
    const text = JSON.stringify(textOf(arms, parts));
    expect(text).not.toContain("3.7");
    expect(text.includes("radio.link: access-point")).toBe(cause === "link");
    const { marks } = chooseAnswerFigure(concludeStudy(studyWith(arms, parts)));
    expect(marks.map(({ isFaded }) => isFaded)).toEqual([1, 0].map((side) => failing.includes(side)));
  });

  it.each([1, 2, 5])("is qualified in each answer across links, for %i sites", (length) => {
    const sites = ["line", "grid", "ring", "star", "tree"].slice(0, length);
    const arms = sites.flatMap((topology) => armsOf({}).map((one) => ({ ...one, circumstances: { topology } })));
    const parts = { verdict: { by: "lifetime" }, axes: [axisOf("topology", sites, false)] };
    const namesLinks = (radio) =>
      writeAnswer(concludeStudy(studyWith(arms, { ...parts, radio }))).map((line) => line.includes("links"));
    expect(new Set(namesLinks("wifi"))).toEqual(new Set([true]));
    expect(namesLinks("ieee802154")).not.toContain(true);
  });

  it("has no change in a cost of zero, or in a quality across links", () => {
    const withheld = (own, parts) =>
      textOf(armsOf(own, misses(0)), parts).tables[0].groups[0].rows.flatMap(({ id, cells }) =>
        cells.at(-1) === "not compared" ? id : [],
      );
    const mute = withheld({ ...misses(100), updates: 0 });
    expect(mute).toContain("updates");
    expect(mute).not.toContain("nrmse");
    expect(withheld(misses(0), { radio: "wifi" })).toContain("nrmse");
  });

  it("is not drawn for a second Resonance that fails", () => {
    const arms = [...armsOf({}), arm("lossy", { days: 200, pdr: 0.6 }, RESONANCE)];
    const { marks } = chooseAnswerFigure(concludeStudy(studyWith(arms)));
    expect(marks.map(({ isFaded }) => isFaded)).toEqual([false, false, true]);
  });

  it.each([
    ["connecting", 0, true],
    ["connecting", 2, false],
    ["drift", 0, false],
  ])("names the start-up after a warning of %s for arm %i: %s", (reason, at, isNamed) => {
    const arms = [...armsOf({}), arm("coap", { days: 50 })];
    const diagnostics = [diagnose("not-settled", "", { values: { reason, arms: [studyWith(arms).arms[at].id] } })];
    for (const verdict of [undefined, { by: "lifetime" }]) {
      const { lines } = textOf(arms, { diagnostics, verdict });
      expect(lines.join().includes("start-up of MQTT")).toBe(isNamed);
    }
  });

  it.each([
    ["a few misses", misses(20), {}, ["missed"]],
    ["a load of half the channel", load(0.5), {}, []],
    ["a generated load", { ...load(1.08), offeredLoadBps: 1000 }, {}, []],
    ["duplicates of detected incidents", { ...drops(70), ...misses(0) }, {}, []],
    ["a PDR that the user allows", { pdr: 0.4 }, { verdict: { by: "lifetime", require: ["pdr >= 30 %"] } }, ["pdr"]],
  ])("is claimed despite %s", (_, own, parts, prices) => {
    const arms = armsOf(own, misses(0));
    expect(aspects(compare(arms, parts).pairs[0].claim.prices)).toEqual(prices);
    expect(textOf(arms, parts).lines[0]).toContain("3.7");
  });

  it.each([
    ["wifi", 0.1, false],
    ["ieee802154", 1.08, false],
    ["ieee802154", 0.1, true],
  ])("on %s at a load of %d has a ratio in the sentences on the leader: %s", (radio, max, hasRatio) => {
    const study = studyWith(armsOf(load(max)), { radio, verdict: { by: "lifetime", require: ["pdr >= 90 %"] } });
    const [lead] = leadSentences(concludeStudy(study).groups[0], ({ protocol }) => protocol, study);
    for (const text of [lead, leaderText(study), ...writeAnswer(concludeStudy(study))])
      expect(text.includes("3.7")).toBe(hasRatio);
  });

  it("has no row of ratios where a side fails, but a line below them", () => {
    const arms = [1, 2, 3, 4, 57].flatMap((count) =>
      armsOf({ pdr: count > 4 ? 0.1 : 1 }).map((one) => ({ ...one, circumstances: { "nodes.count": count } })),
    );
    const parts = { axes: [axisOf("nodes.count", [1, 2, 3, 4, 57], false)] };
    const { briefLines } = writeVersus(studyWith(arms, parts), compare(arms, parts), [], true);
    expect(briefLines).toEqual([expect.stringMatching(/^57 nodes: .*Resonance/u)]);
    const study = studyWith(arms, parts);
    const grid = listGrid(concludeStudy(study), compareStudy(study));
    expect(grid.map(({ pairs }) => pairs.length)).toEqual([1, 1, 1, 1, 0]);
  });
});

describe("the sentences and the table", () => {
  const threshold = (filterDeadband) => ({ days: 200, filterDeadband });
  const armsWith = (delta, more = {}) => [
    arm("mqtt"),
    arm("mqtt-sn", { days: 200, ...more }, { filter: { path: "delta", value: delta } }),
    arm("tree", threshold(5.63), RESONANCE),
    arm("full", { ...threshold(5.63), days: 160, lockedShare: 1 }, RESONANCE),
  ];
  const figuresIn = (text) => text.match(/\d[\d.]*\d|\d/gu).map(Number);

  it("open with the two filters, go on to plain MQTT, and end with the cost of the other parts", () => {
    const { lines, briefLines } = textOf(armsWith(5.63));
    expect(lines.map(figuresIn)).toEqual([[1, 1, 95], [2], [20]]);
    expect(lines[1]).not.toContain("tree");
    expect(briefLines).toEqual(lines);
  });

  it.each([{ days: 150 }, { nrmse: 0.05 }])(
    "credit only the lead with its gain if the filters differ in %o",
    (more) => {
      expect(textOf(armsWith(5.63, more)).lines[1]).toContain("tree");
    },
  );

  it("open with the routed filter if a flood leads", () => {
    const flood = arm("flood", { ...threshold(5.63), days: 400, footing: { routing: { broadcast: 1 } } }, RESONANCE);
    const arms = [...armsWith(5.63).slice(0, 3), flood];
    expect(named(compare(arms)).at(-1)).toEqual(["routed", "tree", "mqtt-sn"]);
    expect(textOf(arms).lines.map(figuresIn)).toEqual([[1, 1, 95], [2], [4], [2]]);
    expect(named(compare(armsWith(5.63))).map(([role]) => role)).not.toContain("routed");
  });

  it("name the other filter of a fuller stack", () => {
    const full = arm("full", { ...threshold(2), days: 160, lockedShare: 1 }, RESONANCE);
    expect(figuresIn(textOf(armsWith(5.63).with(3, full)).lines[2])).toEqual([2, 5.63, 20]);
  });

  it("give both deadbands, and repeat them where they differ", () => {
    const { sides } = compare(armsWith(6)).pairs.find(({ role }) => role === "filtered");
    expect(sides.map(({ deadband }) => deadband)).toEqual([expect.closeTo(5.63), 6]);
    const { lines, tables } = textOf(armsWith(6));
    expect(tables[0].columns.slice(1, 3).flatMap(({ unit }) => figuresIn(unit))).toEqual([6, 5.63]);
    for (const text of [lines[0], tables[0].notes[0]]) expect(figuresIn(text).slice(0, 2)).toEqual([5.63, 6]);
  });

  it.each([
    ["a certain lead", () => 150, [2]],
    ["a tie", () => 101, undefined],
    ["a lead within the noise", (seed) => (seed % 2 ? 90 : 170), undefined],
  ])("mark only a supported difference: %s", (_, days, supported) => {
    const { tables, isSupported } = textOf([arm("mqtt"), arm("resonance", { days })]);
    const [{ groups }] = tables;
    expect(isSupported ?? false).toBe(days(0) === days(1));
    expect(groups[0].rows.find(({ id }) => id === "lifeDays.firstDead").supported).toEqual(supported);
  });
});

describe("two costs", () => {
  const parts = { verdict: { by: "lifetime", require: ["pdr >= 50 %"] } };

  it.each([
    [102, 103, "tie"],
    [80, 125, "undecided"],
    [102, 106, "undecided"],
    [108, 109, "winner"],
  ])("of 100 and of %d to %d are judged as in the conclusion: %s", (low, high, outcome) => {
    const arms = [arm("mqtt"), arm("resonance", { days: (seed) => (seed % 2 ? low : high) })];
    const { main } = compare(arms).pairs[0].claim;
    expect(concludeStudy(studyWith(arms, parts)).groups[0].outcome).toBe(outcome);
    expect(main.isUncertain ? "undecided" : main.outcome === "alike" ? "tie" : "winner").toBe(outcome);
    expect(/\d to \d/u.test(textOf(arms).lines[0])).toBe(outcome !== "winner");
  });

  it("have the wider margin after a search", () => {
    const study = studyWith([arm("mqtt"), arm("resonance", { days: 108 })], parts);
    const decision = concludeStudy(study);
    const rule = { ...decision.rule, searched: new Set(["mqtt"]) };
    const searched = { ...decision, rule, groups: [{ ...decision.groups[0], rule }] };
    const outcomes = [decision, searched].map(
      (one) => compareSides(one, compareStudy(study)).pairs[0].claim.main.outcome,
    );
    expect(outcomes).toEqual(["better", "alike"]);
  });
});

it("keeps a title as it was written", () => {
  const protocolTitles = { resonance: "Good at rules of thumb" };
  expect(textOf([arm("mqtt"), arm("resonance")], { protocolTitles }).lines[0]).toContain(protocolTitles.resonance);
});

describe("two footings", () => {
  const own = { link: "ieee802154", listening: "lpl", checkIntervalS: 1, usableShare: 0.87, routing: "precomputed" };

  it.each([
    [{ checkIntervalS: 1.4, usableShare: 0.9, routing: "broadcast" }, []],
    [{ usableShare: 0.93 }, ["usableShare"]],
    [{ checkIntervalS: 0.5 }, ["checkIntervalS"]],
    [{ listening: "sleepy-leaf", checkIntervalS: 60 }, ["listening"]],
    [{ usableShare: 0.57, routing: "rpl" }, ["routing", "usableShare"]],
  ])("with %o differ in %o", (change, unlike) => {
    expect(findUnlike(own, { ...own, ...change })).toEqual(unlike);
  });

  it("differ in near check intervals only if those could explain the gain", () => {
    const counts = [1.4, 3, 0.7].map((gain) => findUnlike({ ...own, checkIntervalS: 1.44 }, own, gain).length);
    expect(counts).toEqual([1, 0, 0]);
  });

  it("of an older result on Wi-Fi differ in their links", () => {
    expect(compare([arm("mqtt"), arm("resonance")], { radio: "wifi" }).pairs[0].unlike).toEqual(["link"]);
  });
});

it.each([
  [
    [4.34, 0.812],
    ["4.3", "0.81"],
  ],
  [
    [4.34, 4.31],
    ["4.34", "4.31"],
  ],
  [
    [99.7, 95],
    ["99.7", "95.0"],
  ],
  [
    [1570, 0],
    ["1,600", "0"],
  ],
])("rounds the percentages %o to %o", (values, texts) => {
  expect(distinctFigures(values, "%")).toEqual(texts);
});

describe("texts", () => {
  const PATH = "protocols.resonance.threshold";
  /** Of 100 texts and 100 alarms; `null` if no alarms are marked. */
  const sends = (updates, missedEvents) => ({
    nrmse: null,
    samples: 100,
    updates,
    transmissions: updates,
    keepAlives: 0,
    events: 100,
    missedEvents,
  });
  const rival = (name, ...counts) => arm(name, sends(...counts), { kind: "mqtt-deadband" });
  const curve = (...points) =>
    points.map(([value, ...counts]) =>
      arm("resonance", sends(...counts), { choices: { [PATH]: value }, filter: { path: "threshold", value } }),
    );
  const parts = { hasTexts: true, axes: [axisOf(PATH, [0.1, 0.2, 0.3])] };
  const best = (arms) => compare(arms, parts).pairs.find(({ role }) => role === "filtered");
  const swept = curve([0.1, 80, 0], [0.2, 40, 1], [0.3, 10, 2]);
  const rivals = [rival("exact", 90, 0), rival("masked", 50, 1), rival("hourly", 5, 30)];

  it("meet the best MQTT at the threshold that saves most without missing more", () => {
    const { sides, saving, contrasts } = best([...rivals, ...swept]);
    expect([sides[1].protocol, saving]).toEqual([
      "masked",
      { misses: "equal", threshold: 0.2, alarms: expect.any(Number) },
    ]);
    expect(contrasts.slice(0, 2)).toMatchObject([{ aspect: "saved", values: [0.6, 0.5] }, { aspect: "missed" }]);
  });

  it.each([
    ["energy", { energyJ: 2 }, { energyJ: 20 }],
    ["computing time on mains power", { energyJ: 0, encodingComputeS: 0.001 }, { energyJ: 0, encodingComputeS: 0.1 }],
  ])("take the least %s among equally good filters, before the fewest bytes", (_, cheap, costly) => {
    const arms = [
      rivals[0],
      arm("costly", { ...sends(50, 0), ...costly, bytesOnAir: 500 }, RESONANCE),
      arm("cheap", { ...sends(50, 0), ...cheap }, RESONANCE),
    ];
    expect(best(arms).sides[0].protocol).toBe("cheap");
  });

  it("say where paraphrases count as separate alarms", () => {
    const arms = [...rivals, ...swept];
    const noted = { ...parts, diagnostics: [diagnose("alarms-by-wording", "any")] };
    expect(compare(arms, noted).pairs[0].saving.isByWording).toBe(true);
    expect(alarmRowsText(studyWith(arms, noted))).toContain("masking");
    expect(alarmRowsText(studyWith(arms, parts))).toBeUndefined();
  });

  it("repeat the note on the alarms' rows in the footnote, without control characters", () => {
    const diagnostics = [
      diagnose("log-reading", "other"),
      diagnose("log-reading", "rows\u001b\u202e", { values: { alarmRows: 54 } }),
    ];
    expect(alarmRowsText(studyWith(rivals, { ...parts, diagnostics }))).toBe("rows");
  });

  it("take far fewer bytes before slightly less energy", () => {
    const arms = [
      rivals[0],
      arm("flood", { ...sends(50, 0), energyJ: 2, bytesOnAir: 3000 }, RESONANCE),
      arm("tree", { ...sends(50, 0), energyJ: 2.01, bytesOnAir: 1000 }, RESONANCE),
    ];
    expect(best(arms).sides[0].protocol).toBe("tree");
  });

  it("do not state the rule of words where numbers tell alarms apart too", () => {
    const diagnostics = [diagnose("alarms-by-wording", "any", { values: { alarms: 3, splitAlarms: 2 } })];
    expect(compare([...rivals, ...swept], { ...parts, diagnostics }).pairs[0].saving.isByWording).toBeUndefined();
  });

  it("state one run's number of alarms where they are too many to be listed", () => {
    const many = (updates) => ({ ...sends(updates, 0), events: 3000, trueEvents: 3000 });
    const arms = [arm("exact", many(90), { kind: "mqtt-deadband" }), arm("resonance", many(50), RESONANCE)];
    expect(best(arms).saving.alarms).toBe(3000);
  });

  it.each([0, 1])("state the number of a log's alarms once, with %i missed", (missed) => {
    const outcomes = Array.from({ length: 7 }, (_, startMs) => ({
      source: "",
      startMs,
      lastsS: 1,
      delayS: 0,
      staleS: 0,
    }));
    const arms = [rivals[0], arm("resonance", sends(50, missed))].map((side) => ({
      ...side,
      fates: [outcomes, outcomes],
    }));
    expect(best(arms).saving.alarms).toBe(7);
    expect(
      textOf(arms, parts)
        .lines.join(" ")
        .match(/\b7 alarms/g),
    ).toHaveLength(1);
  });

  it("qualify that no alarm is missed where only words tell alarms apart", () => {
    const arms = [rivals[0], arm("resonance", sends(50, 0))];
    const noted = { ...parts, diagnostics: [diagnose("alarms-by-wording", "any")] };
    expect([noted, parts].map((one) => textOf(arms, one).lines[0].includes("as counted"))).toEqual([true, false]);
  });

  it.each([
    [100, ["100", "50", "40", "160"]],
    [50, ["50", "50", "80", "160"]],
    [40, undefined],
  ])("give the bytes per message only if the lead gains without fewer messages: %i against 50", (updates, figures) => {
    const arms = [
      arm("masked", { ...sends(50, 0), bytesOnAir: 8000 }, { kind: "mqtt-deadband" }),
      arm("resonance", { ...sends(updates, 0), bytesOnAir: 4000 }),
    ];
    const claim = textOf(arms, { ...parts, radio: "link" }).lines[1];
    expect(claim).toContain("50 %");
    expect(claim.split(". ")[1]?.match(/\d+/g)).toEqual(figures);
  });

  it("state the messages that heartbeats take back", () => {
    const arms = [rivals[0], arm("resonance", { ...sends(7, 0), transmissions: 102, keepAlives: 95 })];
    expect(best(arms).saving.withKeepAlives).toEqual([102, 90]);
    expect(textOf(arms, parts).lines[0]).toContain("102");
  });

  it("count a filter by priority as a rival, but not a full queue", () => {
    const withMqtt = (more) =>
      best([
        arm("mqtt", sends(100, 0)),
        arm("few", { ...sends(8, 0), ...more }, { kind: "mqtt" }),
        ...rivals,
        ...swept,
      ]);
    expect(withMqtt({})).toMatchObject({ sides: [{}, { protocol: "few" }], saving: { threshold: 0.1 } });
    expect(withMqtt({ droppedAtSource: 92 }).sides[1].protocol).toBe("masked");
  });

  it("choose the filter of repeats by the same misses as the lead", () => {
    const urgent = arm("urgent", sends(8, 0), { kind: "mqtt" });
    const { sides, saving } = compare([urgent, ...rivals, ...swept], parts).pairs.find(
      ({ role }) => role === "repeats",
    );
    expect([sides[1].protocol, saving]).toMatchObject(["exact", { misses: "equal", threshold: 0.1 }]);
  });

  it("name a swept switch by its column and its cell", () => {
    const choices = { [PATH]: 0.1, "encoder.codes": true };
    const lead = arm("resonance", sends(50, 0), { choices, filter: { path: "threshold", value: 0.1 } });
    const axes = [axisOf("encoder.codes", [false, true]), ...parts.axes];
    expect(textOf([rivals[0], lead], { ...parts, axes }).lines[0]).toContain("threshold 0.1 (encoder codes: true)");
  });

  it("are unmatched if every threshold misses more", () => {
    expect(best([rivals[0], ...swept.slice(1)]).saving).toMatchObject({ misses: "unmatched", threshold: 0.2 });
  });

  it("only miss more if there is one threshold", () => {
    expect(best([rivals[0], swept[1]]).saving).toMatchObject({ misses: "more", threshold: 0.2 });
  });

  it("claim and plot nothing without alarms", () => {
    const arms = [rival("exact", 50, null), ...curve([0.1, 80, null], [0.2, 40, null], [0.3, 1, null])];
    expect(best(arms).saving).toEqual({ misses: "unknown", threshold: 0.2 });
    expect(best(arms).claim).toBeUndefined();
    expect(savingFigure(concludeStudy(studyWith(arms, parts)))).toBeUndefined();
  });

  it("are plotted as a curve beside the rivals' points", () => {
    const { marks } = savingFigure(concludeStudy(studyWith([rivals[1], ...swept], parts)));
    expect(marks.map(({ x, mean, order }) => `${order}: ${x}, ${mean}`)).toEqual([
      "0: 1, 50",
      "0: 0, 20",
      "1: 1, 60",
      "2: 2, 90",
    ]);
  });
});
