/** The contents of `resonance list`: model catalogues, and scenario sections without kinds. */
import type { Board } from "../../models/board/board.ts";
import type { Group, Parameter, Parameters, Variant } from "../../sim/base/parameters.ts";
import { struck } from "../scenario/describe-struck.ts";
import { describeLink, describeShared } from "../scenario/describe-topology.ts";
import { scenarioDescription } from "../scenario/description.ts";
import { knownCatalogues } from "../scenario/known-catalogues.ts";
import { expectedQuantity, unitWords } from "../scenario/quantity.ts";
import { STUDY_FORMS, STUDY_PARTS } from "../scenario/sweep/describe.ts";
import { UNITS } from "../scenario/units.ts";
import type { Catalogue, CatalogueEntry, CatalogueName } from "./catalogue.ts";

const { settings } = scenarioDescription;

/** The scalar settings at the top level of a scenario. */
function topLevel(): Parameters {
  const isSingle = ([, { type }]: [string, Parameter]) => !["group", "variant", "one-of"].includes(type);
  return Object.fromEntries(Object.entries<Parameter>(settings).filter(isSingle));
}

function sectionOf(name: string, { doc, members }: Group): Catalogue {
  return { [name]: { summary: doc, parameters: members } };
}

function kindsOf({ catalogue }: Variant): Catalogue {
  return catalogue;
}

function audience(): Group {
  const options: readonly Parameter[] = settings.audience.options;
  return options.find((option) => option.type === "group")!;
}

/** Fault kinds, with their shared settings as a separate entry. */
function faults(): Catalogue {
  const shared = new Set(Object.keys(struck));
  const kinds = Object.entries<CatalogueEntry>(settings.faults.of.catalogue).map(
    ([kind, { summary, parameters = {} }]) => {
      const own = Object.entries(parameters).filter(([name]) => !shared.has(name));
      return [kind, { summary, parameters: Object.fromEntries(own) }];
    },
  );
  const every = { summary: "Settings common to all faults: the nodes affected, and when.", parameters: struck };
  return { "every fault": every, ...Object.fromEntries(kinds) };
}

/** Sensor boards and computers share one catalogue but are listed separately. */
function boardsThat(isWanted: (isComputer: boolean) => boolean): Catalogue {
  const boards = Object.entries<Board>(knownCatalogues.boards);
  return Object.fromEntries(boards.filter(([, { radios }]) => isWanted(radios.wired !== undefined)));
}

/** Accepted units by dimension. */
function units(): Catalogue {
  const sensor = { summary: "A sensor value: any unit or none, consistent throughout the scenario" };
  const others = (Object.keys(UNITS) as (keyof typeof UNITS)[]).map((dimension) => {
    const year = dimension === "time" ? " (a year is 365 d)" : "";
    return [dimension, { summary: `${expectedQuantity(dimension)}; in ${unitWords(dimension).join(", ")}${year}` }];
  });
  return { ...Object.fromEntries(others), sensor };
}

/** All catalogues by name. */
export const sections: { readonly [name in CatalogueName]: Catalogue } = {
  scenario: { scenario: { summary: "The settings at the top of a scenario file.", parameters: topLevel() } },
  nodes: sectionOf("nodes", settings.nodes),
  boards: boardsThat((isComputer) => !isComputer),
  computers: boardsThat((isComputer) => isComputer),
  accelerators: knownCatalogues.accelerators,
  parts: knownCatalogues.parts,
  placements: knownCatalogues.placements,
  topologies: knownCatalogues.topologies,
  links: {
    "every topology": {
      summary: "Settings common to all topologies.",
      parameters: withoutLink(describeShared(knownCatalogues.losses)),
    },
    ...describeLink(knownCatalogues.losses),
  },
  losses: knownCatalogues.losses,
  radios: kindsOf(settings.radio),
  channel: sectionOf("channel", settings.channel),
  batteries: knownCatalogues.batteries,
  sensors: knownCatalogues.sensors,
  encoders: knownCatalogues.encoders,
  audience: sectionOf("audience", audience() as Group),
  reporting: kindsOf(settings.reporting),
  faults: faults(),
  protocols: knownCatalogues.protocols,
  verdict: sectionOf("verdict", settings.verdict),
  studies: {
    sweep: { summary: STUDY_PARTS.sweep, ...STUDY_FORMS.sweep },
    repeat: { summary: STUDY_PARTS.repeat, ...STUDY_FORMS.repeat },
  },
  units: units(),
};

function withoutLink({ link: _, ...others }: Parameters & { readonly link: Parameter }): Parameters {
  return others;
}
