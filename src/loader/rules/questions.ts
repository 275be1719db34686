/** The choices that trade one result against another. A scenario must state them, so that they stand in its file and hold for all rows. */

import { IDEAL_ENVIRONMENT } from "../../../models/channel/environments.ts";
import { unitInName } from "../../../models/data/table/number.ts";
import { vibrationParameters } from "../../../models/sensor/vibration.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import { SettingsDecoder } from "../../scenario/decode.ts";
import { BATTERY_TIMERS } from "../../scenario/describe-rpl.ts";
import { surveySources } from "../../scenario/describe-traffic.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { profileOf } from "../../scenario/protocol-profile.ts";
import { printQuantity } from "../../scenario/quantity.ts";
import { sectionOf, valueAt } from "../../scenario/shape.ts";
import { expandShortForm, hasTrackFile } from "../../scenario/short-forms.ts";
import { offersRpl } from "../../scenario/tune/tune-defaults.ts";
import { type Answer, EXAMPLE, type InvalidSetting, type SettingPath } from "../../scenario/value-error.ts";
import { askCrossings } from "./crossings.ts";
import { encoderOf } from "./deadband-threshold.ts";
import { askFarReadings } from "./far-readings.ts";
import { conditionFaults, stopsRelay, stopsSpareGateway } from "./faults.ts";
import { comparesVectors, encodesLevels, type Row, type Site } from "./site.ts";
import { canEqual } from "./vectors.ts";

export interface Question {
  readonly path: SettingPath;
  /** One or two sentences. */
  readonly text: string;
  readonly answers: readonly Answer[];
  /** Present if `tune` searches the setting: the value that it has until then. */
  readonly untuned?: unknown;
}

const answer = (path: SettingPath, value: unknown, comment: string): Answer => ({ values: [[path, value]], comment });

/**
 * @param filtered the rows whose filter `compare` sets
 * @param written the scenario before anything was filled in
 */
export function findQuestions(site: Site, filtered: readonly string[], written: FreeSettings): readonly Question[] {
  return [
    ...askDuration(site),
    ...askEnvironment(site, written),
    ...askListening(site),
    ...askRouting(site),
    ...askSky(site),
    ...askFarReadings(site),
    ...askSignals(site),
    ...askEncoder(site),
    ...askCrossings(site, filtered),
    ...site.rows.flatMap((row) => [
      ...(comparesVectors(row) && !filtered.includes(row.name) ? askThreshold(site, row) : []),
      ...askHopLimit(site, row),
    ]),
  ];
}

/** Whether a question must wait until the site's file is read, since the roles in it can settle how nodes listen and route. */
export function awaitsRoles({ settings: { topology, nodes } }: Site, { path: [section] }: Question): boolean {
  const hasFile = [topology, nodes.placement].some((source) => source?.kind === "file");
  return hasFile && (section === "radio" || section === "routing");
}

/** A question as a problem of the scenario. */
export function toRefusal({ path, text, answers }: Omit<Question, "untuned">): InvalidSetting {
  return { path, about: "value", found: "nothing", expected: "a value", cause: text.replace(/\.$/u, ""), answers };
}

const isOpen = (settings: unknown, path: SettingPath): boolean => (valueAt(settings, path) ?? undefined) === undefined;

function askDuration({ settings, sensors, facts }: Site): readonly Question[] {
  const isEndless = ({ sensor }: Site["sensors"][number]): boolean =>
    ["episodes", "vibration"].includes(`${sensor.kind}`);
  if (settings.duration !== undefined || facts === undefined || !sensors.every(isEndless)) return [];
  const answers = [answer(["duration"], "6 h", "hours are enough, since lifetimes are projected")];
  return [{ path: ["duration"], text: "How much time is simulated?", answers }];
}

/** The settings of `channel` that state how a link's strength follows from the site. All others, such as `loss`, come on top of that. */
const PROPAGATION = [
  ["environment"],
  ["links"],
  ["pathLoss", "kind"],
  ["pathLoss", "exponent"],
  ["pathLoss", "shadowing"],
];

/** A measured or fitted channel is left alone. An unread `include` may have one. */
function askEnvironment({ settings: { topology, channel } }: Site, written: FreeSettings): readonly Question[] {
  const section = sectionOf(written.channel);
  const stated = { ...section, pathLoss: expandShortForm(["channel", "pathLoss"], section.pathLoss) };
  const isStated = written.include !== undefined || PROPAGATION.some((path) => !isOpen(stated, path));
  if (topology !== undefined || channel === undefined || isStated) return [];
  const path = ["channel", "environment"];
  const answers = [
    answer(path, "office", "indoors, with other obstacles for each seed; or factory"),
    answer(path, "open-field", "outdoors; or urban"),
    answer(path, IDEAL_ENVIRONMENT, "no obstacles and no fading, so only the distance counts"),
  ];
  return [{ path, text: "Where do the nodes stand? That decides which links work, and how well.", answers }];
}

/** A user's protocol may drive the transceiver itself, so only the built-in ones are known to use the radio's modes. */
function askListening(site: Site): readonly Question[] {
  const choice = findRadio(site.settings.radio.kind)?.advice.listening;
  const rows = site.rows.filter(({ kind }) => !profileOf(kind).isUserCode);
  if (choice === undefined) return [];
  const receives = site.audience.who !== "sink" || surveySources(site.settings).hasDownlinks;
  const path = ["radio", choice.setting];
  const isUnstated = isOpen(site.root, path) && rows.some(({ entry }) => isOpen(entry, path));
  const hasLimits = !isOpen(site.root, ["verdict", "require"]);
  const listening: Question = {
    path,
    text: "How do the nodes on batteries listen? That largely decides their lifetime, and their latency.",
    answers: [
      ...choice.modes(receives).map(({ settings, use }) => answer(path, settings, use)),
      ...(hasLimits ? [answer(["tune"], "auto", "a sweep searches each protocol's best mode within your limits")] : []),
    ],
    untuned: valueAt(site.settings, [...path, "kind"]) ?? valueAt(site.settings, path),
  };
  const polls = (["listening", "leaves"] as const).flatMap((role): Question[] => {
    const at = ["radio", role, "pollInterval"];
    const pollsUnstated = (row: Row): boolean => {
      const { kind, pollInterval } = site.modeOf(row, role);
      return kind === "sleepy-leaf" && pollInterval === undefined;
    };
    if (!receives || !rows.some(pollsUnstated)) return [];
    const text = "How long may a message for a sleeping leaf wait? Shorter waits cost energy.";
    const mode = { ...sectionOf(valueAt(site.root, ["radio", role])), kind: "sleepy-leaf", pollInterval: "5 s" };
    return [{ path: at, text, answers: [answer(["radio", role], mode, EXAMPLE)], untuned: "5 s" }];
  });
  return [...(isUnstated ? [listening] : []), ...polls];
}

function askRouting(site: Site): readonly Question[] {
  const { nodes } = site.settings;
  const needsRoutes = (row: Row): boolean => (site.routeOf(row) ?? "flood") !== "flood";
  const routed = site.rows.filter((row) => isOpen(row.entry, ["routing"]) && needsRoutes(row));
  // A row that needs no routes can still make the network a star, as `lorawan` does.
  const canRoute = [routed, site.rows].every((rows) =>
    offersRpl(
      site.root,
      rows.map(({ kind }) => kind),
    ),
  );
  if (!isOpen(site.root, ["routing"]) || routed.length === 0 || !canRoute) return [];
  const hasRelays = routed.some((row) => site.modeOf(row, "listening").kind !== "sleepy-leaf");
  const stock = answer(
    ["routing"],
    "rpl",
    "nodes find other routes, with Contiki-NG's timers, whose messages can halve a lifetime",
  );
  // RPL is the only answer, so code that may use no routes gets a warning instead.
  const usesRoutes = routed.some((row) => site.routeOf(row) !== "undeclared");
  if (usesRoutes && hasRelays && nodes.mobility !== undefined && (nodes.mains ?? nodes.relays) === undefined)
    return [{ path: ["routing"], text: "How do the moving relays find routes?", answers: [stock], untuned: "rpl" }];
  const causes = [
    ["A fault", site.settings.faults],
    ["A condition of verdict.also", conditionFaults(site)],
  ] as const;
  const cause = causes.find(([, faults]) => (hasRelays && stopsRelay(site, faults)) || stopsSpareGateway(site, faults));
  if (cause === undefined) return [];
  const text = `${cause[0]} stops a relay or a gateway. Are the routes then repaired?`;
  const slow: Answer = {
    values: [...stock.values, [["rpl"], { ...BATTERY_TIMERS, ...sectionOf(site.root.rpl) }]],
    comment: "nodes find other routes, with the next line's timers for batteries",
  };
  const kept = answer(["routing"], "known", "routes are free, but stay as they are");
  return [{ path: ["routing"], text, answers: [slow, stock, kept], untuned: "rpl" }];
}

function askSky({ root, settings }: Site): readonly Question[] {
  const owners = [[], ...(settings.nodes.groups ?? []).map((_, i) => ["nodes", "groups", i])];
  return owners.flatMap((owner) => {
    const path = [...owner, "battery", "solar", "clearness"];
    if (isOpen(root, path.slice(0, -1)) || !isOpen(root, path)) return [];
    const text =
      "What share of the sunlight passes the clouds? Monthly means range from 25 % (December in London) to 75 % (June in Phoenix).";
    return { path, text, answers: [answer(path, "25 %", "a dark winter; NASA POWER has your site's clearness index")] };
  });
}

const EXAMPLE_NOISE = 0.1;

/** The constant noise and jumps are those of a vibration at the constant baseline. */
function askSignals(site: Site): readonly Question[] {
  return site.sensors.flatMap(({ path, sensor: { kind, baseline } }) => {
    const jump = kind === "episodes" ? ["episode", "magnitude"] : kind === "vibration" ? ["spike"] : undefined;
    if (jump === undefined || baseline === Number(vibrationParameters.baseline.default)) return [];
    const examples = [
      [[...path, "noise"], site.reading(EXAMPLE_NOISE)],
      [[...path, ...jump], [2, 5].map((size) => site.reading(size))],
    ] as const;
    const values = examples.filter(([at]) => isOpen(site.root, at));
    if (values.length === 0) return [];
    const text = "How large are the noise of the readings, and their jumps? They decide what a filter saves.";
    return { path: values[0][0], text, answers: [{ values, comment: "an example; write your own values" }] };
  });
}

function askEncoder(site: Site): readonly Question[] {
  const lacksEncoder = site.rows.some((row) => comparesVectors(row) && encoderOf(row.entry, site.root) === undefined);
  if (!lacksEncoder || site.sensors[0]?.sensor.kind !== "text") return [];
  const answers = [
    answer(["encoder"], "letter-grams", "compares letters, and fits a microcontroller"),
    answer(["encoder"], "minilm", "compares meanings, with a model that is downloaded once"),
  ];
  return [{ path: ["encoder"], text: "Which encoder turns the texts into Resonance's vectors?", answers }];
}

/** For vectors whose distance has no scale in the sensor's unit. */
const EXAMPLE_SHARE = 0.1;
/** A threshold needs a unit to be a change of a reading, also if the readings have none. */
const ANY_UNIT = "units";

/** The unit of the readings in any section. The site's own leaves out the protocols and the encoder, with which an answer must agree too. */
function findWrittenUnit(root: FreeSettings): string | undefined {
  const decoder = new SettingsDecoder();
  decoder.decodeScenario(root);
  return decoder.sensorUnit;
}

function askThreshold(site: Site, { name, entry, parameters }: Row): readonly Question[] {
  const encoder = sectionOf(encoderOf(entry, site.root));
  if (!encodesLevels(encoder) && !site.facts?.length) return [];
  const path = ["protocols", name, "threshold"];
  const encoderPath = ["protocols", name, "encoder"];
  const rangePath = `${sectionOf(entry.encoder).kind === undefined ? "encoder" : encoderPath.join(".")}.range`;
  // A derived range follows the readings, and with it the meaning of a share. It is a placeholder while a log is unread.
  const lacksRange = site.facts !== undefined && site.derived.some((derived) => derived.path === rangePath);
  // A search tries shares of each cell's own range, and writes that range beside its choice.
  const isAmbiguous = typeof entry.threshold === "number" && lacksRange && site.root.tune === undefined;
  if (!isAmbiguous && (entry.threshold !== undefined || entry.rules !== undefined)) return [];
  const { low = 0, high = 0, noiseBand = 0 } = site.facts?.[0]?.summarise?.() ?? {};
  // With little noise, the example is a change that a vector of the usual size still resolves.
  const change = Number((Math.max(noiseBand, (high - low) / 50) || 1).toPrecision(1));
  // A line to paste must load, also beside a written encoder that is too narrow or too coarse for this change.
  const unit = site.unit ?? findWrittenUnit(site.root) ?? unitInName(String(site.sensors[0]?.sensor.value)) ?? ANY_UNIT;
  const asChange = (size: number, comment: string): Answer[] => {
    const value = printQuantity("sensor", size, unit);
    const fits = encoder.kind === "level-hdc" && (site.facts === undefined || canEqual(encoder, value));
    return fits ? [answer(path, value, comment)] : [];
  };
  const [example] = asChange(change, EXAMPLE);
  const [from, to] = Array.isArray(encoder.range) ? encoder.range.map((end) => Number.parseFloat(end)) : [];
  const rangeValues = lacksRange ? [[encoderPath, encoder] as const] : [];
  const comesTo = (share: number): string =>
    `changes below ${site.reading(Number((share * (to - from)).toPrecision(2)))}`;
  if (typeof entry.threshold === "number") {
    const ofRange = from < to ? ` Of the readings' whole range, it would skip ${comesTo(entry.threshold)}.` : "";
    const meant = asChange(entry.threshold, "a change of a reading, as a deadband is").at(0) ?? example;
    const text = `A threshold of ${entry.threshold} is a share of encoder.range, which is not stated.${ofRange} ${meant ? "Which change of a reading, or which range, is meant?" : "What is that range?"}`;
    const share = { values: rangeValues, comment: "a share of the readings' whole range" };
    return [{ path, text, answers: meant ? [meant, share] : [share] }];
  }
  const form = encodesLevels(encoder) ? "as a share of the encoder's range" : "as a cosine distance";
  const text = `Which change of a reading is worth sending? A larger one saves energy, but adds error. Write it ${example ? "in the sensor's unit" : form}.`;
  const hasScale = from < to && site.facts !== undefined && change < to - from;
  const share = hasScale ? Number((change / (to - from)).toPrecision(1)) : EXAMPLE_SHARE;
  const comment = hasScale ? `an example, which skips ${comesTo(share)}; write your own value` : EXAMPLE;
  const answers = example ? [example] : [{ values: [[path, share] as const, ...rangeValues], comment }];
  return [{ path, text, answers, untuned: valueAt(parameters.threshold, ["default"]) }];
}

function askHopLimit(site: Site, row: Row): readonly Question[] {
  const { nodes } = site.settings;
  const moves = hasTrackFile(site.root) || [nodes, ...(nodes.groups ?? [])].some(({ mobility }) => mobility);
  if (!moves || !site.floods(row) || row.entry.ttl !== undefined) return [];
  const path = ["protocols", row.name, "ttl"];
  const text =
    "Over how many hops is a message flooded? The nodes move, so the site does not tell. More hops reach further, and cost more.";
  return [{ path, text, answers: [answer(path, 4, EXAMPLE)], untuned: "auto" }];
}
