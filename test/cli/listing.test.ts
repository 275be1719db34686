/** The reference that `resonance list` prints. A catalogue (protocols, radios, boards …) has kinds, each with its settings. */
import { describe, expect, it } from "vitest";
import { describe as defineParameters } from "../../models/base/parameters.ts";
import { createAnswer } from "../../reports/answer/answer.ts";
import { answerText } from "../../reports/answer/terminal.ts";
import { radioCatalogue } from "../../sim/radio/catalogue.ts";
import {
  type Catalogue,
  type CatalogueName,
  catalogueNames,
  sectionPath,
} from "../../src/features/list/catalogue-names.ts";
import { CATALOGUES } from "../../src/features/list/catalogues.ts";
import { kindSections, listKinds, listMatchingKinds, overviewSection } from "../../src/features/list/listing.ts";
import { lookUp } from "../../src/features/list/query.ts";
import { settingRows } from "../../src/features/list/setting-rows.ts";
import { builtInCatalogues } from "../../src/scenario/built-in-catalogues.ts";
import { scenarioDescription } from "../../src/scenario/description.ts";

const formatCatalogue = (catalogue: Catalogue, { width }: { width: number }) =>
  answerText(createAnswer({ sections: kindSections(catalogue, width) }));

const parameters = defineParameters({
  period: { type: "quantity", dimension: "time", doc: "How often.", default: "10 s", source: "own definition" },
  count: { type: "integer", doc: "How many.", minimum: 1 },
  episode: {
    type: "group",
    doc: "What happens.",
    members: { loud: { type: "boolean", doc: "Whether.", optional: true } },
  },
  truth: {
    type: "group",
    doc: "What counts.",
    optional: true,
    members: { hold: { type: "integer", doc: "How long." } },
  },
  loss: {
    type: "variant",
    doc: "What is lost.",
    default: "none",
    source: "own definition",
    catalogue: {
      none: { summary: "Nothing.", parameters: {} },
      some: { summary: "Some.", parameters: { rate: { type: "quantity", dimension: "fraction", doc: "How much." } } },
    },
  },
});

describe("settings as rows", () => {
  const rows = settingRows(parameters);

  it("include every setting, also those of groups and kinds", () => {
    expect(rows.map(({ path, where, required }) => ({ path, where, required }))).toEqual([
      { path: "period", required: false },
      { path: "count", required: true },
      { path: "episode.loud", required: false },
      { path: "truth.hold", where: "truth is given", required: true },
      { path: "loss", required: false },
      { path: "loss.rate", where: "loss.kind = some", required: true },
    ]);
  });

  it("give unit, default and source", () => {
    expect(rows[0]).toMatchObject({ expects: "a time such as 10 s", default: "10 s", source: "own definition" });
    expect(rows[1]!.expects).toContain("at least 1");
  });
});

describe("a listing", () => {
  const catalogue: Catalogue = { thing: { summary: "A thing.", source: "own definition", parameters } };

  it("shows defaults, required settings and their conditions within the line width", () => {
    const text = formatCatalogue(catalogue, { width: 60 });
    expect(text).toContain("period = 10 s: a time such as 10 s");
    expect(text).toContain("count (required): a whole number of at least 1");
    expect(text).toContain("loss.rate (required where loss.kind = some): a fraction");
    expect(text).toContain("truth.hold (required where truth is given): a");
    for (const line of text.split("\n")) expect(line.length).toBeLessThanOrEqual(60);
  });

  it("describes each form and kind of a setting in a full sentence", () => {
    const text = formatCatalogue(catalogue, { width: 200 });
    expect(text).toContain("        none: Nothing.\n        some: Some.\n");
    const terse = defineParameters({ rate: { type: "integer", doc: "how many", default: 1, source: "own choice" } });
    expect(formatCatalogue({ thing: { summary: "A thing.", parameters: terse } }, { width: 200 })).toContain(
      "How many. Source of the default:",
    );
  });

  it("cuts a summary between words", () => {
    const { lines } = overviewSection("things", { thing: { summary: "A rather longish summary." } }, 22);
    expect(lines).toEqual(["thing  A rather …"]);
  });

  it("shows the data of an entry without settings", () => {
    const board = { summary: "A board.", source: "a datasheet", supplyV: 3 };
    expect(listKinds({ board })[0]!.figures).toEqual({ supplyV: 3 });
    expect(formatCatalogue({ board }, { width: 60 })).toContain("supplyV = 3");
  });

  it("exists for every catalogue", () => {
    expect(catalogueNames).toEqual(expect.arrayContaining(Object.keys(builtInCatalogues)));
    for (const name of catalogueNames) {
      const real = CATALOGUES[name];
      expect(listKinds(real).length).toBeGreaterThan(0);
      expect(formatCatalogue(real, { width: 80 })).not.toMatch(/undefined|\[object/);
    }
  });

  it("covers every top-level key of a scenario", () => {
    const sections = catalogueNames.map((name) => sectionPath(name, "any").split(".")[0]);
    const listed = [...sections, ...Object.keys(CATALOGUES.scenario.scenario.parameters)];
    expect(Object.keys(scenarioDescription.settings).filter((key) => !listed.includes(key))).toEqual([]);
  });
});

describe("the argument of list", () => {
  /** The matches of a word as [catalogue, kinds], or else a spelling suggestion. */
  const namesOf = (word: string) => {
    const match = lookUp(word);
    return match.ok ? Object.entries(match.catalogues).map(([name, kinds]) => [name, Object.keys(kinds)]) : match.hint;
  };

  it("may be a catalogue in plural or singular, a section of a scenario, or one kind", () => {
    expect(namesOf("losses")).toEqual(namesOf("loss"));
    expect(namesOf("csv")).toEqual([["sensors", ["csv"]]]);
    expect(namesOf("mobility")).toEqual([["mobilities", ["random-waypoint", "gauss-markov", "file", "none"]]]);
    expect(namesOf("sensor")).toEqual([["sensors", Object.keys(builtInCatalogues.sensors)]]);
    expect(namesOf("grid")).toEqual([
      ["placements", ["grid"]],
      ["topologies", ["grid"]],
    ]);
    for (const section of ["scenario", "nodes", "channel", "audience"]) {
      expect(namesOf(section)).toEqual([[section, [section]]]);
    }
    expect(namesOf("jammed")).toEqual([["faults", ["jammed", "every fault"]]]);
    expect(namesOf("radio")).toEqual([["radios", ["link", ...Object.keys(radioCatalogue)]]]);
    expect(namesOf("link")).toEqual([["links", ["every topology", "ideal", "lossy", "switched"]]]);
  });

  it("may be a setting's name, its path or one of its values", () => {
    const pathsOf = (word: string) => {
      const match = lookUp(word);
      if (!match.ok) return match.hint;
      return Object.entries(match.catalogues).flatMap(([name, catalogue]) =>
        listMatchingKinds(name as CatalogueName, catalogue, match.query!).flatMap(({ kind, settings }) =>
          settings.map(({ path }) => `${kind}.${path}`),
        ),
      );
    };
    expect(pathsOf("security")).toEqual(["scenario.security"]);
    expect(pathsOf("tls")).toContain("scenario.security");
    expect(pathsOf("batch")).toEqual(expect.arrayContaining(["mqtt.batch", "mqtt-sn.batch", "coap.batch"]));
    expect(pathsOf("protocols.mqtt.batch")).toEqual(["mqtt.batch"]);
    expect(pathsOf("radio.leaves.kind")).toContain("ieee802154.leaves.period");
    expect(pathsOf("faults.at")).toEqual(["every fault.at"]);
    expect(pathsOf("groups.awake")).toEqual(["nodes.groups.awake"]);
    const csl = ["listening", "leaves"].flatMap((who) => [who, `${who}.period`, `${who}.timeout`]);
    expect(pathsOf("csl")).toEqual(csl.map((path) => `ieee802154.${path}`));
  });

  it("gets a suggestion if it is misspelt", () => {
    expect(namesOf("snesors")).toBe("did you mean sensors?");
    expect(namesOf("vibratoin")).toBe("did you mean vibration?");
    expect(namesOf("treshold")).toBe("did you mean threshold?");
    expect(namesOf("xylophone")).toBeUndefined();
  });

  it("lists every setting of every fault", () => {
    const own = listKinds(CATALOGUES.faults).map(({ kind, settings }) => [kind, settings.map(({ path }) => path)]);
    const { catalogue } = scenarioDescription.settings.faults.of;
    // The first entry, "every fault", holds the settings that all kinds share.
    const [[, shared], ...kinds] = own as [string, string[]][];
    expect(shared).toEqual(expect.arrayContaining(["who", "pick", "at", "every"]));
    expect(kinds.map(([kind, paths]) => [kind, [...paths, ...shared].sort()])).toEqual(
      Object.entries(catalogue).map(([kind, { parameters }]) => [kind, Object.keys(parameters).sort()]),
    );
  });

  it("lists every setting of a scenario, and every unit", () => {
    const names = (word: "scenario" | "nodes" | "audience") =>
      listKinds(CATALOGUES[word])[0]!.settings.map(({ path }) => path);
    const settings = [
      "title",
      "description",
      "seed",
      "duration",
      "warmup",
      "epoch",
      "digestWindow",
      "tieShuffle",
      "outOfRange",
      "oversizedMessages",
      "commandMetrics",
    ];
    expect(names("scenario").filter((path) => !path.startsWith("references."))).toEqual([
      ...settings,
      "include",
      ...["tuned", "tuned.protocol", "tuned.radio", "tuned.cutShort", "tuned.hash"],
      "resolved",
      "security",
      "routing",
      "otherSensors",
      "faults",
      "show",
      "expect",
      "references",
      "compare.deadband",
      "compare.only",
    ]);
    expect(names("nodes")).toEqual(expect.arrayContaining(["count", "board", "clockDrift", "placement"]));
    expect(names("audience")).toEqual(expect.arrayContaining(["who", "tolerance", "alarm.outside", "grace"]));
    expect(formatCatalogue(CATALOGUES.units, { width: 200 })).toMatch(
      /time\n {2}a time such as 10 s; in us, .*, w, .*, y,/,
    );
  });
});
