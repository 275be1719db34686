/** The rules behind a comparison, each at its limits: contrasts, claims, objections, footings, savings and the choice of pairs. */
import { describe, expect, it } from "vitest";
import { concludeStudy } from "../../../src/study/conclusion/index.ts";
import { estimateMetric } from "../../../src/study/estimate.ts";
import { chooseAspects, contrast, findClaim, reverseContrast } from "../../../src/study/versus/claim.ts";
import { findUnlike, footingColumns, footingOf } from "../../../src/study/versus/footing.ts";
import { findGain, judgedPdr } from "../../../src/study/versus/objection.ts";
import { findPairs, findPairsWithRouted } from "../../../src/study/versus/pairs.ts";
import { bestRival, describeSaving, matchMisses } from "../../../src/study/versus/saving.ts";
import { cost, measured } from "../../views/versus/made-pairs.ts";
import { alternating, arm, sideWith, studyWith } from "./made-arms.ts";

const STUDY = studyWith([]);
const RESONANCE = { kind: "resonance" };
/** Of 100 texts and 100 alarms; `null` if no alarms are marked. */
const sends = (updates, missedEvents = 0) => ({
  samples: 100,
  updates,
  transmissions: updates,
  events: 100,
  missedEvents,
});

describe("a contrast", () => {
  const METRICS = {
    pdr: "deliveryRatio",
    error: "nrmse",
    accuracy: "accuracy",
    latency: "latencyS.p90",
    bytes: "bytesOnAir",
  };
  const contrastOf = (aspect, values, rule = {}) => {
    const [a, b] = values.map((value) => {
      const figures =
        aspect === "latency" ? { latencyS: { p90: value } } : { [aspect === "pdr" ? aspect : METRICS[aspect]]: value };
      return sideWith(figures).arm;
    });
    return contrast(a, b, [aspect, METRICS[aspect]], { method: "student", margin: 0.05, ...rule });
  };

  it.each([
    { aspect: "pdr", values: [0.97, 1], outcome: "worse" },
    { aspect: "pdr", values: [0.99, 1], outcome: "alike" },
    { aspect: "pdr", values: [0.5, 0.53], outcome: "alike" },
    { aspect: "accuracy", values: [0.95, 0.93], outcome: "better" },
    { aspect: "error", values: [0.1, 0.109], outcome: "alike" },
    { aspect: "latency", values: [1, 1.5], outcome: "better" },
    { aspect: "latency", values: [0.1, 0], outcome: "worse" },
    { aspect: "latency", values: [0.09, 0], outcome: "alike" },
  ])(
    "in $aspect of $values is $outcome, since a loss must differ by a factor and an amount",
    ({ aspect, values, outcome }) => {
      expect(contrastOf(aspect, values)).toEqual({ aspect, metric: METRICS[aspect], values, outcome });
    },
  );

  it.each([
    { about: "a quality that varies", aspect: "error", values: [alternating(0.01, 0.09), 0.02], isUncertain: true },
    {
      about: "a quality that varies in both alike",
      aspect: "error",
      values: [alternating(0.04, 0.14), alternating(0.01, 0.11)],
    },
    { about: "a quality without intervals", aspect: "error", values: [0.09, 0.02], rule: { method: "none" } },
    {
      about: "a quality with too few seeds",
      aspect: "error",
      values: [0.09, 0.02],
      rule: { method: "anytime-valid" },
      isUncertain: true,
    },
    { about: "a cost without intervals", aspect: "bytes", values: [200, 100], rule: { method: "none" } },
    {
      about: "a cost with too few seeds",
      aspect: "bytes",
      values: [200, 100],
      rule: { method: "anytime-valid" },
      isUncertain: true,
    },
    {
      about: "a cost that the conclusion leaves open",
      aspect: "bytes",
      values: [200, 100],
      rule: { openMetric: "bytesOnAir" },
      isUncertain: true,
    },
    {
      about: "a cost just within a wide margin",
      aspect: "bytes",
      values: [alternating(144, 146), 100],
      rule: { margin: 0.5 },
    },
    {
      about: "a cost that may exceed a wide margin",
      aspect: "bytes",
      values: [alternating(140, 152), 100],
      rule: { margin: 0.5 },
      isUncertain: true,
    },
  ])("in $about is uncertain: $isUncertain", ({ aspect, values, rule, isUncertain }) => {
    expect(contrastOf(aspect, values, rule).isUncertain).toBe(isUncertain);
  });

  it.each([
    { values: [104, 100], outcome: "alike" },
    { values: [100, 104], outcome: "alike" },
    { values: [106, 100], outcome: "worse" },
    { values: [100, 106], outcome: "better" },
    { values: [100, 0], outcome: undefined },
  ])("in bytes of $values is $outcome", ({ values, outcome }) => {
    expect(contrastOf("bytes", values).outcome).toBe(outcome);
  });

  it("needs the metric on both sides", () => {
    expect([contrastOf("error", [null, 0.1]), contrastOf("error", [0.1, null])]).toEqual([undefined, undefined]);
  });

  it("is reversed in its values, ratio, interval and outcome", () => {
    expect(reverseContrast(cost("lifetime", 4, { low: 2, high: 5 }))).toMatchObject({
      values: [100, 400],
      ratio: { mean: 0.25, interval: { low: 0.2, high: 0.5 } },
      outcome: "worse",
    });
  });

  it.each([
    { metric: "lifeDays.median", isCapped: true },
    { metric: "lifeAtWorstDays.median", isCapped: true },
    { metric: "lifeDays.firstDead", isCapped: false },
    { metric: "serviceDays.median", isCapped: false },
  ])("in $metric is capped if the median node reaches its shelf life: $isCapped", ({ metric, isCapped }) => {
    const days = { firstDead: 900, median: 3650, atShelfLife: true };
    const figures = { lifeDays: days, lifeAtWorstDays: days, serviceDays: days };
    expect(estimateMetric(sideWith(figures).arm, metric, "none").capped !== undefined).toBe(isCapped);
  });

  it("is made in the variant of a metric that the question names, and in the accuracy instead of the misses", () => {
    const metricsOf = (figures, parts) =>
      Object.fromEntries(chooseAspects(concludeStudy(studyWith([arm("mqtt", figures)], parts))));
    expect(metricsOf({})).toMatchObject({ latency: "latencyS.p90", error: "nrmse", missed: "missedAlarms" });
    expect(metricsOf({}, { verdict: { by: "latencyS.p99" } }).latency).toBe("latencyS.p99");
    expect(Object.keys(metricsOf({ accuracy: 0.9 }, { radio: "link" }))).toEqual([
      "messages",
      "bytes",
      "pdr",
      "accuracy",
      "latency",
      "commandPdr",
      "commandLatency",
    ]);
    expect(metricsOf({ understoodShare: 0.5 }, { hasTexts: true }).understood).toBe("understoodShare");
  });
});

describe("a claim", () => {
  const LONGER = cost("lifetime", 3);
  const SAVED = measured("saved", [0.6, 0.5]);
  const TIE = cost("lifetime", 1, { outcome: "alike" });

  it.each([
    { about: "half the bytes", contrasts: [LONGER, cost("bytes", 0.5)], gains: ["bytes"] },
    { about: "twice the bytes", contrasts: [LONGER, cost("bytes", 2)], prices: ["bytes"] },
    { about: "slightly fewer bytes", contrasts: [LONGER, cost("bytes", 0.6)] },
    { about: "slightly more bytes", contrasts: [LONGER, cost("bytes", 1.9)] },
    { about: "slightly fewer bytes of texts", contrasts: [SAVED, LONGER, cost("bytes", 0.9)], gains: ["bytes"] },
    { about: "slightly more bytes of texts", contrasts: [SAVED, LONGER, cost("bytes", 1.1)], prices: ["bytes"] },
    { about: "fewer messages of texts", contrasts: [SAVED, TIE, cost("messages", 0.1)] },
    { about: "bytes as the main cost", contrasts: [cost("bytes", 0.1)] },
  ])("names the gains $gains and the prices $prices for $about", ({ contrasts, gains = [], prices = [] }) => {
    const claim = findClaim([contrasts, contrasts.map(reverseContrast)], undefined);
    expect([claim.gains, claim.prices].map((some) => some.map(({ aspect }) => aspect))).toEqual([gains, prices]);
  });

  it("is about the misses of a side that fails by them, and is absent without a cost", () => {
    const missed = measured("missed", [0, 0.9], { outcome: "better" });
    const views = [[missed], [reverseContrast(missed)]];
    expect(findClaim(views, { cause: "missed", failing: [1] })).toMatchObject({
      subject: 1,
      main: { values: [0.9, 0] },
    });
    expect(findClaim(views, undefined)).toBeUndefined();
  });
});

describe("an objection", () => {
  it.each([
    { about: "half of the messages", own: { pdr: 0.5 }, rival: { pdr: 0.5 } },
    { about: "under half of the messages", own: { pdr: 0.49 }, rival: { pdr: 0.5 }, cause: "pdr", failing: [0] },
    { about: "three quarters of the rival's PDR", own: { pdr: 0.75 } },
    { about: "less of the rival's PDR", rival: { pdr: 0.74 }, cause: "pdr", failing: [1] },
    { about: "a rival without a PDR", own: { pdr: 0.6 }, rival: { pdr: null } },
    { about: "a quarter of the all-clears missed", own: { missedAllClears: 0.25 } },
    { about: "more all-clears missed", own: { missedAllClears: 0.26 }, cause: "all-clears", failing: [0] },
    { about: "missed changes of state", own: { ...sends(50, 90), accuracy: 0.9 } },
    {
      about: "missed texts beside an accuracy",
      own: { ...sends(50, 90), accuracy: 0.9 },
      hasTexts: true,
      cause: "missed",
      failing: [0],
    },
    { about: "one unknown link", own: { footing: { link: { ble: 1 } } } },
    {
      about: "unequal savings of texts without alarms",
      own: sends(50, null),
      rival: sends(60),
      hasTexts: true,
      cause: "unknown-misses",
      failing: [],
    },
    { about: "equal savings of texts without alarms", own: sends(50, null), rival: sends(50, null), hasTexts: true },
    { about: "an unknown saving of texts", own: sends(50, null), rival: { samples: 0 }, hasTexts: true },
    { about: "unequal savings of readings without alarms", own: sends(50, null), rival: sends(60, null) },
  ])("to $about has the cause $cause", ({ own, rival, hasTexts, cause, failing }) => {
    const gain = findGain({ ...STUDY, hasTexts }, [sideWith(own), sideWith(rival, "mqtt")], 3);
    expect(gain).toEqual(cause ? { objection: { cause, failing } } : { ratio: 3 });
  });

  it("is not raised between two settings of one protocol", () => {
    expect(findGain(STUDY, [sideWith({ pdr: 0.1 }), sideWith()], 3)).toEqual({ ratio: 3 });
  });

  it("counts dropped duplicates as delivered, up to all messages", () => {
    const judged = (suppressed) => {
      const { arm } = sideWith({ pdr: 0.25, expectedDeliveries: 200, facts: { suppressed } });
      return judgedPdr(arm).read(arm.worlds[0]);
    };
    expect([judged(100), judged(190)]).toEqual([0.75, 1]);
  });
});

describe("a footing", () => {
  it("is stored with its words as flags, and read back", () => {
    const columns = footingColumns({ footing: { link: "ble", txPowerDbm: 4 }, routing: "rpl" });
    expect(columns).toEqual({ footing: { link: { ble: 1 }, txPowerDbm: 4, routing: { rpl: 1 } } });
    const footing = { ...columns.footing, link: { lora: null, ble: 1 }, security: null };
    expect(footingOf(STUDY, sideWith({ footing }).arm)).toEqual({ link: "ble", txPowerDbm: 4, routing: "rpl" });
    expect(footingColumns({})).toEqual({});
  });

  it("has the listening mode of most seeds, and their median share of the cell", () => {
    const footing = (seed) => ({ listening: { [seed ? "lpl" : "csl"]: 1 }, usableShare: [0.1, 0.9, 0.5, 0.6][seed] });
    expect(footingOf(STUDY, sideWith({ footing }).arm)).toEqual({ listening: "lpl", usableShare: 0.6 });
  });

  it.each([
    { protocol: "mqtt", radio: "wifi", link: "access-point" },
    { protocol: "resonance", radio: "wifi", link: "esp-now" },
    { protocol: "custom", radio: "wifi", link: undefined },
    { protocol: "lorawan", radio: "lora", link: "lorawan" },
    { protocol: "resonance", radio: "lora", link: "lora" },
    { protocol: "mqtt", radio: "lora", circumstances: { radio: "wifi" }, link: "access-point" },
  ])(
    "of $protocol on $radio, swept to $circumstances, has the link $link unless it records one",
    ({ protocol, radio, circumstances, link }) => {
      expect(footingOf({ ...STUDY, radio }, sideWith({}, protocol, { circumstances }).arm).link).toBe(link);
    },
  );

  it.each([
    { key: "listening", values: ["lpl", "csl"], differs: true },
    { key: "txPowerDbm", values: [0, 1], differs: true },
    { key: "spreadingFactor", values: [7, 8], differs: true },
    { key: "security", values: ["handshake", "network-key"], differs: true },
    { key: "security", values: ["handshake", undefined], differs: false },
    { key: "checkIntervalS", values: [3, 2], differs: false },
    { key: "checkIntervalS", values: [3.1, 2], differs: true },
    { key: "usableShare", values: [0.525, 0.5], differs: false },
    { key: "usableShare", values: [0.53, 0.5], differs: true },
  ])("with the $key $values differs notably, in either order: $differs", ({ key, values, differs }) => {
    const [a, b] = values.map((value) => ({ [key]: value }));
    expect([findUnlike(a, b), findUnlike(b, a)]).toEqual(differs ? [[key], [key]] : [[], []]);
  });

  it("differs in a check interval that explains three quarters of a gain's logarithm", () => {
    // 1.4^(4/3) = 1.566.
    const counts = [1.56, 1.57].map((gain) => findUnlike({ checkIntervalS: 2.8 }, { checkIntervalS: 2 }, gain).length);
    expect(counts).toEqual([1, 0]);
  });
});

describe("a filter of texts", () => {
  it.each([
    { about: "2 points more misses", first: sends(50, 0), second: sends(10, 2), best: 1 },
    { about: "3 points more misses", first: sends(50, 0), second: sends(10, 3), best: 0 },
    { about: "a quarter more misses", first: sends(50, 40), second: sends(10, 50), best: 1 },
    { about: "over a quarter more misses", first: sends(50, 40), second: sends(10, 51), best: 0 },
    { about: "missed all-clears", first: sends(50), second: { ...sends(10), missedAllClears: 0.1 }, best: 0 },
    { about: "the same saving and fewer misses", first: sends(50, 1), second: sends(50, 0), best: 1 },
    {
      about: "fewer misread texts",
      first: { understoodShare: 0.8 },
      second: { understoodShare: 0.9, energyJ: 9 },
      best: 1,
    },
    {
      about: "5 % more energy and fewer bytes",
      first: { energyJ: 100 },
      second: { energyJ: 105, bytesOnAir: 1 },
      best: 1,
    },
    {
      about: "6 % more energy and fewer bytes",
      first: { energyJ: 100 },
      second: { energyJ: 106, bytesOnAir: 1 },
      best: 0,
    },
  ])("is the best rival at position $best if the second has $about", ({ first, second, best }) => {
    const sides = [sideWith(first), sideWith(second)];
    expect(sides.indexOf(bestRival(sides))).toBe(best);
  });

  it("is matched by the nearest saving where misses are not known", () => {
    const sides = [90, 20, 45, 60].map((updates) => sideWith(sends(updates, null)));
    expect(sides.indexOf(matchMisses(sides, sideWith(sends(40, null))))).toBe(2);
  });

  const savingOf = (own, rival, isMatched = true) => describeSaving(STUDY, [sideWith(own), sideWith(rival)], isMatched);

  it.each([
    { about: "fewer alarms", own: sends(50, 1), rival: sends(50, 2), misses: "fewer" },
    {
      about: "more alarms, but as much with the all-clears",
      own: sends(50, 25),
      rival: { ...sends(50), missedAllClears: 0.25 },
      misses: "more",
    },
    { about: "an unknown share", own: sends(50, null), rival: sends(50), misses: "unknown" },
    { about: "alarms that its rival lacks", own: sends(50), rival: sends(50, null), misses: "unknown" },
  ])("that misses $about has $misses misses", ({ own, rival, misses }) => {
    expect(savingOf(own, rival).misses).toBe(misses);
  });

  it("has its keep-alives counted once heartbeats exceed 5 % of the texts", () => {
    const counted = (transmissions) =>
      savingOf(sends(50), { ...sends(20), transmissions, keepAlives: 8 }).withKeepAlives;
    expect([counted(25), counted(26)]).toEqual([undefined, [50, 28]]);
  });

  it("has its all-clears described only if both sides have them", () => {
    const own = { allClears: alternating(8, 9), missedAllClears: 0.25 };
    expect(savingOf(own, { allClears: 2, missedAllClears: 0.5 }).allClears).toEqual({ count: 9, missed: [0.25, 0.5] });
    expect(savingOf(own, {}).allClears).toBeUndefined();
  });

  it("counts the alarms of all four seeds, up to the 2,000 that a run can list", () => {
    const alarmsOf = (events) => savingOf({ events, trueEvents: events }, {}).alarms;
    expect([alarmsOf(2000), alarmsOf(2001)]).toEqual([8000, 2001]);
  });
});

describe("the choice of pairs", () => {
  /** By role, the positions of a pair's two sides among the arms, which are ranked as they are listed. */
  function pairsOf(arms, { target, find = findPairs, isWrittenInReverse = false, ...parts } = {}) {
    const study = studyWith(arms, parts);
    const ranked = study.arms.map((arm) => ({ arm }));
    const pairs = find({ ...study, ...(isWrittenInReverse && { arms: study.arms.toReversed() }) }, ranked, target);
    return Object.fromEntries(pairs.map(({ role, sides }) => [role, sides.map((side) => ranked.indexOf(side))]));
  }
  const swept = (protocol, path, value, figures) =>
    arm(protocol, figures, { choices: { [`protocols.${protocol}.${path}`]: value }, filter: { path, value } });

  it("takes the first MQTT that was written as the plain one, and MQTT-SN only for lack of it", () => {
    const arms = [arm("resonance"), arm("a", {}, { kind: "mqtt" }), arm("b", {}, { kind: "mqtt" }), arm("mqtt-sn")];
    expect(pairsOf(arms, { isWrittenInReverse: true })).toEqual({ plain: [0, 2] });
    expect(pairsOf([arm("resonance"), arm("mqtt-deadband"), arm("mqtt-sn")])).toEqual({
      plain: [0, 2],
      filtered: [0, 1],
    });
  });

  it("takes the second Resonance with the most parts, and skips one without runs", () => {
    const stack = (name, figures) => arm(name, figures, RESONANCE);
    const failed = { ...stack("failed"), world: () => undefined };
    const arms = [
      failed,
      stack("lead"),
      arm("mqtt"),
      stack("locked", { lockedShare: 1 }),
      stack("full", { lockedShare: 1, alignedShare: 1 }),
    ];
    expect(pairsOf(arms)).toEqual({ plain: [1, 2], variant: [1, 4] });
  });

  it.each([
    { target: 0.021, filtered: [0, 2] },
    { target: 0.07, filtered: [1, 3] },
    { target: undefined, filtered: [1, 3] },
  ])("takes equal errors near the target $target, or else the nearest updates", ({ target, filtered }) => {
    const arms = [
      swept("resonance", "threshold", 0.1, { nrmse: 0.02, updates: 300 }),
      swept("resonance", "threshold", 0.2, { nrmse: 0.08, updates: 100 }),
      swept("mqtt-deadband", "delta", 1, { nrmse: 0.02, updates: 400 }),
      swept("mqtt-deadband", "delta", 2, { nrmse: 0.085, updates: 110 }),
    ];
    expect(pairsOf(arms, { target: target && { metric: "nrmse", value: target } })).toEqual({ filtered });
  });

  it("matches an error of zero with an error of zero", () => {
    const leads = [0.01, 0].map((nrmse) => swept("resonance", "threshold", nrmse, { nrmse }));
    expect(pairsOf([...leads, arm("mqtt-deadband", { nrmse: 0 })])).toEqual({ filtered: [1, 2] });
  });

  it.each([
    { updates: 95, hasTexts: true, role: "filtered" },
    { updates: 96, hasTexts: true, role: "plain" },
    { updates: 10, hasTexts: undefined, role: "plain" },
  ])("takes MQTT that sends $updates of 100 as $role (texts: $hasTexts)", ({ updates, hasTexts, role }) => {
    expect(pairsOf([arm("resonance", sends(50)), arm("mqtt", sends(updates))], { hasTexts })).toEqual({
      [role]: [0, 1],
    });
  });

  it("matches a second Resonance to the misses of the best MQTT, for texts", () => {
    const others = [sends(5, 9), sends(60, 0)].map((figures, i) => ({
      ...swept("other", "threshold", i, figures),
      ...RESONANCE,
    }));
    const arms = [arm("resonance", sends(50)), arm("mqtt-deadband", sends(70)), ...others];
    expect(pairsOf(arms, { hasTexts: true })).toEqual({ filtered: [0, 1], variant: [0, 3] });
  });

  it.each([
    { about: "readings", routed: [2, 1] },
    { about: "texts", hasTexts: true },
    { about: "a module", filter: { path: "threshold", rules: "mine" } },
  ])("adds the routed pair $routed to a flood of $about", ({ hasTexts, filter, routed }) => {
    const flood = arm("flood", { ...sends(10), footing: { routing: { broadcast: 1 } } }, { ...RESONANCE, filter });
    const arms = [flood, arm("mqtt-deadband", sends(50)), arm("resonance", sends(50))];
    expect(pairsOf(arms, { hasTexts, find: findPairsWithRouted }).routed).toEqual(routed);
  });
});
