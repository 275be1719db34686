/** The passes that rewrite a scenario as written into the one form that the decoder reads. */

import { loadCustomModules } from "../scenario/custom-modules.ts";
import type { FreeSettings, MutableSettings } from "../scenario/description.ts";
import { takeNetworkOverrides } from "../scenario/network-overrides.ts";
import { takeOwnDimensions } from "../scenario/own-dimensions.ts";
import type { DerivedSetting, FittedVectors } from "../scenario/resolved.ts";
import { sectionOf, withValue } from "../scenario/shape.ts";
import { expandProtocols, expandShortForm, expandSite } from "../scenario/short-forms.ts";
import { applyTuneDefaults } from "../scenario/tune/tune-defaults.ts";
import type { InvalidSetting, SettingPath } from "../scenario/value-error.ts";
import { expandCompare } from "./compare.ts";
import { findDeadbandThresholds, fitThresholds, type WrittenDeadband } from "./rules/deadband-threshold.ts";
import { deriveDirection, deriveGateways, deriveSettings, deriveWarmup } from "./rules/derive.ts";
import { deriveFullStacks } from "./rules/full-stack.ts";
import { findQuestions, type Question } from "./rules/questions.ts";
import { type SensorFacts, Site } from "./rules/site.ts";
import { deriveTestAlarms, deriveTestTime } from "./rules/test-alarms.ts";
import { anchorLevels, deriveEncoder, deriveVectors, moveBetweenSteps } from "./rules/vectors.ts";

/** What only a scenario's input files tell, or an earlier load. */
export interface SuppliedFacts {
  /** Settings under `nodes`. */
  readonly nodes?: FreeSettings | undefined;
  readonly sensors?: readonly SensorFacts[] | undefined;
  /** By row, the most dimensions that cost no further frame. */
  readonly sizesWithinFrames?: ReadonlyMap<string, number>;
}

/** A scenario between its file and the decoder. */
export class Draft {
  /** The settings with their overrides, not yet validated. A pass replaces sections, so that `written` keeps its own. */
  readonly root: MutableSettings;
  /** The base of a setting's relative file name. */
  readonly directoryOf: (path: SettingPath) => string;
  readonly supplied: SuppliedFacts;
  /** The settings before any default is filled in. */
  written: FreeSettings = {};
  /** `undefined` in a stored scenario and in an invalid one, for which nothing is asked or derived. */
  site: Site | undefined;
  /** The rows whose filter `compare` sets; `undefined` without it. */
  filtered: readonly string[] | undefined;
  /** By row, the thresholds in the sensor's unit. */
  deadbands = new Map<string, WrittenDeadband>();
  readonly derived: DerivedSetting[] = [];
  vectors: FittedVectors | undefined;
  questions: readonly Question[] = [];
  placeholders: readonly string[] = [];
  networkOverrides: ReadonlyMap<string, FreeSettings> = new Map();
  ownDimensions: ReadonlyMap<string, unknown> = new Map();

  constructor(root: MutableSettings, directoryOf: Draft["directoryOf"], supplied: SuppliedFacts) {
    this.root = root;
    this.directoryOf = directoryOf;
    this.supplied = supplied;
  }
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
  // The roles in a file of positions count as written. Nothing that follows does.
  keepWritten(draft) {
    const { root, supplied } = draft;
    if (supplied.nodes !== undefined) root.nodes = { ...sectionOf(root.nodes), ...supplied.nodes };
    draft.written = { ...root };
  },
  // The roles decide the listening modes. Gateways are counted first, before their number can be assumed.
  expandSite({ root, derived }) {
    deriveGateways(root, derived);
    expandSite(root);
    if (root.tune === "auto") root.tune = {};
    // This answer to the question about a log's nodes names no column.
    const { node, ...oneNode } = sectionOf(root.sensor);
    if (root.resolved !== true && node === "none" && ["csv", "text"].includes(String(oneNode.kind)))
      root.sensor = oneNode;
  },
  // The decoder reads only expanded forms.
  decodeSite(draft) {
    const { root, derived, supplied } = draft;
    if (root.resolved === true) return root.compare === undefined ? [] : [STORED_COMPARE];
    const decode = (): Site | InvalidSetting[] => Site.decode(root, derived, supplied.sensors);
    const written = decode();
    // The other rules need the range of the readings, which depends on the episodes' direction.
    const site = !Array.isArray(written) && deriveDirection(written) ? decode() : written;
    if (!Array.isArray(site)) draft.site = site;
    // Otherwise the decoder finds these errors again, together with those of the protocols, unless the protocols need the site.
    else if (root.compare !== undefined || findDeadbandThresholds(root).size > 0) return site;
  },
  // The rows depend on the radio and the audience. Their names count as written, but their settings do not.
  expandCompare(draft) {
    draft.deadbands = findDeadbandThresholds(draft.root);
    if (draft.root.compare === undefined) return;
    const expansion = expandCompare(draft.site!);
    if (Array.isArray(expansion)) return expansion;
    draft.root.protocols = expansion.protocols;
    draft.written = { ...draft.written, protocols: expansion.written };
    draft.filtered = expansion.filtered;
    for (const [name, deadband] of expansion.deadbands) draft.deadbands.set(name, deadband);
  },
  // The rules serve all rows alike. Whether a threshold is asked for depends on the encoder, and nothing asked for is derived.
  askAndDerive(draft) {
    const { site, deadbands, filtered = [] } = draft;
    if (site === undefined) return;
    deriveFullStacks(site);
    deriveTestAlarms(site);
    moveBetweenSteps(site, deadbands);
    deriveEncoder(site, deadbands);
    anchorLevels(site, deadbands);
    draft.questions = findQuestions(site, filtered, draft.written);
    deriveSettings(site);
    // Like a written one, the common link must reach the protocols that have a radio of their own.
    for (const { path, value } of draft.derived.filter(({ path }) => path.startsWith("radio.")))
      draft.written = withValue(draft.written, path.split("."), value);
    const vectors = deriveVectors(site, deadbands, draft.supplied.sizesWithinFrames);
    if (Array.isArray(vectors)) return vectors;
    draft.vectors = vectors;
  },
  // A threshold in the sensor's unit is converted for the encoder's final range and size.
  fitThresholds: ({ root, deadbands, site }) => fitThresholds(root, deadbands, site === undefined),
  // The radio's mode depends on all protocols, and their anchors on their encoders.
  expandProtocols({ root, derived }) {
    const before = sectionOf(root.radio);
    expandProtocols(root);
    for (const [key, value] of Object.entries(sectionOf(root.radio)))
      if (before[key] === undefined && value !== undefined && root.resolved !== true)
        derived.push({ path: `radio.${key}`, value, reason: "all rows share one kind of network" });
  },
  // The length of the start-up depends on the radio's mode.
  deriveWarmup: ({ site }) => site && deriveWarmup(site),
  // The test follows the warm-up.
  deriveTestTime: ({ site }) => site && deriveTestTime(site),
  // Whether RPL can run depends on the radio's mode.
  applyTuneDefaults(draft) {
    draft.placeholders = applyTuneDefaults(draft.root);
  },
  // A protocol's own network and size are valid only when merged with the decoded scenario, so they leave last.
  takeOverrides(draft) {
    draft.networkOverrides = takeNetworkOverrides(draft.root);
    draft.ownDimensions = takeOwnDimensions(draft.root);
  },
};

const STORED_COMPARE: InvalidSetting = {
  path: ["compare"],
  about: "key",
  found: "compare in a stored scenario",
  expected: "the settings of its rows, which are written out",
  hint: "change each row's threshold or delta instead, as in protocols.resonance.threshold",
};

/** Runs the passes until one fails, and returns its errors. */
export function rewriteScenario(draft: Draft): readonly InvalidSetting[] {
  for (const pass of Object.values(PASSES)) {
    const errors = pass(draft) ?? [];
    if (errors.length > 0) return errors;
  }
  return [];
}
