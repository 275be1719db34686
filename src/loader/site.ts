/**
 * A written scenario as the rules in `rules/` see it: decoded, with its limits parsed and its logs read. A rule derives what follows from the
 * file, and asks for what only the user knows. All else is a constant in the setting's description.
 */

import type { Parameter } from "../../models/base/parameters.ts";
import type { Sensor } from "../../models/sensor/sensor.ts";
import { SetupError } from "../run/base/setup-error.ts";
import { type Goals, readGoals } from "../run/expect/goals.ts";
import { buildOtherSensors } from "../run/site/other-sensors.ts";
import { buildSensor } from "../run/site/sensor.ts";
import { SettingsDecoder, settingDefault } from "../scenario/decode.ts";
import {
  type DecodedScenario,
  type FreeSettings,
  type MutableSettings,
  scenarioDescription,
} from "../scenario/description.ts";
import type { RebaseFiles } from "../scenario/network-overrides.ts";
import { printQuantity } from "../scenario/quantity.ts";
import type { DerivedSetting, FittedVectors, OtherSensorSettings, Settings } from "../scenario/resolved.ts";
import { valueAt, withValue } from "../scenario/shape.ts";
import type { Answer, InvalidSetting, SettingPath } from "../scenario/value-error.ts";
import { checkStructure, parseEpochMs } from "./cross-checks.ts";
import type { WrittenDeadband } from "./deadband-threshold.ts";
import { type OpenedInputs, type ReadFile, readInputFiles } from "./input-files.ts";
import { detectLogFormat, withColumnFormats } from "./input-formats.ts";
import { listRows, type Row } from "./row.ts";

/** Derives or asks for one left-out setting. `rules/index.ts` lists them all. */
export type Rule = (site: Site) => void;

export interface Question {
  readonly path: SettingPath;
  /** One or two sentences. */
  readonly text: string;
  readonly answers: readonly Answer[];
  /** Present if `tune` searches the setting: the value that it has until then. */
  readonly untuned?: unknown;
}

/** An answer that sets one value. */
export const answer = (path: SettingPath, value: unknown, comment: string): Answer => ({
  values: [[path, value]],
  comment,
});

/** A question as a problem of the scenario. */
export function toRefusal({ path, text, answers }: Question): InvalidSetting {
  return { path, about: "value", found: "nothing", expected: "a value", cause: text.replace(/\.$/u, ""), answers };
}

/** A scenario between its file and the decoder. */
export interface Draft {
  /** In file form. A change replaces sections, so that `written` keeps its own. */
  readonly root: MutableSettings;
  /** The settings before any default is filled in. */
  written: FreeSettings;
  derived: DerivedSetting[];
  readonly questions: Question[];
  /** By row, the thresholds in the sensor's unit. */
  deadbands: Map<string, WrittenDeadband>;
  /** The rows whose filter `compare` sets; absent without it. */
  compared?: readonly string[];
  vectors?: FittedVectors;
  /** The filters that have a value only until `tune` chooses one. */
  placeholders: readonly string[];
}

/** How a scenario's input files are found and read. */
export interface FileAccess {
  /** The scenario's own. */
  readonly directory: string;
  readonly rebase: RebaseFiles;
  readonly read: ReadFile;
}

/** The sections that all rows share. */
export type SiteSettings = Omit<DecodedScenario, "protocols" | "encoder" | "audience" | "nodes"> &
  Pick<Settings, "audience" | "nodes">;

/** The scenario's sensor, or that of a group. */
export interface SiteSensor {
  readonly path: SettingPath;
  readonly settings: FreeSettings & Settings["sensor"];
  /** The sensor itself, if it gives numbers that are known before a run. */
  readonly facts: Sensor | undefined;
}

/** One of `otherSensors`, as it is read beside the site's first sensor. */
export interface SiteOtherSensor {
  readonly path: SettingPath;
  readonly settings: OtherSensorSettings;
  readonly facts: Sensor;
}

/** The sensors of numbers that need no file. */
const GENERATED_READINGS: readonly unknown[] = ["episodes", "vibration", "published-vibration"];
const LOGGED_READINGS: readonly unknown[] = ["csv", "quantities"];

const { encoder: _encoder, ...SECTIONS }: { readonly [section: string]: Parameter } = scenarioDescription.settings;

export class Site {
  readonly draft: Draft;
  readonly goals: Goals;
  /** The unit of the readings, if a setting outside the protocols and the encoder names one. */
  readonly unit: string | undefined;
  /** The files that {@link settings} name. Opening the scenario reports an unreadable one, unless no rule can do without it. */
  readonly inputs: OpenedInputs;
  /** Any of these ends the pass after the present rule. */
  readonly errors: InvalidSetting[] = [];
  readonly #rebase: RebaseFiles;
  #settings: SiteSettings;
  #sensors: readonly SiteSensor[] | undefined;
  #rows: readonly Row[] | undefined;

  private constructor(draft: Draft, settings: SiteSettings, unit: string | undefined, access: FileAccess) {
    this.draft = draft;
    this.#settings = settings;
    this.#rebase = access.rebase;
    this.unit = unit;
    this.goals = readGoals(settings);
    this.inputs = readInputFiles(settings, access.directory, access.read);
  }

  /** Decodes the site of a draft whose short forms are expanded, and reads its files; or returns the errors of its settings. */
  static open(draft: Draft, access: FileAccess): Site | InvalidSetting[] {
    const { encoder, tune, ...rest } = draft.root;
    const decoder = new SettingsDecoder();
    const settings = { ...decoder.decodeScenario({ ...rest, protocols: { mqtt: {} } }), protocols: {} };
    // A missing clearness is asked for with the other questions.
    const isAsked = ({ path }: InvalidSetting): boolean => path.at(-1) === "clearness" && !valueAt(rest, path);
    const errors = [...checkStructure(draft.root), ...decoder.errors.filter((error) => !isAsked(error))];
    if (errors.length > 0) return errors;
    access.rebase(settings);
    return new Site(draft, settings as SiteSettings, decoder.sensorUnit, access);
  }

  /** With all that the rules have derived so far. */
  get settings(): SiteSettings {
    return this.#settings;
  }

  /** The written length of the run, or else that of the longest log of numbers, µs. */
  get durationUs(): number | undefined {
    const recordedUs = this.facts.flatMap(({ durationUs }) => durationUs || []);
    return this.settings.duration ?? (recordedUs.length === 0 ? undefined : Math.max(...recordedUs));
  }

  /** The start of the run, in ms since the Unix epoch; 0 for an invalid one, which is refused later. */
  get epochMs(): number {
    return parseEpochMs(this.settings.epoch) ?? 0;
  }

  get isTuned(): boolean {
    return this.draft.root.tune !== undefined;
  }

  /** No rule may read them before `compare` has added its own. */
  get rows(): readonly Row[] {
    this.#rows ??= listRows(this);
    return this.#rows;
  }

  /** @throws SetupError or SettingError if a log cannot be read */
  get sensors(): readonly SiteSensor[] {
    this.#sensors ??= [this.settings, ...(this.settings.nodes.groups ?? [])].flatMap(({ sensor }, i) =>
      sensor === undefined || sensor.kind === "none"
        ? []
        : this.#openSensor(sensor, i === 0 ? ["sensor"] : ["nodes", "groups", i - 1, "sensor"]),
    );
    return this.#sensors;
  }

  /** @throws SetupError or SettingError if they cannot be read */
  get otherSensors(): readonly SiteOtherSensor[] {
    const [first] = this.settings.otherSensors === undefined ? [] : this.sensors;
    // Without a sensor of numbers, the set-up refuses them.
    if (first?.facts?.summarise === undefined) return [];
    const { path, facts: sensor } = first;
    const otherSensors = withColumnFormats(this.settings, this.inputs);
    const built = buildOtherSensors(
      otherSensors!,
      { path, sensor, settings: this.#withFormat(first.settings, path) },
      this.inputs.text,
    );
    return built.map(({ settings, sensor: facts }, index) => ({ path: ["otherSensors", index], settings, facts }));
  }

  /** The sensors of numbers. */
  get facts(): readonly Sensor[] {
    return this.sensors.flatMap(({ facts }) => facts ?? []);
  }

  #openSensor(settings: SiteSensor["settings"], path: SettingPath): SiteSensor {
    const { kind, file } = settings as FreeSettings;
    const hasFacts = GENERATED_READINGS.includes(kind) || (LOGGED_READINGS.includes(kind) && file !== undefined);
    return { path, settings, facts: hasFacts ? this.buildSensor(settings, path) : undefined };
  }

  /** Builds a sensor as the run will, so that the run finds its log parsed. */
  buildSensor(settings: Settings["sensor"], path: SettingPath = ["sensor"]): Sensor {
    const unread = this.inputs.errors.find((error) => path.every((key, i) => key === error.path[i]));
    if (unread !== undefined) throw new SetupError(unread.path, unread.found!, unread.expected, unread.hint);
    return buildSensor(this.#withFormat(settings, path), this.inputs.text, path);
  }

  #withFormat(settings: Settings["sensor"], path: SettingPath): Settings["sensor"] {
    const detected = path.length === 1 ? detectLogFormat(settings, this.inputs, false) : undefined;
    return { ...settings, ...(detected as object) };
  }

  /** Whether a setting is neither written nor derived. */
  isOpen(path: SettingPath): boolean {
    return (valueAt(this.draft.root, path) ?? undefined) === undefined;
  }

  isDerived(path: SettingPath): boolean {
    const dotted = path.join(".");
    return this.draft.derived.some((derived) => derived.path === dotted);
  }

  /** A value in the sensor's unit, as in a file. */
  reading(value: number): string | number {
    return printQuantity("sensor", value, this.unit);
  }

  /**
   * Sets a value and records why, unless the scenario has one.
   * @param value as in a file
   * @param reason a clause, which `validate` prints
   */
  derive(path: SettingPath, value: unknown, reason: string): void {
    if (!this.isOpen(path)) return;
    this.set(path, value);
    this.draft.derived.push({ path: path.join("."), value, reason });
  }

  ask(question: Question): void {
    this.draft.questions.push(question);
  }

  refuse(...errors: readonly InvalidSetting[]): void {
    this.errors.push(...errors);
  }

  /** Sets a value that needs no reason. */
  set(path: SettingPath, value: unknown): void {
    this.rewrite((root) => Object.assign(root, withValue(root, path, value)));
  }

  /** Lets a function replace sections in file form, and decodes those again. */
  rewrite(change: (root: MutableSettings) => void): void {
    const { root } = this.draft;
    const before = { ...root };
    change(root);
    for (const [name, parameter] of Object.entries(SECTIONS)) {
      if (root[name] === before[name]) continue;
      const input = root[name] ?? settingDefault(parameter);
      const section = { [name]: input === undefined ? undefined : new SettingsDecoder().decode(parameter, input) };
      this.#rebase({ ...section, protocols: {} });
      this.#settings = { ...this.#settings, ...section };
      if (name === "sensor" || name === "nodes") this.#sensors = undefined;
    }
  }
}
