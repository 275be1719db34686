/** Validation that involves more than one setting of a scenario. */

import { joinList } from "../../models/base/text-format.ts";
import { RECORDED_NAME } from "../../sim/host.ts";
import { radioCatalogue } from "../../sim/radio/catalogue.ts";
import { CHANNEL_KEYS } from "../scenario/describe-channel.ts";
import { surveySources } from "../scenario/describe-traffic.ts";
import type { DecodedScenario, FreeSettings } from "../scenario/description.ts";
import { findProtocol, setsFilter } from "../scenario/protocol-profile.ts";
import { isSettings, sectionOf, valueAt } from "../scenario/shape.ts";
import { hasTrackFile } from "../scenario/short-forms.ts";
import { substituteForObjective } from "../scenario/substitutes.ts";
import { type Answer, describeValue, type InvalidSetting, type SettingPath } from "../scenario/value-error.ts";

/** Protocol names are used as keys, columns and file names. */
const PROTOCOL_NAME = /^[a-z][a-z0-9-]{0,63}$/i;
/** Node names appear in messages and topics. */
const NODE_PREFIX = /^[A-Za-z0-9][A-Za-z0-9_.-]{0,31}$/;
const ISO_TIME = /^\d{4}-\d{2}-\d{2}(T\d{2}:\d{2}(:\d{2}(\.\d{1,3})?)?(Z|[+-]\d{2}:\d{2})?)?$/;
const ALARM_RULES = ["outside", "above", "below", "rate"];

/** Suitable encoders for sensors that do not produce scalar readings. */
const OTHER_SENSOR_NAME = /^\p{L}[\p{L}\p{N}_-]{0,31}$/u;

const REQUIRED_ENCODERS: { readonly [sensor: string]: string } = {
  text: "a text encoder: letter-grams, distilled, minilm, sentence, use-lite or network",
  quantities: "a multivariate encoder: level-bundle",
};

/** Checks a file's structure, before its values are decoded. */
export function checkStructure(root: FreeSettings): InvalidSetting[] {
  return [
    ...checkTopologyOrPlacement(root),
    ...checkProtocolNames(root),
    ...checkAlarm(root),
    ...checkOtherSensors(root),
  ];
}

/** Refuses the settings that only a stored scenario may have. */
export function checkStoredOnly(written: FreeSettings): InvalidSetting[] {
  return written.resolved === true ? [] : [...checkEncoderDeadbands(written), ...checkLegacyAlarms(written)];
}

/** An upgrade writes this rule, so that a stored run keeps its alarms. */
function checkLegacyAlarms(written: FreeSettings): InvalidSetting[] {
  const path = ["sensor", "alarms"];
  if (valueAt(written, path) !== "legacy") return [];
  return [
    {
      path,
      about: "value",
      expected: "topic, words, devices or text",
      hint: "only stored runs keep this rule; words is nearest",
    },
  ];
}

/** An encoder's deadband is the record of a threshold. Typed, it would filter nothing. */
function checkEncoderDeadbands(written: FreeSettings): InvalidSetting[] {
  const owners = [[], ...Object.keys(sectionOf(written.protocols)).map((name) => ["protocols", name])];
  return owners
    .map((owner) => [...owner, "encoder", "deadband"])
    .filter((path) => valueAt(written, path) !== undefined)
    .map((path) => ({ path, about: "key", found: "a deadband of an encoder", expected: "one of a protocol's filter" }));
}

/**
 * Replaces errors inside a scalar encoder's settings with one about its kind if the sensor is not scalar, so that the user does not have to
 * fix an unusable encoder.
 */
export function reportIncompatibleEncoders(
  { sensor, encoder, protocols }: FreeSettings,
  errors: readonly InvalidSetting[],
): InvalidSetting[] {
  const kind = kindOf(sensor);
  const expected = typeof kind === "string" ? REQUIRED_ENCODERS[kind] : undefined;
  if (expected === undefined) return [...errors];
  const entries = isSettings(protocols) ? Object.entries(protocols) : [];
  const incompatible = [
    { place: ["encoder"], written: encoder },
    ...entries.map(([name, entry]: [string, unknown]) => ({
      place: ["protocols", name, "encoder"],
      written: isSettings(entry) ? (entry as { readonly encoder?: unknown }).encoder : undefined,
    })),
  ].filter(({ written }) => kindOf(written) === "level-hdc");
  const isInside = ({ path }: InvalidSetting) =>
    incompatible.some(({ place }) => place.every((key, i) => key === path[i]));
  const found = "level-hdc, which takes single readings";
  return [
    ...incompatible.map(({ place, written }): InvalidSetting => {
      return { path: isSettings(written) ? [...place, "kind"] : place, about: "value", found, expected };
    }),
    ...errors.filter((error) => !isInside(error)),
  ];
}

function kindOf(written: unknown): unknown {
  return isSettings(written) ? (written as { readonly kind?: unknown }).kind : written;
}

/** By kind of sensor, what a filter's number means where the samples have no single unit. */
const UNITLESS_VALUES: { readonly [sensor: string]: string } = {
  quantities:
    "a plain number that is a share of each quantity's range, such as 0.0125 for 0.5 °C of 40 °C, since the quantities have several units. For a deadband in each unit, use otherSensors",
  text: "a plain number, since texts have no unit",
};

/** Whether the samples of a kind of sensor have no single unit. */
export const lacksUnit = (sensorKind: unknown): boolean =>
  typeof sensorKind === "string" && Object.hasOwn(UNITLESS_VALUES, sensorKind);

/** Refuses each unit that the sensor's samples lack. A stored scenario keeps its meaning, which ignores the unit. */
export function checkUnits(
  { sensor, resolved }: DecodedScenario,
  pathsWithUnit: readonly SettingPath[],
): InvalidSetting[] {
  const expected = resolved ? undefined : UNITLESS_VALUES[sensor.kind];
  return expected === undefined ? [] : pathsWithUnit.map((path) => ({ path, about: "value", expected }));
}

/** Checks the consistency of individually valid settings. */
export function checkSettings(decoded: DecodedScenario): InvalidSetting[] {
  return [
    ...checkSensor(decoded),
    ...checkTraffic(decoded),
    ...checkGroupNames(decoded),
    ...checkAudience(decoded),
    ...checkHysteresis(decoded),
    ...checkTexts(decoded),
    ...checkTuneLimits(decoded),
    ...checkObjective(decoded),
  ];
}

function checkObjective({ verdict }: DecodedScenario): InvalidSetting[] {
  const hint = verdict?.by && substituteForObjective(verdict.by);
  return hint ? [{ path: ["verdict", "by"], about: "value", expected: "a metric, not a setting", hint }] : [];
}

function checkTuneLimits({ tune, verdict }: DecodedScenario): InvalidSetting[] {
  if (tune === undefined || (verdict?.require?.length ?? 0) > 0) return [];
  const expected = "limits in verdict.require, since a search without them would trade everything for the objective";
  const hint =
    "add verdict: { require: [overallRmse <= 0.5, pdr >= 95 %, p90 latency <= 2 s] }, with your limits. No limit goes under tune itself, where tune: auto is enough";
  return [{ path: ["tune"], about: "key", found: "no limits", expected, hint }];
}

/** Parses an ISO 8601 time to ms since the Unix epoch, as UTC by default; `undefined` if invalid. */
export function parseEpochMs(text: string): number | undefined {
  if (!ISO_TIME.test(text)) return undefined;
  const hasZone = /(Z|[+-]\d{2}:\d{2})$/.test(text) || !text.includes("T");
  const ms = Date.parse(hasZone ? text : `${text}Z`);
  if (!Number.isFinite(ms) || ms < 0) return undefined;
  // Date.parse rolls an invalid day over into the next month, so check the round trip.
  const day = text.slice(0, 10);
  return new Date(Date.parse(day)).toISOString().startsWith(day) ? ms : undefined;
}

const LAYOUTS: readonly Answer[] = [
  {
    values: [[["nodes", "placement"], { kind: "grid", spacing: "20 m" }]],
    comment: "an example; or line, random, clusters, or a file of positions",
  },
  { values: [[["topology"], "line"]], comment: "links without distances; or ring, grid, complete" },
];

/** Exactly one of topology and placement, unless both are files: then links decide and positions only draw the map. */
function checkTopologyOrPlacement(root: FreeSettings): InvalidSetting[] {
  const { nodes, topology } = root;
  const placement = isSettings(nodes) ? nodes.placement : undefined;
  const hasTopology = Object.hasOwn(root, "topology");
  const areFiles = [topology, placement].every((source) => isSettings(source) && source.kind === "file");
  const hasPlacement = isSettings(nodes) && Object.hasOwn(nodes, "placement") && !areFiles;
  const expected = "either topology or nodes.placement; both only if each is a file";
  if (hasTopology && hasPlacement) {
    return [{ path: ["nodes", "placement"], about: "key", found: "both a topology and a placement", expected }];
  }
  if (!hasTopology && !hasPlacement) {
    if (hasTrackFile(root)) return checkPlacedRadio(root);
    if (isSettings(nodes) && [nodes, nodes.groups].flat().some((owner) => isSettings(owner) && owner.mobility)) {
      const hint = "for example placement: { kind: random, width: 100 m, height: 100 m }";
      const needed = "nodes.placement, for the area and for the nodes and gateways that stand";
      return [{ path: ["nodes"], about: "key", found: "mobility without a placement", expected: needed, hint }];
    }
    const cause = "How are the nodes laid out? Positions decide the links by distance, and a topology names them";
    return [{ path: ["nodes", "placement"], about: "value", found: "nothing", expected, cause, answers: LAYOUTS }];
  }
  return hasPlacement ? checkPlacedRadio(root) : CHANNEL_KEYS.flatMap((section) => checkTopologyChannel(root, section));
}

function checkPlacedRadio({ radio }: FreeSettings): InvalidSetting[] {
  if (kindOf(radio) !== "link") return [];
  const path = isSettings(radio) ? ["radio", "kind"] : ["radio"];
  const expected = `${joinList(Object.keys(radioCatalogue), "or")}, since a placement requires a radio model`;
  return [{ path, about: "value", found: describeValue("link"), expected }];
}

/** A topology's edges replace propagation, and only a radio has a signal that can fade. */
function checkTopologyChannel(root: FreeSettings, section: string): InvalidSetting[] {
  const { [section]: channel, radio } = root;
  if (channel === undefined) return [];
  if ((kindOf(radio) ?? "link") === "link") {
    const expected = "no channel, since the links of a topology carry the frames";
    const hint = "add a radio, or for frame loss write topology.link: { kind: lossy, loss: 5 % }";
    return [{ path: [section], about: "key", found: "a channel", expected, hint }];
  }
  const expected = "nodes.placement with it, since a topology determines the links itself";
  return ["pathLoss", "links"]
    .filter((key) => isSettings(channel) && Object.hasOwn(channel, key))
    .map((key) => ({ path: [section, key], about: "key", found: "a topology", expected, hint: "leave it out" }));
}

function checkProtocolNames({ protocols }: FreeSettings): InvalidSetting[] {
  if (!isSettings(protocols)) return [];
  const expected = "a name of up to 64 letters, digits and hyphens, starting with a letter";
  return Object.keys(protocols)
    .filter((name) => !PROTOCOL_NAME.test(name))
    .map((name) => ({ path: ["protocols", name], about: "key", found: describeValue(name), expected }));
}

function checkAlarm({ audience }: FreeSettings): InvalidSetting[] {
  if (!isSettings(audience)) return [];
  const { perNode } = audience;
  const entries = Array.isArray(perNode) ? perNode : [];
  return [
    ...checkRule(audience.alarm, ["audience", "alarm"]),
    ...entries.flatMap((entry, i) =>
      isSettings(entry) ? checkRule(entry.alarm, ["audience", "perNode", i, "alarm"]) : [],
    ),
  ];
}

/** A name is part of a metric's path, and a key in messages, where the first sensor's is `value`. */
function checkOtherSensors({ otherSensors }: FreeSettings): InvalidSetting[] {
  const entries = Array.isArray(otherSensors) ? otherSensors.map(sectionOf) : [];
  return entries.flatMap(({ name, alarm }, i): InvalidSetting[] => {
    const path = ["otherSensors", i];
    const isTaken = name === "value" || entries.findIndex((entry) => entry.name === name) < i;
    const isValid = typeof name !== "string" || (OTHER_SENSOR_NAME.test(name) && !isTaken);
    const expected = isTaken
      ? "a name that no other sensor has; value is the first one's"
      : "a letter, and then up to 31 letters, digits, _ or -";
    return [
      ...(isValid ? [] : [{ path: [...path, "name"], about: "value", expected } as const]),
      ...checkRule(alarm, [...path, "alarm"]),
    ];
  });
}

function checkRule(alarm: unknown, path: SettingPath): InvalidSetting[] {
  if (!isSettings(alarm)) return [];
  const rules = ALARM_RULES.filter((rule) => Object.hasOwn(alarm, rule));
  if (rules.length === 1) return [];
  const found = rules.length === 0 ? "no rule" : rules.join(" and ");
  return [{ path, about: "value", found, expected: "exactly one of outside, above, below, rate" }];
}

/** The scenario and each group, with the path of its settings. */
function sourcesOf(decoded: DecodedScenario) {
  const groups = decoded.nodes.groups ?? [];
  return [decoded, ...groups].map(({ sensor, traffic }, i) => ({
    hasSensor: sensor !== undefined && sensor.kind !== "none",
    hasTraffic: traffic !== undefined,
    hasSenders: traffic?.from !== undefined,
    path: i === 0 ? [] : ["nodes", "groups", i - 1],
  }));
}

/** A group's name is a step in the paths of its metrics, like a recorded name. */
function checkGroupNames({ nodes: { groups = [] } }: DecodedScenario): InvalidSetting[] {
  const names = groups.map(({ name }) => name);
  return names.flatMap((name, group): InvalidSetting[] => {
    const isTaken = names.indexOf(name) < group;
    if (name === undefined || (RECORDED_NAME.test(name) && !isTaken)) return [];
    const expected = isTaken
      ? "a name that no other group has"
      : "a letter, then at most 63 letters, digits, hyphens and underscores";
    return [{ path: ["nodes", "groups", group, "name"], about: "value", expected }];
  });
}

function checkTraffic(decoded: DecodedScenario): InvalidSetting[] {
  const sources = sourcesOf(decoded);
  const errors = sources.flatMap(({ hasSensor, hasTraffic, hasSenders, path }): InvalidSetting[] => {
    if (!hasSensor || !hasTraffic || hasSenders) return [];
    const hint = "for commands beside readings, give traffic a from and a to, such as from: gateways, to: random";
    return [
      { path: [...path, "traffic"], about: "key", found: "both sensor and traffic", expected: "one of them", hint },
    ];
  });
  if (typeof decoded.audience !== "object" || !surveySources(decoded).hasOnlyTraffic) return errors;
  const { audience } = decoded;
  const expected = "none with traffic, whose messages carry no readings";
  const limits = (["alarm", "tolerance", "perNode"] as const).filter((key) => audience[key] !== undefined);
  return [
    ...errors,
    ...limits.map(
      (key): InvalidSetting => ({ path: ["audience", key], about: "key", found: "a limit for readings", expected }),
    ),
  ];
}

const EXAMPLE_EPISODE = { every: "1 h", lasts: "15 min", magnitude: ["3 °C", "8 °C"] };
const EXAMPLE_SENSOR: Answer = {
  values: [
    [["sensor"], { kind: "episodes", every: "30 s", baseline: "4 °C", noise: "0.3 °C", episode: EXAMPLE_EPISODE }],
  ],
  comment: "an example; for a log of your own, use resonance init FILE",
};
const EXAMPLE_TRAFFIC: Answer = {
  values: [[["traffic"], { kind: "periodic", every: "5 min", size: "20 B" }]],
  comment: "messages without readings",
};

function checkSensor(decoded: DecodedScenario): InvalidSetting[] {
  const { protocols } = decoded;
  const reporting = Object.keys(protocols).find((name) => !findProtocol(protocols[name].kind)!.needsNoSensor);
  if (reporting === undefined || sourcesOf(decoded).some((source) => source.hasSensor || source.hasTraffic)) return [];
  const sendAll = Object.values(protocols).every((row) => findProtocol(row.kind)!.carriesTraffic && !setsFilter(row));
  const answers = sendAll ? [EXAMPLE_SENSOR, EXAMPLE_TRAFFIC] : [EXAMPLE_SENSOR];
  const cause = `What do the nodes send? The protocol ${reporting} needs a source of messages`;
  return [{ path: ["sensor"], about: "value", found: "nothing", expected: "a sensor", cause, answers }];
}

/** An alarm ends only at a reading that lies the hysteresis inside both limits, or at a change that is the hysteresis below its limit. */
function checkHysteresis({ audience, otherSensors = [] }: DecodedScenario): InvalidSetting[] {
  const ofAudience = typeof audience === "object" ? audience : undefined;
  const owners = [
    { alarm: ofAudience?.alarm, path: ["audience"] },
    ...(ofAudience?.perNode ?? []).map(({ alarm }, i) => ({ alarm, path: ["audience", "perNode", i] })),
    ...otherSensors.map(({ alarm }, i) => ({ alarm, path: ["otherSensors", i] })),
  ];
  return owners.flatMap(({ alarm, path }): InvalidSetting[] => {
    if (!alarm?.hysteresis) return [];
    const [limit, meaning] = alarm.outside
      ? [(alarm.outside[1] - alarm.outside[0]) / 2, "half the distance between the limits"]
      : [alarm.rate?.change ?? Infinity, "the change"];
    const expected = `less than ${Number(limit.toPrecision(6))}, ${meaning}, or no alarm could end`;
    return alarm.hysteresis < limit ? [] : [{ path: [...path, "alarm", "hysteresis"], about: "value", expected }];
  });
}

function checkAudience(decoded: DecodedScenario): InvalidSetting[] {
  const { nodes, audience } = decoded;
  const who = typeof audience === "object" ? audience.who : audience;
  if (surveySources(decoded).hasOnlyDestinations) {
    const found = "subscribers beside traffic.to";
    const expected = "no audience, since every message has its own destinations";
    return who === "sink" ? [] : [{ path: ["audience"], about: "key", found, expected, hint: "remove one of the two" }];
  }
  if (who === "sink" && nodes.gateways === 0)
    return [{ path: ["nodes", "gateways"], about: "value", expected: "at least 1 when the audience is the sink" }];
  const nodeCount = nodes.count === undefined ? Infinity : nodes.count + (nodes.gateways ?? 0);
  if (typeof who !== "number" || who <= nodeCount) return [];
  const expected = `at most ${nodeCount}, the number of nodes including gateways`;
  return [{ path: ["audience", "who"], about: "value", expected, hint: "all stands for every node" }];
}

function checkTexts({ nodes, epoch, seed, include }: DecodedScenario): InvalidSetting[] {
  const errors: InvalidSetting[] = [];
  // Reading a scenario replaces this key, so it comes from an override or a page.
  if (include !== undefined) errors.push({ path: ["include"], about: "value", expected: "it in the scenario file" });
  if (seed === "") errors.push({ path: ["seed"], about: "value", expected: "a seed of at least one character" });
  if (!NODE_PREFIX.test(nodes.prefix)) {
    const expected = "at most 32 letters, digits, dots, hyphens and underscores";
    errors.push({ path: ["nodes", "prefix"], about: "value", expected });
  }
  if (parseEpochMs(epoch) === undefined) {
    const expected = "a date and time from 1970 on, such as 2026-01-01T00:00:00Z";
    errors.push({ path: ["epoch"], about: "value", expected });
  }
  return errors;
}
