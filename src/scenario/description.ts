/** The scenario description for the built-in catalogues, and the types it decodes to. */
import type { Value, Values, Variant } from "../../models/base/parameters.ts";
import { builtInCatalogues } from "./built-in-catalogues.ts";
import { describeProtocol, describeScenario } from "./describe-scenario.ts";
import type { describeLink, describeTopologyShared } from "./describe-topology.ts";

export const scenarioDescription = {
  settings: describeScenario(builtInCatalogues),
  protocol: describeProtocol(builtInCatalogues.protocols, builtInCatalogues.encoders, builtInCatalogues.accelerators),
} as const;

type BuiltInCatalogues = typeof builtInCatalogues;
type Described = Values<(typeof scenarioDescription)["settings"]>;

/** A decoded link; its latency may still be a single time and its loss a bare fraction. */
export type DecodedLink = Value<Variant<ReturnType<typeof describeLink<BuiltInCatalogues["losses"]>>>>;

export type DecodedTopologyShared = Omit<
  Values<ReturnType<typeof describeTopologyShared<BuiltInCatalogues["losses"]>>>,
  "link"
> & {
  readonly link: DecodedLink;
};

/** The settings of each kind of topology, discriminated by `kind`. */
export type GraphSettings = Value<Variant<BuiltInCatalogues["topologies"]>>;

/** One entry of `protocols`, discriminated by `kind`. */
export type ProtocolSettings = Value<(typeof scenarioDescription)["protocol"]>;

/** A decoded scenario, before short forms are expanded. */
export type DecodedScenario = Omit<Described, "topology"> & {
  readonly topology?: GraphSettings & DecodedTopologyShared;
  readonly protocols: { readonly [name: string]: ProtocolSettings };
  readonly sweep?: FreeSettings;
  readonly repeat?: FreeSettings;
};

/** Untyped settings, as written in the file. */
export type FreeSettings = { readonly [key: string]: unknown };
