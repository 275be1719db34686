/** The passes that rewrite a scenario as written into the one form that the decoder reads. */

import { type Expansion, expandCompare } from "./compare.ts";
import { loadCustomModules } from "./custom-modules.ts";
import { findDeadbandThresholds, fitThresholds } from "./deadband-threshold.ts";
import type { FreeSettings, MutableSettings } from "./description.ts";
import { takeNetworkOverrides } from "./network-overrides.ts";
import { takeOwnDimensions } from "./own-dimensions.ts";
import { isSettings } from "./shape.ts";
import { expandScenario, expandShortForm } from "./short-forms.ts";
import { applyTuneDefaults } from "./tune/tune-defaults.ts";
import type { InvalidSetting, SettingPath } from "./value-error.ts";

/** A scenario between its file and the decoder. The passes fill in the optional fields. */
export interface Draft {
  /** The settings with their overrides, not yet validated. A pass replaces sections, so that `written` keeps its own. */
  readonly root: MutableSettings;
  /** The base of a setting's relative file name. */
  readonly directoryOf: (path: SettingPath) => string;
  /** Settings under `nodes` that the scenario's input files supply. */
  readonly suppliedNodes: FreeSettings | undefined;
  compared?: Expansion;
  /** The settings before any default is filled in. */
  written?: FreeSettings;
  placeholders?: readonly string[];
  networkOverrides?: ReadonlyMap<string, FreeSettings>;
  ownDimensions?: ReadonlyMap<string, unknown>;
}

/** A pass returns its errors, if it can have any. */
// biome-ignore lint/suspicious/noConfusingVoidType: most passes return nothing
type Pass = (draft: Draft) => readonly InvalidSetting[] | void;

/** The passes in their order. Each comment says why its pass comes no earlier. */
const PASSES: { readonly [name: string]: Pass } = {
  // Every later pass reads the protocols by name.
  nameProtocols({ root }) {
    if (root.protocols !== undefined) root.protocols = expandShortForm(["protocols"], root.protocols);
  },
  // A module adds a kind, with its settings, to the catalogues that the later passes consult.
  loadModules: ({ root, directoryOf }) => loadCustomModules(root, directoryOf),
  // The roles in a file of positions decide the listening modes, which `compare` reads.
  addSuppliedNodes({ root, suppliedNodes }) {
    if (suppliedNodes !== undefined) root.nodes = { ...(root.nodes as object | undefined), ...suppliedNodes };
  },
  // It decodes the site, which must be complete by now.
  expandCompare(draft) {
    const compared = draft.root.compare === undefined ? undefined : expandCompare(draft.root);
    if (Array.isArray(compared)) return compared;
    if (compared !== undefined) draft.compared = compared;
  },
  // The rows of `compare` count as written, but their settings and all that follows do not.
  keepWritten(draft) {
    draft.written = { ...draft.root, ...draft.compared?.written };
    Object.assign(draft.root, draft.compared?.sections);
  },
  // The rows of `compare` have thresholds in the sensor's unit too.
  fitThresholds: ({ root, compared }) =>
    fitThresholds(root, new Map([...findDeadbandThresholds(root), ...(compared?.deadbands ?? [])])),
  // A list of gateways sets their number before the next pass can assume one.
  countNamedGateways({ root }) {
    const nodes = root.nodes ?? {};
    if (!isSettings(nodes)) return;
    const named = [root.topology, nodes.placement]
      .map((source) => isSettings(source) && source.gatewayNodes)
      .find(Array.isArray);
    if (named !== undefined) root.nodes = { ...nodes, gateways: nodes.gateways ?? named.length };
  },
  // The radio's mode depends on all protocols, and their payloads and anchors on their encoders.
  expandShortForms({ root }) {
    expandScenario(root);
    if (root.tune === "auto") root.tune = {};
  },
  // Whether RPL can run depends on the radio and the gateways.
  applyTuneDefaults(draft) {
    draft.placeholders = applyTuneDefaults(draft.root);
  },
  // A protocol's own network and size are valid only when merged with the decoded scenario, so they leave last.
  takeOverrides(draft) {
    draft.networkOverrides = takeNetworkOverrides(draft.root);
    draft.ownDimensions = takeOwnDimensions(draft.root);
  },
};

/** Runs the passes until one fails, and returns its errors. */
export function rewriteScenario(draft: Draft): readonly InvalidSetting[] {
  for (const pass of Object.values(PASSES)) {
    const errors = pass(draft) ?? [];
    if (errors.length > 0) return errors;
  }
  return [];
}
