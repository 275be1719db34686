/** The phrases of the comparison: which form each takes, and which figures and names it quotes. */
import { describe, expect, it } from "vitest";
import { diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import {
  clauseText,
  distinctFigures,
  intervalText,
  outcomeText,
  predicateText,
} from "../../../src/views/versus/contrast-text.ts";
import { describeArm, footingText, networkServerNotes, sentText } from "../../../src/views/versus/footing-text.ts";
import { objectionClause, objectionText } from "../../../src/views/versus/objection-text.ts";
import { objectionNotes, withObjection } from "../../../src/views/versus/ratio-cells.ts";
import {
  alarmRowsText,
  misreadText,
  perMessageText,
  repeatsText,
  savingText,
} from "../../../src/views/versus/saving-text.ts";
import { arm, sideWith, studyWith } from "../../study/versus/made-arms.ts";
import { claimOf, cost, figuresIn, measured, pairOf } from "./made-pairs.ts";

const PERCENT = { title: "updates", unit: "%", perBase: 100 };
const NAMES = ["Lead", "Rival"];
const namesIn = (text) => text.match(/Lead|Rival/gu) ?? [];
const OPEN_TIE = { outcome: "alike", isUncertain: true, low: 0.68, high: 1.36 };

describe("a contrast", () => {
  it.each([
    { values: [99.7], unit: "B", texts: ["100"] },
    { values: [99.7], unit: "%", texts: ["99.7"] },
    { values: [100, 5], unit: "%", texts: ["100", "5.0"] },
    { values: [10, 4.34, 4.34], unit: "B", texts: ["10", "4.3", "4.3"] },
    { values: [1, 1.0000001], unit: "B", texts: ["1.00000", "1.00000"] },
  ])("of $values $unit is rounded to $texts", ({ values, unit, texts }) => {
    expect(distinctFigures(values, unit)).toEqual(texts);
  });

  it.each([
    { contrast: cost("lifetime", 1.995), words: /^lasts 2\.0 times .* as$/u },
    { contrast: cost("lifetime", 1.99), words: /^lasts 99 % longer than$/u },
    { contrast: cost("lifetime", 1.077), words: / 8 % longer/u },
    { contrast: cost("lifetime", 0.66), words: / 34 % less/u },
    { contrast: cost("bytes", 0.003), words: / 99\.7 % fewer bytes/u },
    { contrast: cost("current", 1.5, { isUncertain: true, low: 0.9, high: 2 }), words: /^may draw 50 % more/u },
    { contrast: cost("bytes", 1.01, { outcome: "alike", low: 1, high: 1.02 }), words: /^sends about as many/u },
    { contrast: cost("lifetime", 1.01, { outcome: "alike", isUncertain: true }), words: /^may last about as long/u },
    { contrast: cost("lifetime", 1.01, OPEN_TIE), words: /^lasts 0\.68 to 1\.36 times as long/u },
  ])("with the ratio $contrast.ratio.mean has the predicate $words", ({ contrast, words }) => {
    expect(predicateText(contrast)).toMatch(words);
  });

  it("has a plural verb for two subjects", () => {
    expect(predicateText(cost("lifetime", 3), true)).toMatch(/^last 3/u);
  });

  it.each([
    { mean: 2.1, low: 2.039, high: 2.281, ends: [2.03, 2.29] },
    { mean: 0.1, low: 0.09127, high: 0.1101, ends: [0.0912, 0.111] },
    { mean: 0.09, low: 0.0812, high: 0.0991, ends: [0.0812, 0.0991] },
    { mean: 2, ends: [] },
  ])("with the ratio $mean has its interval rounded outward to $ends", ({ mean, ends, ...interval }) => {
    expect(figuresIn(intervalText(cost("bytes", mean, interval)))).toEqual(ends);
  });

  it.each([
    { contrast: cost("bytes", 0.05), words: /^95 % fewer bytes/u },
    { contrast: cost("messages", 3, { isUncertain: true }), words: /^perhaps 3\.0 times .* updates/u },
    { contrast: measured("error", [0.043, 0.0081]), words: /^more error\D+4\.3\D+0\.81 %/u },
    { contrast: measured("pdr", [0.8, 0.9], { isUncertain: true }), words: /^perhaps a lower PDR\D+80\D+90 %/u },
  ])("in $contrast.aspect has the clause $words", ({ contrast, words }) => {
    expect(clauseText(contrast, PERCENT)).toMatch(words);
  });

  it.each([
    { about: "a missing metric", contrast: undefined, cell: "" },
    { about: "a cost without a ratio", contrast: measured("lifetime", [2, 1]), cell: "" },
    { about: "a larger saving", contrast: measured("saved", [0.623, 0.5]), cell: "+12 points" },
    { about: "a slight loss", contrast: measured("pdr", [0.981, 0.984], { outcome: "alike" }), cell: "−0.30 points" },
    { about: "three equal digits", contrast: measured("pdr", [0.9811, 0.9812], { outcome: "alike" }), cell: "equal" },
    {
      about: "a notable loss",
      contrast: measured("pdr", [0.8, 0.9], { outcome: "worse" }),
      cell: "worse by 10 points",
    },
    { about: "a doubtful gain", contrast: cost("bytes", 0.5, { isUncertain: true }), cell: "perhaps 50 % fewer" },
    { about: "a tie", contrast: cost("bytes", 1.01, { outcome: "alike" }), cell: "about equal" },
    { about: "an unproven tie", contrast: cost("bytes", 1.01, OPEN_TIE), cell: "perhaps about equal" },
  ])("has the cell $cell for $about", ({ contrast, cell }) => {
    expect(outcomeText(contrast, PERCENT)).toBe(cell);
  });

  it("has its difference in the column's unit, unless that is a percentage", () => {
    const latency = measured("latency", [0.1, 0.4], { outcome: "better" });
    expect(outcomeText(latency, { unit: "ms", perBase: 1000 })).toMatch(/better.* 300 ms/u);
  });
});

describe("a footing", () => {
  it.each([
    { footing: { link: "access-point", listening: "deep-sleep" }, words: /access point.*rejoined/u },
    { footing: { link: "access-point", listening: "light-sleep" }, words: /access point$/u },
    { footing: { link: "esp-now", listening: "deep-sleep" }, words: /^ESP-NOW$/u },
    { footing: { link: "my-radio" }, words: /^my-radio$/u },
    { footing: { usableShare: 0.87 }, words: /^87 %/u },
    { footing: { txPowerDbm: 8.26 }, words: /^8\.3 dBm/u },
    { footing: { spreadingFactor: 9 }, words: /^SF9/u },
    { footing: { checkIntervalS: 0.12345, listening: "lpl" }, words: /checks.* 123 ms/u },
    { footing: { checkIntervalS: 1, listening: "sleepy-leaf" }, words: /polls.* 1 s/u },
  ])("of $footing has its first field worded as $words", ({ footing, words }) => {
    expect(footingText(footing, Object.keys(footing)[0])).toMatch(words);
  });

  it.each([
    { about: "no samples", protocol: "resonance", figures: { samples: 0 }, words: /^$/u },
    { about: "a module", protocol: "resonance", filter: { rules: "mine" }, words: /rules/u },
    { about: "a deadband", protocol: "mqtt-sn", filter: { path: "delta" }, words: /changes/u },
    { about: "a message for each sample", protocol: "mqtt", words: /every/u },
    { about: "few messages without a filter", protocol: "mqtt", figures: { transmissions: 5 }, words: /^$/u },
  ])("says $words of what a protocol with $about sends", ({ protocol, figures, filter, words }) => {
    expect(sentText(sideWith(figures, protocol, { filter }).arm)).toMatch(words);
  });

  const describeWith = (protocol, figures, parts) => {
    const study = studyWith([arm(protocol, figures)], parts);
    return describeArm(study, study.arms[0]);
  };

  it("follows what a protocol sends, with the check interval in place of the listening mode", () => {
    const footing = { link: { ble: 1 }, txPowerDbm: 4, listening: { lpl: 1 }, otherListening: { csl: 1 } };
    expect(describeWith("mqtt", { footing })).toMatch(/every reading, over TCP; Bluetooth.*4 dBm.*low-power.*CSL/u);
    expect(describeWith("mqtt", { footing: { ...footing, checkIntervalS: 2 } })).toMatch(/dBm, [^,]* 2 s, [^,]*CSL/u);
    expect(describeWith("coap", { samples: 0 })).toBe("Over UDP");
  });

  it("has no IP on LoRa", () => {
    for (const footing of [{ spreadingFactor: 7 }, { link: { lorawan: 1 } }])
      expect(describeWith("mqtt", { footing })).toMatch(/reading; (SF7|LoRaWAN)$/u);
  });

  it.each([
    { figures: {}, words: /vectors$/u },
    { figures: { footing: { routing: { broadcast: 1 } }, forwards: 0 }, words: /broadcast$/u },
    { figures: { footing: { routing: { broadcast: 1 } }, forwards: 1 }, words: /flooded$/u },
    { figures: { alignedShare: 0 }, words: /with alignment$/u },
    { figures: { lockedShare: 0 }, words: /with phase locking$/u },
  ])("of Resonance with $figures ends in $words", ({ figures, words }) => {
    expect(describeWith("resonance", figures)).toMatch(words);
  });

  it.each([
    { protocol: "mqtt", link: "lorawan", notes: 1 },
    { protocol: "mqtt", link: "ble", notes: 0 },
    { protocol: "lorawan", link: "lorawan", notes: 0 },
  ])("of $protocol on $link has $notes notes on the network server", ({ protocol, link, notes }) => {
    expect(networkServerNotes(studyWith([arm(protocol, { footing: { link: { [link]: 1 } } })]))).toHaveLength(notes);
  });
});

describe("an objection", () => {
  it.each([
    { cause: "link", failing: [], words: /different links/u },
    { cause: "unknown-misses", failing: [], words: /not known/u },
    { cause: "congestion", failing: [1], words: /^Rival congests /u },
    { cause: "all-clears", failing: [0, 1], words: /^Lead and Rival miss .*all-clears/u },
  ])("of the cause $cause is worded as $words", ({ words, ...objection }) => {
    expect(objectionClause(objection, NAMES)).toMatch(words);
    expect(objectionText(pairOf({ objection }), NAMES)).toMatch(words);
  });

  const contrasts = [measured("pdr", [0.9, 0.4]), measured("missed", [0.7, 0.1]), measured("understood", [0.75, 0.5])];
  const saving = { misses: "more" };

  it.each([
    { cause: "pdr", failing: [1], saving, words: /^Rival delivers 40 %.*Lead 90 %/u },
    { cause: "missed", failing: [0], words: /^Lead misses 70 %.*Rival 10 %/u },
    { cause: "missed", failing: [0], saving, role: "variant", words: /^Lead misses 70 %/u },
    { cause: "missed", failing: [1], saving, words: /^Rival\D+50 %\D+misread/u },
    { cause: "missed", failing: [0, 1], saving, words: /^Lead and Rival\D+$/u },
    { cause: "congestion", failing: [0], saving, words: /^Lead\D+$/u },
  ])("to $cause quotes only figures that no sentence before has: $words", ({ cause, failing, words, ...more }) => {
    expect(objectionText(pairOf({ objection: { cause, failing }, contrasts, ...more }), NAMES)).toMatch(words);
  });

  it("marks a ratio's cell, but no text and no empty cell", () => {
    const objection = { cause: "pdr", failing: [0] };
    const marked = [{ mean: 2 }, "text", null].map((cell) => withObjection(cell, objection));
    expect(marked).toEqual([{ mean: 2, objection: "pdr" }, "text", null]);
    expect(withObjection({ mean: 2 }, undefined)).toEqual({ mean: 2 });
  });

  it("is named once in the footnote of a table that withholds ratios", () => {
    const notesOf = (...cells) => objectionNotes([{ rows: [{ cells: ["text", null, { mean: 2 }, ...cells] }] }]);
    expect(notesOf()).toEqual([]);
    const [note] = notesOf({ objection: "pdr" }, { objection: "link" }, { objection: "pdr" });
    expect(note.match(/a protocol loses|links/gu)).toEqual(["a protocol loses", "links"]);
  });
});

describe("the saving of texts", () => {
  const textPair = (saving, { missed = [0.03, 0.05], ...more } = {}) =>
    pairOf({
      saving: { misses: "fewer", alarms: 7, ...saving },
      contrasts: [measured("saved", [0.6, 0.4]), ...(missed ? [measured("missed", missed)] : [])],
      ...more,
    });
  const textOf = (saving, more) => savingText(textPair(saving, more), NAMES);

  it.each([
    { saving: { misses: "unknown" }, figures: [60, 40] },
    { saving: { misses: "fewer" }, figures: [60, 3, 7, 40, 5] },
    { saving: { misses: "fewer", alarms: 1 }, figures: [60, 3, 40, 5] },
    { saving: { misses: "equal" }, missed: [0.03, 0.03], figures: [60, 40, 3, 7] },
    { saving: { misses: "equal" }, missed: [0, 0], figures: [60, 40, 7] },
    { saving: { misses: "unknown", withKeepAlives: [101.6, 90] }, figures: [60, 40, 102, 90] },
    { saving: { misses: "unknown", allClears: { count: 9, missed: [0, 0] } }, figures: [60, 40, 9] },
    { saving: { misses: "unknown", allClears: { count: 9, missed: [0.2, 0.2] } }, figures: [60, 40, 20, 9] },
    { saving: { misses: "unknown", allClears: { count: 1, missed: [0, 0.2] } }, figures: [60, 40, 0, 20] },
  ])("with $saving quotes $figures, the lead's first", ({ saving, missed, figures }) => {
    const text = textOf(saving, { missed });
    expect(figuresIn(text)).toEqual(figures);
    expect(namesIn(text)).toEqual(NAMES);
  });

  it.each([1, 7])("says that neither misses any of %i alarms or all-clears only if there are several", (count) => {
    const text = textOf({ misses: "equal", alarms: count, allClears: { count, missed: [0, 0] } }, { missed: [0, 0] });
    expect(text.match(/any of|only/gu)).toEqual(count === 1 ? ["only", "only"] : ["any of", "any of"]);
  });

  it("says that no threshold misses as few only for an unmatched lead", () => {
    expect(["unmatched", "more"].map((misses) => textOf({ misses }).includes("threshold"))).toEqual([true, false]);
  });

  it.each([
    { role: "filtered", misses: "more", isBest: true },
    { role: "filtered", misses: "unknown", isBest: false },
    { role: "plain", misses: "more", isBest: false },
  ])("calls a $role rival the best at $misses misses: $isBest", ({ role, misses, isBest }) => {
    expect(textOf({ misses }, { role }).includes("best")).toBe(isBest);
    expect(namesIn(textOf({ misses }, { role }))).toEqual(NAMES);
  });

  it.each([
    { settings: {}, start: "Lead at threshold 0.2" },
    { settings: { "protocols.lead.ttl": 2 }, start: "Lead and threshold 0.2" },
    { settings: { "protocols.lead.threshold": 0.2 }, start: "Lead saves" },
  ])("adds the threshold unless the swept $settings name it", ({ settings, start }) => {
    expect(textOf({ threshold: 0.2 }, { lead: { settings } })).toContain(start);
  });

  it.each([
    { allClears: undefined, figures: [40, 5], warns: true },
    { allClears: undefined, missed: null, figures: [40], warns: true },
    { allClears: { missed: [0.1, 0] }, figures: [40, 5], warns: false },
    { allClears: { missed: [0.1, 0.25] }, figures: [40, 5, 25], warns: false },
  ])("by a filter of repeats quotes only the rival's $figures", ({ allClears, missed, figures, warns }) => {
    const text = repeatsText(textPair({ allClears }, { missed }), "Rival");
    expect(figuresIn(text)).toEqual(figures);
    expect(text.includes("sensor.eventValues")).toBe(warns);
    expect(text).not.toContain("undefined");
  });

  it("gives the share of misread texts only for a side that has some", () => {
    const pair = pairOf({ contrasts: [measured("understood", [1, 0.75])] });
    expect([misreadText(pair, 0), misreadText(pair, 1), misreadText(pairOf(), 0)]).toEqual([
      undefined,
      "25 %",
      undefined,
    ]);
  });

  describe("per message", () => {
    const tie = cost("lifetime", 1, { outcome: "alike" });
    const perMessage = ({ messages = [19.6, 10], bytes = [980, 4000], ...more }) =>
      perMessageText(
        pairOf({
          saving: {},
          claim: claimOf(cost("lifetime", 2)),
          contrasts: [measured("messages", messages), measured("bytes", bytes)],
          ...more,
        }),
      );

    it.each([
      { about: "more messages", words: /more\D+20\D+10\D+50\D+400 /u },
      { about: "as many messages", messages: [10, 10], words: /as many\D+10\D+10\D+98\D+400 /u },
      { about: "a gain in bytes alone", claim: claimOf(tie, { gains: [cost("bytes", 0.2)] }), words: /400/u },
      { about: "a rival with one message", messages: [2, 1], words: /490\D+4,000/u },
    ])("is stated for $about", ({ about: _, words, ...pair }) => {
      expect(perMessage(pair)).toMatch(words);
    });

    it.each([
      { about: "readings", saving: undefined },
      { about: "a second Resonance", role: "variant" },
      { about: "a rival that gains", claim: claimOf(cost("lifetime", 2), { subject: 1 }) },
      { about: "a gain in latency alone", claim: claimOf(tie, { gains: [measured("latency", [1, 2])] }) },
      { about: "a silent rival", messages: [10, 0] },
      { about: "unknown messages", contrasts: [measured("bytes", [1, 2])] },
      { about: "unknown bytes", contrasts: [measured("messages", [2, 1])] },
    ])("is not stated for $about", ({ about: _, ...pair }) => {
      expect(perMessage(pair)).toBe("");
    });
  });

  it.each([
    { path: "sensor.eventValues", note: undefined },
    { path: "sensor.speedup", note: "54 rows" },
  ])("has the footnote $note on the alarms' rows if $path is swept", ({ path, note }) => {
    const diagnostics = [diagnose("log-reading", "54 rows", { values: { alarmRows: 54 } })];
    expect(alarmRowsText(studyWith([arm("mqtt", {}, { choices: { [path]: 1 } })], { diagnostics }))).toBe(note);
  });
});
