/** The one look-up of what a protocol states about itself, for built-in kinds and users' code alike. */

import type { Parameters } from "../../models/base/parameters.ts";
import type { ProtocolModel } from "../../sim/protocol/framework/protocol-model.ts";
import {
  type FilterProfile,
  type ProtocolProfile,
  type RouteSite,
  USER_CODE_PROFILE,
} from "../../sim/protocol/framework/protocol-profile.ts";
import { findRadio } from "../../sim/radio/medium-factory.ts";
import { builtInCatalogues } from "./built-in-catalogues.ts";
import { type MessageSources, surveySources } from "./describe-traffic.ts";
import { valueAt } from "./shape.ts";

/** The model of any kind, whose settings' types are not known. */
type AnyProtocolModel = Omit<ProtocolModel<Record<never, never>>, "parameters"> & { readonly parameters: Parameters };

/** A kind's model, if it is built in or has been loaded. */
export function findProtocol(kind: unknown): AnyProtocolModel | undefined {
  const models: { readonly [kind: string]: unknown } = builtInCatalogues.protocols;
  const isKnown = typeof kind === "string" && Object.hasOwn(models, kind);
  return isKnown ? (models[kind] as AnyProtocolModel) : undefined;
}

/** An unknown kind counts as a user's code, since a stored result's modules are not loaded. */
export function profileOf(kind: unknown): ProtocolProfile {
  return findProtocol(kind)?.profile ?? USER_CODE_PROFILE;
}

/** Whether it compares the vectors of an encoder with `threshold`: Resonance, or a preset of it. */
export const isResonance = (kind: unknown): boolean => profileOf(kind).side === "Resonance";

export const usesTcp = (kind: unknown): boolean => profileOf(kind).transport === "tcp";

/** Whether its messages pass a broker or server at a gateway. */
export const usesBroker = (kind: unknown): boolean => usesTcp(kind) || profileOf(kind).transport === "udp";

/** Whether it is a mesh whose firmware drives the radio. */
export const formsMesh = (kind: unknown): boolean => profileOf(kind).transport === "own-mesh";

export const usesNetworkServer = (kind: unknown): boolean => profileOf(kind).usesNetworkServer === true;

/** Whether it sends over this transport, with a filter of this rule, or with none. */
export function sendsBy(
  kind: unknown,
  transport: ProtocolProfile["transport"],
  rule: NonNullable<FilterProfile["rule"]> | "none",
): boolean {
  const profile = profileOf(kind);
  return profile.transport === transport && (profile.filter ? profile.filter.rule : "none") === rule;
}

/** Whether an entry has a value for its protocol's filter. */
export function setsFilter(entry: { readonly kind: string }): boolean {
  return profileOf(entry.kind).filter?.paths.some((path) => valueAt(entry, path.split(".")) !== undefined) ?? false;
}

/** The path of a phase lock's settings within a protocol's entry. */
export function phaseLockPath(kind: unknown): readonly string[] {
  return profileOf(kind).isPhaseLock ? [] : ["phase"];
}

/** The decoded settings on which a route can depend. */
type RouteSettings = MessageSources & {
  readonly audience: { readonly who: unknown };
  readonly nodes: { readonly gateways?: number | undefined };
  readonly radio: { readonly kind: string };
};

export function describeRouteSite(settings: RouteSettings): RouteSite {
  const { who } = settings.audience;
  return {
    audience: who === "sink" || who === "all" ? who : "some",
    gateways: settings.nodes.gateways ?? 1,
    hasDestinations: surveySources(settings).hasDestinations,
    isRadioDrivable: findRadio(settings.radio.kind)?.isDrivable === true,
  };
}
