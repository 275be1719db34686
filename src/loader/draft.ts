/** Rewrites a scenario as written into the one form that the decoder reads. */

import { loadCustomModules } from "../scenario/custom-modules.ts";
import type { MutableSettings } from "../scenario/description.ts";
import { usesBroker } from "../scenario/protocol-profile.ts";
import { isSettings, sectionOf } from "../scenario/shape.ts";
import { expandProtocols, expandShortForm, expandSite, kindOf } from "../scenario/short-forms.ts";
import { applyTuneDefaults } from "../scenario/tune/tune-defaults.ts";
import type { InvalidSetting, SettingPath } from "../scenario/value-error.ts";
import { findDeadbandThresholds, fitThresholds } from "./deadband-threshold.ts";
import { applyRules } from "./rules/index.ts";
import { type Draft, type FileAccess, Site } from "./site.ts";

/** Unless there are errors, the decoder can read the draft. */
type Drafted = { readonly draft: Draft; readonly errors: readonly InvalidSetting[] };

/**
 * @param root the settings with their overrides, which become the draft's
 * @param directoryOf the base of a setting's relative file name
 */
export function draftScenario(
  root: MutableSettings,
  directoryOf: (path: SettingPath) => string,
  access: FileAccess,
): Drafted {
  if (root.protocols !== undefined) root.protocols = expandShortForm(["protocols"], root.protocols);
  // A module adds a kind, with its settings, to the catalogues that all later steps consult.
  const ofModules = loadCustomModules(root, directoryOf);
  const deadbands = findDeadbandThresholds(root);
  const draft: Draft = { root, written: { ...root }, derived: [], questions: [], deadbands, placeholders: [] };
  if (ofModules.length > 0) return { draft, errors: ofModules };
  expandWrittenSite(draft);
  if (root.resolved === true) {
    const errors = root.compare === undefined ? takeAsStated(draft) : [STORED_COMPARE];
    // A scenario that was stored without this setting had static routes.
    root.routing ??= "known";
    return { draft, errors };
  }
  const site = Site.open(draft, access);
  if (!Array.isArray(site)) {
    applyRules(site);
    return { draft, errors: site.errors };
  }
  // The decoder finds these errors again, together with those of the protocols, unless the protocols need the site.
  return { draft, errors: root.compare !== undefined || deadbands.size > 0 ? site : takeAsStated(draft) };
}

function expandWrittenSite(draft: Draft): void {
  const { root } = draft;
  // Gateways are counted before their number can be assumed.
  countGateways(draft);
  expandSite(root);
  if (Array.isArray(root.otherSensors) && root.otherSensors.length === 0) delete root.otherSensors;
  if (Array.isArray(root.otherSensors))
    root.otherSensors = root.otherSensors.map((own) =>
      sectionOf(own).value === undefined ? own : { kind: "csv", ...own },
    );
  if (root.tune === "auto") root.tune = {};
  // This answer to the question about a log's nodes names no column.
  const { node, ...oneNode } = sectionOf(root.sensor);
  if (root.resolved !== true && node === "none" && ["csv", "text"].includes(String(oneNode.kind)))
    root.sensor = oneNode;
}

/** A broker or server needs a gateway, even if only other nodes subscribe. */
function countGateways({ root, derived }: Draft): void {
  const nodes = root.nodes ?? {};
  if (!isSettings(nodes) || (nodes.gateways ?? undefined) !== undefined) return;
  const named = [root.topology, nodes.placement].map((source) => sectionOf(source).gatewayNodes).find(Array.isArray);
  if (named !== undefined) {
    root.nodes = { ...nodes, gateways: named.length };
    return;
  }
  const who = isSettings(root.audience) ? root.audience.who : root.audience;
  const rows = Object.entries(isSettings(root.protocols) ? root.protocols : {});
  const isServed = root.compare !== undefined || rows.some(([name, entry]) => usesBroker(kindOf(name, entry)));
  if (!isServed || (who ?? "sink") === "sink") return;
  root.nodes = { ...nodes, gateways: 1 };
  derived.push({ path: "nodes.gateways", value: 1, reason: "a broker or server needs a gateway" });
}

/** Finishes a draft without the rules, so that nothing is asked or derived. Returns its errors. */
function takeAsStated(draft: Draft): readonly InvalidSetting[] {
  const errors = fitThresholds(draft.root, draft.deadbands, true);
  if (errors.length > 0) return errors;
  expandProtocols(draft.root);
  draft.placeholders = applyTuneDefaults(draft.root);
  return [];
}

const STORED_COMPARE: InvalidSetting = {
  path: ["compare"],
  about: "key",
  found: "compare in a stored scenario",
  expected: "the settings of its rows, which are written out",
  hint: "change each row's threshold or delta instead, as in protocols.resonance.threshold",
};
