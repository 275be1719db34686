/** Which sentences, notes and cells a comparison gets, from pairs with stated figures. Each protocol is titled after its role. */
import { describe, expect, it } from "vitest";
import { writeVersus } from "../../../src/views/versus/versus-text.ts";
import { arm, studyWith } from "../../study/versus/made-arms.ts";
import { axisOf } from "../../support/studies.ts";
import { claimOf, cost, figuresIn, measured, pairOf, side } from "./made-pairs.ts";

const TITLES = {
  lead: "Lead",
  plain: "Plain",
  filtered: "Filtered",
  repeats: "Repeats",
  stock: "Stock",
  variant: "Variant",
  routed: "Routed",
};
const THRESHOLD = "protocols.lead.threshold";
const RESONANCE = { kind: "resonance", filter: { path: "threshold", value: 0.1 } };
const STUDY = studyWith(
  [
    arm("lead", {}, { ...RESONANCE, choices: { [THRESHOLD]: 0.1, "protocols.lead.ttl": 2 } }),
    ...["plain", "filtered", "repeats", "routed"].map((name) => arm(name, {}, { kind: "mqtt" })),
    arm("stock", {}, RESONANCE),
    arm("variant", { lockedShare: 1 }, RESONANCE),
  ],
  {
    protocolTitles: TITLES,
    sensorUnit: "Hz",
    axes: [axisOf("nodes.count", [11, 12], false), axisOf(THRESHOLD, [0.1, 0.2], true)],
  },
);
const COLUMNS = [
  ...["pdr", "error", "missed", "saved", "understood"].map((metric) => ({ metric, unit: "%", perBase: 100 })),
  ...["lifeDays.firstDead", "current", "latency"].map((metric) => ({ metric, unit: "u", perBase: 1 })),
  ...["bytes", "messages"].map((metric) => ({ metric, unit: "", perBase: 1, isCount: true })),
].map((column) => ({ ...column, title: column.metric }));

const write = (pairs, { study = {}, showsRatios = false, ...versus } = {}) =>
  writeVersus({ ...STUDY, ...study }, { pairs, leads: true, ...versus }, COLUMNS, showsRatios);
const namesIn = (text) => text.match(new RegExp(Object.values(TITLES).join("|"), "gu")) ?? [];

const TRIPLE = cost("lifetime", 3, { low: 2.5, high: 3.5 });
const TIE = cost("lifetime", 1.01, { outcome: "alike", low: 0.99, high: 1.03 });
const ERROR = measured("error", [0.04, 0.02], { outcome: "worse" });
const LATENCY = measured("latency", [6, 8], { outcome: "better" });
const FEWER_BYTES = cost("bytes", 0.25);
const LINK = { cause: "link", failing: [] };
const LIMIT = { metric: "nrmse", isCertain: true };
const TEXTS = { saving: { misses: "unknown" }, contrasts: [measured("saved", [0.6, 0.4])] };

/** A pair in which the lead lasts three times as long, unless `more` says otherwise. */
const won = (more = {}) => pairOf({ claim: claimOf(TRIPLE), contrasts: [TRIPLE], ...more });
/** A pair without a claim has no sentence, but gives the table a rival. */
const sentenceOf = (more) => write([pairOf(), won(more)]).lines.at(-1);
const withNodes = (count, more) => won({ factors: { "nodes.count": count }, ...more });
const lasting = (ratio) => ({ claim: claimOf(cost("lifetime", ratio)) });

describe("the lines", () => {
  it("begin with the pair that is most alike", () => {
    const { lines } = write(["variant", "plain", "filtered", "routed", "stock"].map((role) => won({ role })));
    const rivals = lines.map((line) => namesIn(line).find((name) => name !== "Lead"));
    expect(rivals).toEqual(["Stock", "Routed", "Filtered", "Plain", "Variant"]);
  });

  it("omit a pair that has no claim, so that the comparison does not open the output", () => {
    expect(write([pairOf()])).toMatchObject({ lines: [], leads: false });
    expect(write([won()]).leads).toBe(true);
  });

  it("do not repeat the answer to a question, unless they open the output or state its extremes", () => {
    const pairs = [won({ isInAnswer: true })];
    expect(write(pairs, { leads: false })).toMatchObject({ lines: [], briefLines: [], leads: false });
    expect(write(pairs).lines).toHaveLength(1);
    expect(write(pairs, { leads: false, extremes: [0] }).lines).toHaveLength(1);
  });

  it("state only the extremes, with a note on the number of combinations", () => {
    const pairs = [3, 4, 5].map((ratio) => withNodes(10 + ratio, lasting(ratio)));
    const { lines, notes, briefLines } = write(pairs, { extremes: [2, 0] });
    expect(lines.map(figuresIn)).toEqual([
      [13, 3],
      [15, 5],
    ]);
    expect(notes.map(figuresIn)).toEqual([[3]]);
    expect(briefLines).toEqual([...lines, ...notes]);
    expect(write(pairs).notes).toEqual([]);
  });

  it.each([
    { alike: 2, others: 0, place: /^11 nodes and 12 nodes:/u },
    { alike: 3, others: 0, place: /^All 3 /u },
    { alike: 3, others: 1, place: /^11\D+12\D+13 nodes:/u },
    { alike: 4, others: 1, place: /^11 nodes and 3 other/u },
  ])("merge $alike equal sentences beside $others others under $place", ({ alike, others, place }) => {
    const pairs = Array.from({ length: alike + others }, (_, i) => withNodes(11 + i, i < alike ? {} : lasting(5)));
    const { lines } = write(pairs);
    expect(lines).toHaveLength(1 + others);
    expect(lines[0]).toMatch(place);
  });

  it("name the factor of a bare number, but not that of a word", () => {
    expect(sentenceOf({ factors: { "sensor.every": "30 s" } })).toMatch(/^\D+ 30 s:/u);
    expect(sentenceOf({ factors: { topology: "ring" } })).toMatch(/^ring:/u);
  });

  it("shrink to the objections beside rows of ratios, except for texts", () => {
    const pairs = [
      won({ objection: LINK }),
      won({ role: "filtered" }),
      won({ role: "variant", objection: { cause: "pdr", failing: [1] } }),
    ];
    expect(write(pairs, { showsRatios: true }).briefLines).toEqual([expect.stringMatching(/^No ratio.*links/u)]);
    expect(write(pairs, { showsRatios: true, study: { hasTexts: true } }).briefLines).toHaveLength(3);
  });

  it("leave out plain MQTT for texts only beside a filtered rival", () => {
    const rivalsOf = (...roles) =>
      write(roles.map((role) => pairOf({ role, ...TEXTS }))).lines.map((line) => namesIn(line).at(-1));
    expect(rivalsOf("plain", "filtered", "repeats")).toEqual(["Filtered", "Repeats"]);
    expect(rivalsOf("plain", "stock", "variant")).toEqual(["Stock", "Plain"]);
  });

  it("have no sentence on a filter of repeats without a saving", () => {
    expect(write([won({ role: "repeats" })]).lines).toEqual([]);
  });

  it("name the side whose texts are misread after the saving", () => {
    const contrasts = [...TEXTS.contrasts, measured("understood", [1, 0.75])];
    expect(write([pairOf({ ...TEXTS, contrasts })]).lines).toEqual([expect.stringMatching(/40 %\D+Plain, 25 %/u)]);
  });

  it.each([
    { about: "two seeds", seeds: ["1", "2"], isSupported: true },
    { about: "one seed", seeds: ["1"] },
    { about: "an objection", pair: { objection: LINK } },
    { about: "a saving without a claim", pair: { ...TEXTS, claim: undefined } },
    { about: "an uncertain cost", pair: { claim: claimOf({ ...TRIPLE, isUncertain: true }) } },
  ])("are marked as supported with $about: $isSupported", ({ seeds = STUDY.seeds, pair, isSupported }) => {
    expect(write([won(pair)], { study: { seeds } }).isSupported).toBe(isSupported);
  });
});

describe("a sentence", () => {
  it.each([
    { about: "a certain lead", figures: [3] },
    { about: "a module's lead", role: "stock", figures: [3, 2.5, 3.5, 95] },
    { about: "an uncertain lead", claim: claimOf({ ...TRIPLE, isUncertain: true }), figures: [3, 2.5, 3.5, 95] },
    { about: "a tie", claim: claimOf(TIE), figures: [0.99, 1.03, 95] },
    { about: "an unproven tie", claim: claimOf({ ...TIE, isUncertain: true }), figures: [0.99, 1.03, 95] },
  ])("on $about quotes $figures", ({ about: _, figures, ...pair }) => {
    expect(figuresIn(sentenceOf(pair))).toEqual(figures);
  });

  const priced = claimOf(TRIPLE, { prices: [ERROR] });
  const misread = [measured("understood", [0.75, 0.5])];
  const unknown = { isLaterQualityUnknown: true };

  it.each([
    { about: "no caveat", words: /^Lead [^,;]* Plain\.$/u },
    { about: "a rival that gains", claim: claimOf(TRIPLE, { subject: 1 }), words: /^Plain .* Lead\.$/u },
    { about: "a price", claim: priced, words: /, but with more error\D+4\.0\D+2\.0/u },
    { about: "a gain and a price", claim: { ...priced, gains: [FEWER_BYTES] }, words: /with 75 %.*, but more error/u },
    {
      about: "a price after a range, which claims no gain",
      claim: claimOf({ ...TIE, isUncertain: true }, { prices: [ERROR] }),
      words: /CI\), and with more error/u,
    },
    { about: "a missed limit", missedLimit: LIMIT, words: /, but misses the limit/u },
    { about: "a doubtful limit", claim: priced, missedLimit: { metric: "nrmse" }, words: /, and may miss the limit/u },
    { about: "misread texts", contrasts: misread, words: /, but 25 %.*misread/u },
    { about: "misread texts and a price", contrasts: misread, claim: priced, words: /, and 25 %/u },
    { about: "misread texts and a limit", contrasts: misread, missedLimit: LIMIT, words: /, and 25 %/u },
    { about: "an unknown later quality", rival: unknown, words: /, but the later quality of Plain /u },
    { about: "an unknown later quality and a price", lead: unknown, claim: priced, words: /, and the later .* Lead /u },
    { about: "an unknown later quality and a limit", lead: unknown, missedLimit: LIMIT, words: /^(?!.*later)/u },
    { about: "a start-up", rival: { includesStartup: true }, words: /start-up of Plain\.$/u },
    { about: "the lifetime for texts", ...TEXTS, words: /as long as Plain\.$/u },
    { about: "the bytes for texts", ...TEXTS, claim: claimOf(FEWER_BYTES), words: /bytes than Plain\.$/u },
    { about: "clipping and more error", lead: { errsByClipping: true }, claim: priced, words: /Lead's.*range\.$/u },
    { about: "clipping without a stated error", lead: { errsByClipping: true }, words: /Plain\.$/u },
    { about: "more error without clipping", claim: priced, words: /%\)\.$/u },
    { about: "a swept setting", lead: { settings: { [THRESHOLD]: 0.1 } }, words: /^Lead at threshold 0\.1 /u },
    {
      about: "a second Resonance behind MQTT",
      role: "stock",
      behind: { protocol: "plain", cost: cost("lifetime", 1.5) },
      words: /\. Plain lasts 50 % .* Stock\.$/u,
    },
  ])("on $about has the form $words", ({ about: _, words, ...pair }) => {
    expect(sentenceOf(pair)).toMatch(words);
  });

  it("does not depend on the line above", () => {
    const second = withNodes(12, { claim: claimOf(cost("lifetime", 5), { prices: [ERROR] }) });
    const firsts = [{ claim: priced }, {}, { claim: priced, role: "filtered" }, { claim: priced, objection: LINK }];
    const lines = firsts.map((first) => write([withNodes(11, first), second]).lines[1]);
    expect(new Set(lines).size).toBe(1);
    expect(figuresIn(lines[0])).toEqual([12, 5, 4, 2]);
  });

  it.each([
    { role: "filtered", deadbands: [100, 101], unequalFilters: [], opening: /^With equal filters, Lead/u },
    {
      role: "routed",
      deadbands: [102, 100],
      unequalFilters: ["deadband"],
      opening: /^With unequal filters\D+102\D+100 Hz/u,
    },
    { role: "filtered", deadbands: [100, undefined], opening: /^Lead/u },
    { role: "filtered", deadbands: [undefined, 100], opening: /^Lead/u },
    { role: "stock", deadbands: [100, 100], unequalFilters: [], opening: /^Lead/u },
  ])(
    "on a $role rival with the deadbands $deadbands opens with $opening",
    ({ role, deadbands, unequalFilters, opening }) => {
      const [lead, rival] = deadbands.map((deadband) => ({ deadband }));
      expect(sentenceOf({ role, lead, rival, unequalFilters })).toMatch(opening);
    },
  );

  describe("on plain MQTT", () => {
    const gaining = claimOf(TRIPLE, { gains: [FEWER_BYTES, LATENCY] });
    const contrastsWith = (latency) => [
      { ...TIE, values: [300, 297] },
      FEWER_BYTES,
      { ...ERROR, outcome: "alike" },
      measured("latency", [6, latency], { outcome: "alike" }),
    ];
    const tie = { role: "filtered", claim: claimOf(TIE), contrasts: contrastsWith(6) };
    const lineAfterTie = (first, plain) =>
      write([won({ ...tie, ...first }), won({ claim: gaining, ...plain })]).lines[1];

    it("credits both filters after their tie, with the lead's gains in quality but not in cost", () => {
      expect(lineAfterTie()).toMatch(/^Both last /u);
      expect(figuresIn(lineAfterTie())).toEqual([3, 6, 8]);
    });

    it("names the cause of their gain", () => {
      const lineWith = (cause) => {
        const drawing = (currentA) => ({ rival: { footing: { currentsA: { [cause]: currentA } } } });
        return lineAfterTie(drawing(1), { ...drawing(3), isByFilter: true, extraEnergy: [{ cause, currentA: 2 }] });
      };
      expect(lineWith("traffic")).toMatch(/^Both /u);
      expect(["traffic", "idleListening"].map((cause) => /^Both .*chiefly/u.test(lineWith(cause)))).toEqual([
        true,
        true,
      ]);
    });

    it("quotes a range where the two filters' figures differ", () => {
      expect(figuresIn(lineAfterTie({ contrasts: contrastsWith(5) }))).toEqual([3, 5, 6, 8]);
    });

    it.each([
      { about: "a gain does not hold for the other filter", first: { contrasts: contrastsWith(9) } },
      { about: "the tie is uncertain", first: { claim: claimOf({ ...TIE, isUncertain: true }) } },
      { about: "the tie has an objection", first: { objection: LINK } },
      { about: "the tie misses a limit", first: { missedLimit: LIMIT } },
      { about: "the tie is with stock Resonance", first: { role: "stock" } },
      { about: "the tie is at other factors", first: { factors: { topology: "ring" } } },
      { about: "the lead misses a limit", plain: { missedLimit: LIMIT } },
      { about: "plain MQTT gains", plain: { claim: { ...gaining, subject: 1 } } },
    ])("credits one protocol if $about", ({ first, plain }) => {
      expect(lineAfterTie(first, plain)).toMatch(/^(Lead|Plain) lasts /u);
    });
  });

  describe("on a second Resonance", () => {
    const flooding = { footing: { routing: "broadcast" } };

    it("is told from the side with more parts, with gains and prices reversed", () => {
      const claim = claimOf(cost("lifetime", 4), { gains: [LATENCY], prices: [ERROR] });
      const text = sentenceOf({ role: "variant", claim });
      expect(text).toMatch(/^Variant .* Lead/u);
      expect(figuresIn(text)).toEqual([75, 8, 6, 2, 4]);
    });

    it.each([
      {
        about: "phase locking that gains",
        sides: [side("lead"), side("variant")],
        subject: 1,
        words: /^Variant lasts 3.* Lead/u,
      },
      {
        about: "gossip that loses",
        sides: [side("lead", flooding), side("stock")],
        subject: 1,
        words: /^Lead lasts 67 %.* Stock/u,
      },
      { about: "the same parts", sides: [side("lead"), side("stock")], subject: 0, words: /^Lead lasts 3/u },
      {
        about: "different parts",
        sides: [side("lead", flooding), side("variant")],
        subject: 0,
        words: /^Lead lasts 3/u,
      },
    ])("with $about has the form $words", ({ sides, subject, words }) => {
      expect(sentenceOf({ role: "variant", sides, claim: claimOf(TRIPLE, { subject }) })).toMatch(words);
    });
  });
});

describe("what else differs", () => {
  const differing = (key, own, other, shared = {}) => ({
    unlike: [key],
    lead: { footing: { [key]: own, ...shared } },
    rival: { footing: { [key]: other } },
  });
  const POWER = differing("txPowerDbm", 8, 4);
  const isOnFilter = (line) => line.includes("mqtt-deadband");
  it("names the filter as what is measured, only if no MQTT has one", () => {
    expect(write([won()]).differences.filter(isOnFilter)).toHaveLength(1);
    expect(write([won(), won({ role: "filtered" })]).differences.filter(isOnFilter)).toEqual([]);
  });

  const differencesOf = (...pairs) => write(pairs).differences.filter((line) => !isOnFilter(line));

  it("is stated once for all the rivals that it concerns", () => {
    expect(differencesOf(won(POWER), won({ ...POWER, role: "filtered" }), won({ role: "stock" }))).toEqual([
      expect.stringMatching(/: Lead uses 8 dBm, \w+ Filtered and Plain use 4 dBm\.$/u),
    ]);
  });

  it("is a note for a variant, as the scanning that ends a lead is", () => {
    const pair = won({ ...differing("listening", "tsch", "lpl"), role: "variant" });
    const sides = ["lead", "variant"].map((protocol) => ({ protocol, settings: {} }));
    const { differences, notes } = write([won(), pair], { scanning: { factors: {}, sides, perDayS: 90 } });
    expect(differences.filter((line) => !isOnFilter(line))).toEqual([]);
    expect(notes.map(namesIn)).toEqual([expect.arrayContaining(["Variant"]), expect.arrayContaining(["Variant"])]);
  });

  it("concerns the first node to die if others listen differently", () => {
    expect(differencesOf(won(differing("txPowerDbm", 8, 4, { otherListening: "csl" })))[0]).toContain("first node");
  });

  it.each([
    { about: "routes", pair: differing("link", "esp-now", "access-point"), remedy: /write radio\.link/u },
    {
      about: "a flood",
      pair: differing("link", "esp-now", "access-point", { routing: "broadcast" }),
      remedy: /route: tree/u,
    },
    { about: "other radios", pair: differing("link", "ble", "lora"), remedy: /^(?!.*radio\.link)/u },
    { about: "a shared link", pair: differing("txPowerDbm", 8, 4, { link: "esp-now" }), remedy: /^(?!.*radio\.link)/u },
  ])("has the remedy $remedy for $about", ({ pair, remedy }) => {
    expect(differencesOf(won(pair))[0]).toMatch(remedy);
  });

  it("states a cell's share", () => {
    expect(differencesOf(won(differing("usableShare", 0.9, 0.6)))[0]).toMatch(/90 %.*60 %/u);
  });

  it("is only a note on the radio's settings for a result without footings", () => {
    expect(differencesOf(won({ hasUnequalRadios: true }))).toEqual([]);
    expect(write([won({ hasUnequalRadios: true })]).notes).toEqual([expect.stringMatching(/^Lead.*radio.*Plain/u)]);
  });

  it.each([
    { powersDbm: [1, 2, 3, 4], stated: [1, 2, 3, 4] },
    { powersDbm: [1, 2, 3, 4, 5], stated: [1, 2, 3, undefined] },
  ])("takes four lines for the powers $powersDbm", ({ powersDbm, stated }) => {
    const lines = differencesOf(...powersDbm.map((power) => won(differing("txPowerDbm", power, 0))));
    expect(lines.map((line) => figuresIn(line)[0])).toEqual(stated);
  });
});

describe("the notes", () => {
  const lead = { footing: { listening: "lpl" } };
  const swept = (path, value) => ({ settings: { [path]: value } });

  it.each([
    { about: "equal footings", lead, notes: [] },
    { about: "unequal radio settings", lead, hasUnequalRadios: true, notes: [] },
    { about: "unlike footings", lead, rival: { footing: { listening: "csl" } }, unlike: ["listening"], notes: [] },
    {
      about: "other listeners on one side",
      lead,
      rival: { footing: { otherListening: "csl" } },
      notes: [/listen differently/u],
    },
    { about: "texts without a sweep", ...TEXTS, notes: [] },
    { about: "swept texts without alarms", ...TEXTS, lead: swept(THRESHOLD, 0.1), notes: [/nearest/u] },
    {
      about: "swept texts with alarms",
      ...TEXTS,
      role: "filtered",
      saving: { misses: "more", alarms: 2 },
      lead: swept(THRESHOLD, 0.1),
      notes: [/saves most/u],
    },
    {
      about: "a swept filter against a filter",
      role: "filtered",
      lead: swept(THRESHOLD, 0.1),
      notes: [/similar errors/u],
    },
    { about: "a swept filter against plain MQTT", lead: swept(THRESHOLD, 0.1), notes: [] },
    { about: "another swept setting", lead: swept("protocols.lead.ttl", 2), notes: [/not matched/u] },
  ])("on $about are $notes", ({ about: _, notes, ...pair }) => {
    expect(write([won(pair)]).notes).toEqual(notes.map((words) => expect.stringMatching(words)));
  });
});

describe("the head-to-head table", () => {
  const tableOf = (pairs, options) => write(pairs, options).tables[0];
  const rowsOf = (pairs, options) => tableOf(pairs, options).groups[0].rows;

  it("is given for up to two combinations", () => {
    const pairs = [11, 12, 13].map((count) => withNodes(count));
    expect(write(pairs.slice(0, 2)).tables.map(({ caption }) => figuresIn(caption))).toEqual([[11], [12]]);
    expect(write(pairs).tables).toEqual([]);
  });

  it("has the last two rivals before the lead, and neither a second nor a routed Resonance", () => {
    const roles = ["plain", "filtered", "stock", "variant", "routed"];
    const { caption, columns } = tableOf(roles.map((role) => won({ role })));
    expect(namesIn(caption)).toEqual(["Lead", "Filtered", "Stock"]);
    expect(columns.flatMap(({ title, unit }) => namesIn(title + unit))).toEqual([
      "Filtered",
      "Stock",
      "Lead",
      "Filtered",
      "Stock",
    ]);
  });

  it("has each rival's figure, the lead's, and the changes, of which the certain ones are marked", () => {
    const plain = won({ contrasts: [{ ...TRIPLE, isUncertain: true }, ERROR] });
    const filtered = won({ role: "filtered", contrasts: [cost("lifetime", 1.5, { values: [300, 200] })] });
    const [lifetime, error] = rowsOf([plain, filtered]);
    expect(lifetime.cells.flatMap(figuresIn)).toEqual([100, 200, 300, 3, 50]);
    expect(error.cells).toEqual(["2 %", null, "4 %", expect.stringContaining("2.0"), ""]);
    expect([lifetime.supported, error.supported]).toEqual([[4], [3]]);
  });

  it.each([
    { about: "two seeds", seeds: ["1", "2"], supported: [2] },
    { about: "one seed", seeds: ["1"] },
    { about: "an objection", seeds: ["1", "2"], objection: LINK },
  ])("marks the cells $supported with $about", ({ seeds, objection, supported }) => {
    expect(rowsOf([won({ objection })], { study: { seeds } })[0].supported).toEqual(supported);
  });

  it("has a row for the current only if a claim rests on it", () => {
    const current = cost("current", 0.5);
    const idsFor = (main) => rowsOf([won({ claim: claimOf(main), contrasts: [current, ERROR] })]).map(({ id }) => id);
    expect([idsFor(current), idsFor(TRIPLE)]).toEqual([["current", "error"], ["error"]]);
  });

  it("keeps a count whole, and the case of a latency's title", () => {
    const [messages, latency] = rowsOf([won({ contrasts: [measured("messages", [7, 5]), LATENCY] })]);
    expect(messages).toMatchObject({ label: "Messages", cells: ["5", "7", ""] });
    expect(latency.label).toBe("latency");
  });

  it("still compares the messages saved across links", () => {
    const links = { lead: { footing: { link: "ble" } }, rival: { footing: { link: "lora" } }, unlike: ["link"] };
    const rows = rowsOf([won({ ...links, objection: LINK, contrasts: [...TEXTS.contrasts, ERROR] })]);
    expect(rows.map(({ cells }) => figuresIn(cells.at(-1)))).toEqual([[20], []]);
  });

  it.each([
    { about: "the error", pair: { contrasts: [ERROR] }, words: /RMS/u },
    {
      about: "a protocol that reads its charge",
      pair: { rival: { isLaterQualityUnknown: true } },
      words: /^Plain reads/u,
    },
    {
      about: "unequal deadbands",
      pair: { lead: { deadband: 5 }, rival: { deadband: 6 }, unequalFilters: ["deadband"] },
      words: /Lead.*Plain\D+5\D+6 Hz/u,
    },
  ])("has a note on $about only where it applies", ({ pair, words }) => {
    const hasNote = (more) => tableOf([won(more)]).notes.some((note) => words.test(note));
    expect([hasNote(pair), hasNote({})]).toEqual([true, false]);
  });
});
