/** Refuses a protocol that cannot carry what the nodes have to send. */

import { isSymbolic, type SampleSymbols } from "../../../models/base/symbolic-samples.ts";
import { builtInCatalogues } from "../../scenario/built-in-catalogues.ts";
import { isResonance, profileOf } from "../../scenario/protocol-profile.ts";
import { SetupError } from "../base/setup-error.ts";
import type { ProtocolEntry } from "../plan/built-protocol.ts";
import type { BuiltWorld } from "../plan/built-world.ts";
import { checkCarriesDestinations } from "./destination-checks.ts";

/** @throws SetupError if the protocol cannot carry what the nodes have to send */
export function checkCarriesMessages(name: string, entry: ProtocolEntry, context: BuiltWorld["context"]): void {
  checkCarriesSamples(name, entry.kind, context);
  if (context.addressed !== undefined) checkCarriesDestinations(name, entry.kind, context);
  if (context.trafficBytes !== undefined) checkCarriesTraffic(name, entry);
}

/** @throws SetupError if the protocol's messages cannot carry the sensor's samples */
function checkCarriesSamples(name: string, kind: string, symbols: SampleSymbols): void {
  const ability = symbols.signal === undefined ? "carriesTexts" : "carriesWindows";
  const { protocols } = builtInCatalogues;
  const capable = Object.entries(protocols).flatMap(([other, model]) => (model[ability] === true ? [other] : []));
  if (!isSymbolic(symbols) || protocols[kind as keyof typeof protocols][ability] === true) return;
  throw new SetupError(
    ["protocols", name],
    symbols.signal === undefined
      ? `${kind}, whose messages carry single readings, with texts or several quantities`
      : `${kind}, whose messages cannot describe the windows of a signal that the sensor produces`,
    `a protocol that carries these: ${capable.join(", ")}, or one of your own`,
  );
}

/** @throws SetupError if the protocol would send only some of the generated messages */
function checkCarriesTraffic(name: string, entry: ProtocolEntry): void {
  const { protocols } = builtInCatalogues;
  const { delta, only, report } = entry as { delta?: unknown; only?: unknown; report?: { kind: string } };
  const filters = { delta, only, report: report?.kind === "clock" ? undefined : report };
  const filter = profileOf(entry.kind).isUserCode
    ? undefined
    : Object.entries(filters).find(([, value]) => value !== undefined)?.[0];
  const isCapable = protocols[entry.kind].carriesTraffic === true;
  if (isCapable && filter === undefined) return;
  const capable = Object.entries(protocols).flatMap(([kind, model]) => (model.carriesTraffic ? [kind] : []));
  const doesNothing = protocols[entry.kind].needsNoSensor === true;
  const gossip = isResonance(entry.kind)
    ? "; to measure its gossip alone, write protocols: { gossip: { kind: send-all, route: flood } }"
    : "";
  throw new SetupError(
    ["protocols", name, ...(isCapable ? [filter!] : [])],
    isCapable
      ? "a filter for readings, but generated traffic has none"
      : `${entry.kind}, which ${doesNothing ? "makes its own traffic" : "selects the readings that it sends"}, with a traffic generator`,
    isCapable ? "no filter" : `a protocol that sends every message: ${capable.join(", ")}, or one of your own`,
    doesNothing ? "remove traffic" : `to compare filters, use a sensor instead of traffic${gossip}`,
  );
}
