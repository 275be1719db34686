/** Finds the objective and the limits that a scenario cannot measure, from its settings alone. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import { namesAlarm } from "../../scenario/alarms.ts";
import { surveySources } from "../../scenario/describe-traffic.ts";
import type { Settings } from "../../scenario/resolved.ts";
import type { MetricNeed } from "../base/metric-types.ts";
import { neededFor } from "../metrics/registry.ts";
import { findMobility } from "../site/movement.ts";
import { parseExpectations } from "./parse-expectation.ts";
import { parseObjective } from "./parse-verdict.ts";

interface NeedRule {
  /** False only if the settings rule it out; files and users' models may provide anything. */
  readonly mayBeMet: (settings: Settings) => boolean;
  /** Follows "it needs". */
  readonly noun: string;
  readonly remedy: string;
}

/** The built-in sensors by what they sample. */
const SINGLE_READINGS = ["vibration", "published-vibration", "episodes", "csv"];
const WINDOWS = ["bearing", "windows"];

/** Whether any node's sensor is of another kind than these. */
function hasSensorOtherThan(settings: Settings, kinds: readonly string[]): boolean {
  const owners = [settings, ...(settings.nodes.groups ?? [])];
  return owners.some(({ sensor }) => sensor !== undefined && sensor.kind !== "none" && !kinds.includes(sensor.kind));
}

/** Labelled samples are judged without such a limit. */
function hasAudienceLimit(settings: Settings, key: "alarm" | "tolerance"): boolean {
  const isSet = [settings.audience, ...(settings.audience.perNode ?? [])].some(
    (settings) => settings[key] !== undefined,
  );
  return hasSensorOtherThan(settings, isSet ? [] : SINGLE_READINGS);
}

/** The common network settings, and each protocol's overrides. */
function listNetworks(settings: Settings): readonly Partial<Pick<Settings, "radio" | "routing">>[] {
  return [settings, ...Object.values<object>(settings.protocols)];
}

function hopsChannels(radio: Settings["radio"]): boolean {
  const model = findRadio(radio.kind);
  return model?.hasChannels === true && model.fixedChannel?.(radio) === undefined;
}

const RULES: { readonly [need in MetricNeed]: NeedRule } = {
  sensor: {
    mayBeMet: (settings) => surveySources(settings).hasSensors,
    noun: "a sensor, since generated traffic has no values or events",
    remedy: "Write sensor instead of traffic",
  },
  readings: {
    mayBeMet: (settings) => hasSensorOtherThan(settings, [...WINDOWS, "text"]),
    noun: "numeric readings, which traffic, texts and states are not",
    remedy: "Write a sensor such as episodes or csv",
  },
  states: {
    mayBeMet: (settings) => hasSensorOtherThan(settings, [...SINGLE_READINGS, "quantities", "text"]),
    noun: "samples that are labelled with states",
    remedy: "Write a sensor of the kind windows or bearing",
  },
  texts: {
    mayBeMet: (settings) => hasSensorOtherThan(settings, [...SINGLE_READINGS, ...WINDOWS, "quantities"]),
    noun: "messages that are texts",
    remedy: "Write a sensor of the kind text",
  },
  alarm: {
    mayBeMet: (settings) => namesAlarm(settings) || hasAudienceLimit(settings, "alarm"),
    noun: "a sensor with an alarm rule",
    remedy: "Write sensor and audience.alarm",
  },
  tolerance: {
    mayBeMet: (settings) => hasAudienceLimit(settings, "tolerance"),
    noun: "a sensor with a tolerance",
    remedy: "Write sensor and audience.tolerance",
  },
  traffic: {
    mayBeMet: (settings) => surveySources(settings).hasOnlyTraffic,
    noun: "generated traffic without sensors",
    remedy: "Write traffic instead of sensor",
  },
  commands: {
    mayBeMet: (settings) => settings.commandMetrics === "separate" && surveySources(settings).hasCommands,
    noun: "commands beside a sensor",
    remedy: "Write a sensor, and traffic with from: gateways, to: random",
  },
  "no-sensor": {
    mayBeMet: (settings) => !surveySources(settings).hasSensors,
    noun: "a scenario without sensors",
    remedy: "Write traffic instead of sensor",
  },
  battery: {
    mayBeMet: ({ nodes: { mains, count = Infinity } }) => typeof mains !== "object" || new Set(mains).size < count,
    noun: "a battery-powered node",
    remedy: "Remove a node from nodes.mains",
  },
  solar: {
    mayBeMet: (settings) =>
      [settings, ...(settings.nodes.groups ?? [])].some(
        ({ battery }) => battery && "solar" in battery && battery.solar,
      ),
    noun: "a solar panel",
    remedy: "Write battery.solar",
  },
  faults: {
    mayBeMet: ({ faults = [] }) => faults.length > 0,
    noun: "a fault",
    remedy: "List one under faults",
  },
  mobility: {
    mayBeMet: ({ nodes }) => findMobility(nodes) !== undefined,
    noun: "moving nodes",
    remedy: "Write nodes.mobility",
  },
  rpl: {
    mayBeMet: (settings) =>
      listNetworks(settings).some(
        ({ routing }) => routing === "rpl" || (routing === "repaired" && settings.faults !== undefined),
      ) || findMobility(settings.nodes) !== undefined,
    noun: "RPL",
    remedy: "Write routing: rpl",
  },
  tsch: {
    mayBeMet: (settings) => listNetworks(settings).some(({ radio }) => radio !== undefined && hopsChannels(radio)),
    noun: "TSCH",
    remedy: "Write radio: { kind: ieee802154, listening: tsch }",
  },
};

/** Warns of each entry of `verdict` whose metric has no value in any of the scenarios: that of a run, or the cells of a sweep. */
export function unmeasurableWarnings(scenarios: readonly { readonly settings: Settings }[]): Diagnostic[] {
  const { by, require } = scenarios[0]?.settings.verdict ?? {};
  const objective = parseObjective(by);
  const entries = [
    ...(objective ? [{ path: "verdict.by", subject: `the objective "${by}"`, metrics: [objective.metric] }] : []),
    ...parseExpectations(require).map(({ text, metric }) => ({
      path: "verdict.require",
      subject: `the limit "${text}"`,
      metrics: metric.paths,
    })),
  ];
  return entries.flatMap(({ path, subject, metrics }) => {
    // Any of a limit's metrics will do, and the last is the most general.
    const needs = metrics.map(neededFor);
    if (needs.some((need) => !need || scenarios.some(({ settings }) => RULES[need].mayBeMet(settings)))) return [];
    const need = needs.at(-1)!;
    const text = `${subject} cannot be measured: it needs ${RULES[need].noun}. ${RULES[need].remedy}, or name another metric in ${path}.`;
    return diagnose("unmeasurable", text, { path, values: { metric: metrics[0], need } });
  });
}
