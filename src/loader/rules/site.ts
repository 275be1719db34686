/**
 * The site as the rules for left-out settings see it. A choice that trades one result against another is asked for (`questions.ts`).
 * What follows from the file is derived (`derive.ts`, `vectors.ts`). All else is a constant in the setting's description.
 */

import type { LevelLimits } from "../../../models/base/limit-alarm.ts";
import type { Parameters } from "../../../models/base/parameters.ts";
import { sensors as generatedSensors } from "../../../models/sensor/catalogue.ts";
import type { Sensor } from "../../../models/sensor/sensor.ts";
import type { MessageRoute } from "../../../sim/protocol/framework/protocol-profile.ts";
import { SettingsDecoder, settingDefault } from "../../scenario/decode.ts";
import type { DecodedScenario, FreeSettings, MutableSettings } from "../../scenario/description.ts";
import { describeRouteSite, findProtocol, isResonance, profileOf } from "../../scenario/protocol-profile.ts";
import { printQuantity } from "../../scenario/quantity.ts";
import type { AudienceSettings, DerivedSetting } from "../../scenario/resolved.ts";
import { isSettings, sectionOf, valueAt, withValue } from "../../scenario/shape.ts";
import { kindOf } from "../../scenario/short-forms.ts";
import type { InvalidSetting, SettingPath } from "../../scenario/value-error.ts";
import { checkStructure } from "../cross-checks.ts";

/** What the rules need of a sensor of numbers. */
export type SensorFacts = Pick<Sensor, "periodUs" | "durationUs" | "summarise" | "farReadingsQuestion">;

/** An entry of `protocols`, as written. */
export interface Row {
  readonly name: string;
  readonly kind: string;
  readonly entry: FreeSettings;
  /** The settings of its kind; none for a user's module, whose own may mean anything. */
  readonly parameters: Parameters;
}

/** The sensors of single numbers that read no file, and so can be built while a scenario loads. */
const GENERATED_READINGS = ["episodes", "vibration", "published-vibration"] as const;
/** The logs of numbers, whose facts are known only once their files are read. */
const LOGGED_READINGS: readonly unknown[] = ["csv", "quantities"];

export class Site {
  /** The scenario with its short forms expanded. The rules fill it in. */
  readonly root: MutableSettings;
  /** Everything but the protocols and the encoder, decoded. */
  readonly settings: Omit<DecodedScenario, "protocols" | "encoder">;
  readonly audience: AudienceSettings;
  readonly unit: string | undefined;
  /** The scenario's sensor and those of its groups, each with its path. */
  readonly sensors: readonly { readonly path: SettingPath; readonly sensor: FreeSettings }[];
  /** The facts of its sensors of numbers; `undefined` while a log is unread. */
  readonly facts: readonly SensorFacts[] | undefined;
  readonly derived: DerivedSetting[];

  private constructor(
    root: MutableSettings,
    settings: DecodedScenario,
    unit: string | undefined,
    derived: DerivedSetting[],
    logFacts: readonly SensorFacts[] | undefined,
  ) {
    this.root = root;
    this.settings = settings;
    this.audience = settings.audience as AudienceSettings;
    this.unit = unit;
    this.derived = derived;
    this.sensors = [settings, ...(settings.nodes.groups ?? [])].flatMap(({ sensor }, i) =>
      sensor === undefined || sensor.kind === "none"
        ? []
        : { path: i === 0 ? ["sensor"] : ["nodes", "groups", i - 1, "sensor"], sensor },
    );
    const hasLog = this.sensors.some(
      ({ sensor }) => LOGGED_READINGS.includes(sensor.kind) && sensor.file !== undefined,
    );
    this.facts = hasLog ? logFacts : this.sensors.flatMap(({ sensor }) => buildGenerated(sensor) ?? []);
  }

  /**
   * Decodes the site of a scenario, or returns its errors.
   * @param derived the list to which {@link fill} adds
   * @param logFacts the facts of all its sensors, if it has a log that has been read
   */
  static decode(
    root: MutableSettings,
    derived: DerivedSetting[],
    logFacts: readonly SensorFacts[] | undefined,
  ): Site | InvalidSetting[] {
    const { encoder, tune, ...rest } = root;
    const decoder = new SettingsDecoder();
    const settings = decoder.decodeScenario({ ...rest, protocols: { mqtt: {} } });
    // A missing clearness is asked for with the other questions.
    const isAsked = ({ path }: InvalidSetting): boolean => path.at(-1) === "clearness" && !valueAt(root, path);
    const errors = [...checkStructure(root), ...decoder.errors.filter((error) => !isAsked(error))];
    return errors.length > 0 ? errors : new Site(root, settings, decoder.sensorUnit, derived, logFacts);
  }

  get rows(): readonly Row[] {
    return rowsOf(this.root);
  }

  /** How a row's messages travel, by those of its settings that are valid. */
  routeOf({ kind, entry }: Row): MessageRoute | undefined {
    const model = findProtocol(kind);
    return model?.route(
      decodeValid(model.parameters, entry),
      describeRouteSite({ ...this.settings, audience: this.audience }),
    );
  }

  /** Whether a row's messages are flooded, with a hop limit of ours. */
  floods(row: Row): boolean {
    return profileOf(row.kind).transport === "relayed" && this.routeOf(row) === "flood";
  }

  /** The settings of `radio.listening` or `radio.leaves` for a row, as far as they are written or inferred. */
  modeOf({ entry }: Pick<Row, "entry">, role: "listening" | "leaves"): FreeSettings {
    const { kind } = sectionOf(valueAt(this.settings.radio, [role]));
    const [common, own] = [this.root, entry].map((layer) => sectionOf(valueAt(layer, ["radio", role])));
    return (own.kind ?? kind) === kind ? { kind, ...common, ...own } : own;
  }

  /** A value in the sensor's unit, as in a file. */
  reading(value: number): string | number {
    return printQuantity("sensor", value, this.unit);
  }

  /** Sets a value and records why, unless the scenario has one. */
  fill(path: SettingPath, value: unknown, reason: string): void {
    if ((valueAt(this.root, path) ?? undefined) === undefined) this.replace(path, value, reason);
  }

  replace(path: SettingPath, value: unknown, reason: string): void {
    Object.assign(this.root, withValue(this.root, path, value));
    this.derived.push({ path: path.join("."), value, reason });
  }
}

/** Leaves out the settings with errors, which the scenario's decoder reports. */
function decodeValid(parameters: Parameters, entry: FreeSettings): FreeSettings {
  const valid = Object.entries(parameters).flatMap(([key, parameter]) => {
    const written = entry[key] ?? settingDefault(parameter);
    if (written === undefined) return [];
    const decoder = new SettingsDecoder();
    const value = decoder.decode(parameter, written, [key]);
    return decoder.errors.length > 0 ? [] : [[key, value]];
  });
  return Object.fromEntries(valid);
}

function buildGenerated(sensor: FreeSettings): SensorFacts | undefined {
  const kind = GENERATED_READINGS.find((known) => known === sensor.kind);
  // The settings were decoded with this kind's description.
  return kind && generatedSensors[kind].build(sensor as never, { text: () => "" });
}

/** The entries of `protocols`. The decoder reports those that are malformed. */
export function rowsOf({ protocols }: FreeSettings): readonly Row[] {
  return Object.entries(isSettings(protocols) ? protocols : {}).flatMap(([name, written]) => {
    const kind = kindOf(name, written);
    if (typeof kind !== "string" || (!isSettings(written ?? {}) && typeof written !== "string")) return [];
    const entry = sectionOf(written);
    return { name, kind, entry, parameters: profileOf(kind).isUserCode ? {} : findProtocol(kind)!.parameters };
  });
}

/** Whether a part of a row, such as `alignment` or `phase`, is switched on, by the row or by its preset. */
export function hasPart({ kind, entry, parameters }: Row, part: "alignment" | "phase"): boolean {
  if (part === "phase" && profileOf(kind).isPhaseLock) return true;
  const usual = valueAt(parameters[part], ["default"]);
  const value = Object.hasOwn(entry, part) ? (entry[part] ?? usual) : usual;
  return value !== undefined && value !== "off" && value !== false;
}

/** Whether a row is Resonance, which compares the vectors of an encoder with a threshold. */
export const comparesVectors = ({ kind }: Row): boolean => isResonance(kind);

/** Whether an encoder, as written, gives each level of a number its own binary vector. */
export const encodesLevels = ({ kind }: FreeSettings): boolean => kind === "level-hdc" || kind === "level-bundle";

/** The normal range of an alarm on a level; `undefined` for none, or one on a rate. */
export function levelLimitsOf(rule: AudienceSettings["alarm"]): LevelLimits | undefined {
  if (rule === undefined || rule.rate !== undefined) return undefined;
  const [low, high] = rule.outside ?? [rule.below ?? -Infinity, rule.above ?? Infinity];
  return { low, high };
}
