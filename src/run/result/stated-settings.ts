/** The settings that a result states beside its figures: the site's hardware, and each protocol's filter. */

import type { Encoder } from "../../../models/base/encoder.ts";
import type { Parameters } from "../../../models/base/parameters.ts";
import { C_PER_MAH } from "../../../models/base/units.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import { findRules } from "../../scenario/custom-kinds.ts";
import { findProtocol, isResonance, profileOf } from "../../scenario/protocol-profile.ts";
import type { Scenario, Settings } from "../../scenario/resolved.ts";
import { valueAt } from "../../scenario/shape.ts";
import { declaresFilter } from "../../scenario/tune/tuning.ts";

/** What a site is built from. */
export interface SiteHardware {
  /** The kinds of board and of battery, each once. A battery with a written capacity goes by that. */
  readonly boards: readonly string[];
  readonly batteries: readonly string[];
  readonly hasSolarPanels: boolean;
  readonly gateways: number;
}

/** Lists the hardware of a built network. */
export function describeHardware({ nodes, battery }: Settings, built: readonly NodeSpec[]): SiteHardware {
  const { groups = [] } = nodes;
  const batteries = built.some((node) => node.battery)
    ? [battery, ...groups.flatMap((group) => group.battery ?? [])]
    : [];
  return {
    boards: [...new Set([nodes.board, ...groups.flatMap(({ board }) => board ?? [])])],
    batteries: [
      ...new Set(
        batteries.map((battery) =>
          "capacity" in battery && typeof battery.capacity === "number"
            ? `${Number((battery.capacity / C_PER_MAH).toPrecision(4))} mAh`
            : battery.kind,
        ),
      ),
    ],
    hasSolarPanels: built.some(({ panel }) => panel !== undefined),
    gateways: built.filter(({ isGateway }) => isGateway).length,
  };
}

/** Settings that the site's line states. Each is present only if all protocols that use it have the same. */
export interface SharedSettings {
  /** Wi-Fi's data rate. */
  readonly radioRate?: string;
  /** The kind of the encoder of a text log, or its model's name on the hub. */
  readonly textEncoder?: string;
  /** Present if nodes have positions, and a channel without shadowing, fading or added loss. */
  readonly hasIdealChannel?: true;
}

function soleValue(values: readonly (string | undefined)[]): string | undefined {
  return new Set(values).size === 1 ? values[0] : undefined;
}

/** Reads them from the whole scenario, since a sweep's job may hold only some of its protocols. */
export function findSharedSettings({ radio, encoder, sensor, protocols, channel, topology }: Settings): SharedSettings {
  const entries = Object.values(protocols);
  const radios = entries.map((entry) => (entry.radio ?? radio) as Settings["radio"]);
  const radioRate = soleValue(radios.map((radio) => findRadio(radio.kind)?.statedRate?.(radio)));
  const encoders = entries
    .filter(({ kind }) => isResonance(kind))
    .map((entry) => valueAt(entry, ["encoder"]) ?? encoder);
  const textEncoder = (sensor.kind as string) === "text" && soleValue(encoders.map(encoderName));
  const hasIdealChannel = topology === undefined && channel !== undefined && isIdeal(channel);
  return {
    ...(radioRate && { radioRate }),
    ...(textEncoder && { textEncoder }),
    ...(hasIdealChannel && { hasIdealChannel }),
  };
}

function isIdeal({
  pathLoss,
  fading,
  slowFading,
  selectiveFading,
  links,
  loss,
}: NonNullable<Settings["channel"]>): boolean {
  const varies = (fading?.kind ?? "none") !== "none" || (slowFading ?? selectiveFading ?? links) !== undefined;
  return !varies && pathLoss.shadowing === 0 && loss.kind === "none";
}

function encoderName(encoder: unknown): string | undefined {
  const { kind, model } = (encoder ?? {}) as { readonly kind?: string; readonly model?: string };
  // These kinds do not tell which model made the vectors.
  if (kind === "list" || kind === "table") return undefined;
  return kind === "sentence" ? (model ?? kind) : kind;
}

/** The setting by which a protocol trades messages for error. */
export interface FilterSetting {
  /** Its path within the protocol. */
  readonly path: string;
  /** Its value in the syntax of `--set`. */
  readonly value: string | number;
  /** The name of Resonance's module of rules, if it has one. A rule may use the value differently, or not at all. */
  readonly rules?: string;
  /** The settings of these names, which define the repeats of a text. */
  readonly numbers?: false;
  readonly within?: string;
  /** Present if a filter on vectors sends the text instead. */
  readonly payload?: "text";
  /** Its other settings, as far as they depart from a plain deadband's. */
  readonly smoothing?: number;
  readonly scope?: string;
  readonly semanticDedup?: number;
  readonly crossings?: string;
}

/** By the field of a {@link FilterSetting}: the path of one of those settings, and its value in a plain deadband. */
export const OTHER_FILTER_SETTINGS = {
  smoothing: { path: ["filter", "smoothing"], plain: 0 },
  scope: { path: ["filter", "scope"], plain: "own" },
  semanticDedup: { path: ["semanticDedup"], plain: 0 },
  crossings: { path: ["filter", "crossings"], plain: "default" },
} as const;

/**
 * Finds the filter in a protocol's entry, which has its defaults filled in.
 * @param declared the path of a setting whose ladder marks it as the filter
 */
export function findFilter(entry: object, declared: string | undefined): FilterSetting | undefined {
  const { kind, from } = (valueAt(entry, ["rules"]) ?? {}) as { readonly kind?: string; readonly from?: string };
  const rules = isResonance(valueAt(entry, ["kind"])) && from && { rules: kind! };
  const { numbers, within } = entry as { readonly numbers?: unknown; readonly within?: unknown };
  const repeats = {
    ...(numbers === false && { numbers: false as const }),
    ...(typeof within === "string" && { within }),
  };
  const others = Object.entries(OTHER_FILTER_SETTINGS).flatMap(([field, { path, plain }]) => {
    const value = valueAt(entry, path) ?? plain;
    return value === plain ? [] : [[field, value]];
  });
  for (const path of [declared ?? [], profileOf(valueAt(entry, ["kind"])).filter?.paths ?? []].flat()) {
    const value = valueAt(entry, path.split("."));
    if (value === undefined || value === null) continue;
    return {
      path,
      value: typeof value === "string" || typeof value === "number" ? value : JSON.stringify(value),
      ...rules,
      ...Object.fromEntries(others),
      ...(path === "delta" && repeats),
      ...(valueAt(entry, ["payload"]) === "text" && { payload: "text" }),
    };
  }
  return undefined;
}

/** A filter as it ran. */
export interface RunFilter extends FilterSetting {
  /** For a threshold on vectors: the nominal change of a reading that it stands for, in the sensor's unit, if the encoder knows that. */
  readonly deadband?: number;
  /** With `deadband`: the encoder's quantisation step, in the same unit. The two give the effective deadband. */
  readonly step?: number;
}

/**
 * Describes the filter of a scenario's protocol.
 * @param encoder the one that the protocol uses
 * @param equalDeadband see `BuiltProtocol`
 */
export function describeFilter(
  scenario: Scenario,
  protocol: string,
  encoder: Encoder | undefined,
  equalDeadband?: number,
): RunFilter | undefined {
  const at = ["protocols", protocol];
  const { parameters } = findProtocol(scenario.settings.protocols[protocol].kind)!;
  const rules = findRules(scenario.settings.protocols[protocol]);
  const declaredIn = (members: Parameters = {}) => Object.keys(members).find((key) => declaresFilter(members[key]));
  const ofRules = declaredIn(rules?.parameters);
  const declared = ofRules === undefined ? declaredIn(parameters) : `rules.${ofRules}`;
  const filter = findFilter(valueAt(scenario.readable, at) as object, declared);
  if (filter === undefined) return undefined;
  const isStock = ofRules === undefined && !rules?.replaces.shouldSend;
  const deadband = isStock && filter.path.endsWith("threshold") && encoder?.distanceInSensorUnits(Number(filter.value));
  if (typeof deadband !== "number" || !Number.isFinite(deadband)) return filter;
  // A threshold between two steps of a log acts as the deadband that it was fitted to.
  const scale = equalDeadband === undefined ? 1 : equalDeadband / deadband;
  const step = encoder?.levelWidth;
  return { ...filter, deadband: scale * deadband, ...(step && { step: scale * step }) };
}
