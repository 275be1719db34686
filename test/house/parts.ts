/** The parts of the project, and what each may import. */

/** Top-level folders and the tests' configuration, lowest first. Each imports only itself and those before it. */
export const TOP_LEVEL = ["models/", "sim/", "reports/", "src/", "scenarios/", "vitest.config.ts", "test/"];

/** The parts of `src/run/`, lowest first. Each imports only itself and those before it. */
export const RUN_ORDER = [
  "input-error.ts",
  "version.ts",
  "base/",
  "statistics/",
  "text/",
  "site/",
  "truth/",
  "plan/",
  "energy/",
  "recorders/",
  "evaluation/",
  "life/",
  "invariants/",
  "metrics/",
  "validation/",
  "checks/",
  "result/",
  "expect/",
  "setup/",
  "diagnoses/",
  "tables/",
  "phases/",
  "checkpoint/",
  "run.ts",
  "store/",
].map((part) => `src/run/${part}`);

const ENGINE = ["sim/", "models/"];
const HOST = ["sim/host.ts", "sim/phy.ts", "sim/lorawan-host.ts", "sim/lorawan/", "models/base/"];
const FRAMEWORK = ["sim/protocol/framework/", ...HOST];
const SHARED_PARTS = ["sim/protocol/semantic-filter/", "sim/protocol/gossip/", ...FRAMEWORK];
/** The list of add-ons with models and file readers, and what it assembles. */
const LIST = ["src/addons/addon.ts", "src/addons/assembled.ts", "src/addons/list.ts"];
const BELOW_RUN = ["src/scenario/", "src/input/", ...LIST, ...ENGINE];
const LOADER = ["src/loader/", "src/run/", ...BELOW_RUN];
const STUDY = ["src/study/", ...LOADER];
const PLATFORM = ["src/platform/node/", "src/bundle/", "reports/", ...STUDY];
const FEATURES = [
  "src/features/",
  "src/views/",
  "src/addons/report-simulator.ts",
  "src/addons/queue-client.ts",
  ...PLATFORM,
];
/** Units, sums and formats, which even the layers that know no model may import. */
const FORMATS = ["units", "durations", "sums", "median", "number-format", "text-format"].map(
  (name) => `models/base/${name}.ts`,
);
const PAGE_UI = [
  ...["dom", "messages", "requests", "problem-list"].map((name) => `src/addons/browser/page/${name}.ts`),
  ...FORMATS,
];
const PROTOCOLS = ["sim/protocol/resonance/", "sim/protocol/baseline/", ...SHARED_PARTS];
const IMPORTERS = "src/addons/importers/api.ts";
const RECORDINGS = "src/addons/recordings/models/api.ts";

/** Folders that other source files enter only by their `index.ts`. */
export const ENTERED_BY_INDEX = ["src/study/conclusion/"];

/** The entry files through which an add-on may import another one. */
export const ADDON_NEEDS: { readonly [addon: string]: readonly string[] } = {
  advise: [IMPORTERS, RECORDINGS],
  browser: ["src/addons/advise/page-api.ts", IMPORTERS],
  importers: [RECORDINGS],
  text: [RECORDINGS],
  sockets: ["src/addons/language-models/index.ts"],
};

/** Part → the parts that it may import. The longest prefix decides which part a file belongs to; `*` is any add-on. */
export const MAY_IMPORT: { readonly [part: string]: readonly string[] } = {
  "models/base/": ["models/base/"],
  "models/data/table/": ["models/data/table/", "models/base/"],
  "models/data/site/": ["models/data/site/", "models/data/table/", "models/base/"],
  "models/": ["models/"],

  "sim/host.ts": ["models/base/work.ts", "sim/phy.ts"],
  // ADR, which the LoRaWAN protocol and the LoRa link layer share.
  "sim/lorawan/": HOST,
  // Baselines differ from Resonance in one thing at a time; both take what they share from here.
  "sim/protocol/framework/": FRAMEWORK,
  "sim/protocol/semantic-filter/": ["sim/protocol/semantic-filter/", ...FRAMEWORK],
  "sim/protocol/gossip/": SHARED_PARTS,
  "sim/protocol/resonance/": ["sim/protocol/resonance/", ...SHARED_PARTS],
  "sim/protocol/baseline/": ["sim/protocol/baseline/", ...SHARED_PARTS],
  "sim/protocol/custom/": [
    "sim/protocol/custom/",
    "sim/protocol/baseline/payload.ts",
    "sim/protocol/baseline/report-rule.ts",
    "sim/protocol/baseline/window-codec.ts",
    "sim/protocol/resonance/rules.ts",
    "models/custom/validation.ts",
    ...SHARED_PARTS,
  ],
  // Code that all radios share depends on none of them.
  "sim/net/": [
    "sim/net/",
    "sim/kernel/",
    "sim/energy/",
    "sim/trace/",
    "sim/faults/",
    "sim/world-spec.ts",
    ...HOST,
    "models/",
  ],
  "sim/radio/": ["sim/radio/", "sim/net/", "sim/kernel/", "sim/energy/", "sim/cache-lines.ts", ...HOST, "models/"],
  "sim/guest/": ["sim/protocol/custom/", ...ENGINE],
  "sim/": ENGINE,

  "reports/": ["reports/", "models/base/diagnostics/", ...FORMATS],

  "src/input/": ["src/input/", "models/data/", "models/base/"],
  "src/scenario/": ["src/scenario/", ...LIST, ...ENGINE],
  ...Object.fromEntries(RUN_ORDER.map((part, at) => [part, [...RUN_ORDER.slice(0, at + 1), ...BELOW_RUN]])),
  "src/loader/": LOADER,
  "src/study/": STUDY,
  "src/views/": ["src/views/", "models/base/diagnostics/", "src/study/", "src/run/", "reports/", ...FORMATS],
  "src/platform/node/": PLATFORM,
  "src/features/": FEATURES,
  "src/cli/": ["src/cli/", "src/addons/commands.ts", ...FEATURES],
  "src/addons/": ["src/addons/", "src/cli/", ...FEATURES],
  "src/addons/*/models/": ["src/addons/*/models/", RECORDINGS, "models/"],
  "src/addons/*/net/": ["src/addons/*/net/", "src/addons/*/models/", "sim/net/", "sim/kernel/", ...HOST, "models/"],
  "src/addons/*/protocol/": ["src/addons/*/protocol/", ...PROTOCOLS],
  "src/addons/sockets/transport/": [
    "src/addons/sockets/transport/",
    "src/addons/sockets/protocol/",
    "src/addons/language-models/index.ts",
    ...PROTOCOLS,
  ],
  "src/addons/browser/platform/": ["src/addons/browser/platform/", ...STUDY],
  // The page's user interface reaches the engine by messages only.
  "src/addons/browser/page/animation/": [
    "src/addons/browser/page/animation/",
    "reports/sequence/",
    "reports/charts/floor-layout.ts",
    "src/run/text/time-format.ts",
    ...PAGE_UI,
  ],
  "src/addons/browser/page/ask/": [
    "src/addons/browser/page/ask/",
    ...["page-files", "result-files", "drafts", "offered-answers"].map((name) => `src/addons/browser/page/${name}.ts`),
    "reports/answer/answer.ts",
    "reports/answer/html.ts",
    "reports/page/embedded-simulator.ts",
    ...PAGE_UI,
  ],
  // Only tests and other tools may import a tool, whatever else this table allows.
  "src/tools/": ["src/", "reports/", ...ENGINE],
  "src/bundle/": ["src/", "reports/page/"],
  "src/index.ts": ["src/addons/", ...FEATURES],
  "src/index.mjs": ["src/"],
  "src/formats.ts": ["sim/protocol/resonance/", "sim/protocol/framework/"],
  "src/formats.mjs": ["src/"],
  "src/models.ts": [
    "models/",
    "sim/radio/catalogue.ts",
    "sim/net/rpl/define-objective.ts",
    "sim/net/rpl/objective.ts",
    "sim/protocol/custom/",
    "sim/protocol/resonance/rules.ts",
  ],
  "src/models.mjs": ["src/"],
  "src/node.ts": ["src/platform/node/guests/program/node-api.ts"],
  "src/node.mjs": ["src/"],
  "src/protocol.ts": ["sim/protocol/custom/", ...SHARED_PARTS],
  "src/protocol.mjs": ["src/"],

  // Examples for other projects import the package by its name only.
  "scenarios/classics/": [],
  "scenarios/own/": [],
  "scenarios/programs/": [],
  "test/": ["test/", "scenarios/own/", "src/", "reports/", ...ENGINE, "vitest.config.ts"],
  "vitest.config.ts": ["src/tools/planted-bugs/table.ts"],
};
