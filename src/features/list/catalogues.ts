/** The contents of `resonance list`: model catalogues, and scenario sections without kinds. */

import type { Group, Parameter, Parameters } from "../../../models/base/parameters.ts";
import type { Board } from "../../../models/board/board.ts";
import { builtInCatalogues } from "../../scenario/built-in-catalogues.ts";
import { faultTargetSettings } from "../../scenario/describe-faults.ts";
import { describeLink, describeTopologyShared } from "../../scenario/describe-topology.ts";
import { scenarioDescription } from "../../scenario/description.ts";
import { acceptedUnits, expectedQuantity } from "../../scenario/quantity.ts";
import { STUDY_SECTION_DOCS, STUDY_SYNTAX_EXAMPLES } from "../../scenario/sweep/describe-sweep.ts";
import { UNITS } from "../../scenario/units.ts";
import type { Catalogue, CatalogueEntry, CatalogueName } from "./catalogue-names.ts";
import { formatLadder } from "./ladder-text.ts";

const { settings } = scenarioDescription;

/** The scalar settings at the top level of a scenario. */
function topLevel(): Parameters {
  const isScalar = ([, { type }]: [string, Parameter]) => !["group", "variant", "one-of"].includes(type);
  // Its members are those of `channel`, which has a list of its own.
  const plannedChannel = { ...settings.plannedChannel, members: {} };
  return {
    ...Object.fromEntries(Object.entries<Parameter>(settings).filter(isScalar)),
    plannedChannel,
    compare: settings.compare,
  };
}

function groupCatalogue(name: string, { doc, members, tuning }: Group): Catalogue {
  const ladder = typeof tuning === "object" ? formatLadder(tuning) : undefined;
  return { [name]: { summary: ladder === undefined ? doc : `${doc} Its ladder: ${ladder}.`, parameters: members } };
}

function audience(): Group {
  const options: readonly Parameter[] = settings.audience.options;
  return options.find((option) => option.type === "group")!;
}

/** Fault kinds, with their shared settings as a separate entry. */
function faults(): Catalogue {
  const shared = new Set(Object.keys(faultTargetSettings));
  const kinds = Object.entries<CatalogueEntry>(settings.faults.of.catalogue).map(
    ([kind, { summary, parameters = {} }]) => {
      const specific = Object.entries(parameters).filter(([name]) => !shared.has(name));
      return [kind, { summary, parameters: Object.fromEntries(specific) }];
    },
  );
  const common = {
    summary: "Settings common to all faults: the nodes affected, and when.",
    parameters: faultTargetSettings,
  };
  return { "every fault": common, ...Object.fromEntries(kinds) };
}

/** Sensor boards and computers share one catalogue but are listed separately. */
function filterBoards(isWanted: (isComputer: boolean) => boolean): Catalogue {
  const boards = Object.entries<Board>(builtInCatalogues.boards);
  return Object.fromEntries(boards.filter(([, { radios }]) => isWanted(radios.wired !== undefined)));
}

/** Accepted units by dimension. */
function units(): Catalogue {
  const sensor = { summary: "A sensor value: any unit or none, consistent throughout the scenario" };
  const others = (Object.keys(UNITS) as (keyof typeof UNITS)[]).map((dimension) => {
    const year = dimension === "time" ? " (a year is 365 d)" : "";
    return [dimension, { summary: `${expectedQuantity(dimension)}; in ${acceptedUnits(dimension).join(", ")}${year}` }];
  });
  return { ...Object.fromEntries(others), sensor };
}

/** All catalogues by name. */
export const CATALOGUES: { readonly [name in CatalogueName]: Catalogue } = {
  scenario: { scenario: { summary: "The settings at the top of a scenario file.", parameters: topLevel() } },
  nodes: groupCatalogue("nodes", settings.nodes),
  boards: filterBoards((isComputer) => !isComputer),
  computers: filterBoards((isComputer) => isComputer),
  accelerators: builtInCatalogues.accelerators,
  parts: builtInCatalogues.parts,
  placements: builtInCatalogues.placements,
  mobilities: builtInCatalogues.mobilities,
  topologies: builtInCatalogues.topologies,
  links: {
    "every topology": {
      summary: "Settings common to all topologies.",
      parameters: withoutLink(describeTopologyShared(builtInCatalogues.losses)),
    },
    ...describeLink(builtInCatalogues.losses),
  },
  losses: builtInCatalogues.losses,
  radios: settings.radio.catalogue,
  channel: groupCatalogue("channel", settings.channel),
  rpl: groupCatalogue("rpl", settings.rpl),
  batteries: builtInCatalogues.batteries,
  lifetime: settings.lifetime.catalogue,
  sensors: builtInCatalogues.sensors,
  traffic: settings.traffic.catalogue,
  encoders: builtInCatalogues.encoders,
  audience: groupCatalogue("audience", audience()),
  reporting: settings.reporting.catalogue,
  faults: faults(),
  protocols: builtInCatalogues.protocols,
  check: groupCatalogue("check", settings.check),
  verdict: groupCatalogue("verdict", settings.verdict),
  studies: {
    sweep: { summary: STUDY_SECTION_DOCS.sweep, ...STUDY_SYNTAX_EXAMPLES.sweep },
    find: { summary: STUDY_SECTION_DOCS.find, ...STUDY_SYNTAX_EXAMPLES.find },
    repeat: { summary: STUDY_SECTION_DOCS.repeat, ...STUDY_SYNTAX_EXAMPLES.repeat },
    tune: { summary: STUDY_SECTION_DOCS.tune, ...STUDY_SYNTAX_EXAMPLES.tune },
  },
  units: units(),
};

function withoutLink({ link: _, ...others }: Parameters & { readonly link: Parameter }): Parameters {
  return others;
}
