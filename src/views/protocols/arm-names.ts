/** Display names of a study's arms. */

import {
  type NamedProtocol,
  namedProtocols,
  type ProtocolEntry,
  SWEPT_RADIO,
} from "../../../reports/protocol-names.ts";
import { printable } from "../../../reports/terminal-text.ts";
import { type Arm, ownerOf, type Parameters, type Study, type SweptValue } from "../../study/study.ts";
import { kindOf, parseSweptValue } from "../../study/swept-values.ts";
import { SettingNames } from "../study/setting-names.ts";

interface ArmKey {
  readonly protocol: string;
  readonly settings: Parameters;
}

type NamedStudy = Pick<Study, "arms" | "axes" | "radio" | "protocolTitles">;

/** The kind of a study's radio, on which some names depend. */
export function radioOf({ axes, radio }: Omit<NamedStudy, "arms">): string | undefined {
  const kinds = axes.flatMap(({ paths, steps }) => {
    const at = paths.findIndex((path) => path === "radio" || path === "radio.kind");
    return at < 0 ? [] : steps.map((step) => kindOf(radio ?? "", parseSweptValue(step[at])));
  });
  const isVariant = axes.some(({ changes = [] }) => changes.includes("radio") || changes.includes("radio.kind"));
  return isVariant || new Set(kinds).size > 1 ? SWEPT_RADIO : radio;
}

/** What an arm's name depends on. The link is the one that its runs recorded. */
export function namingEntry({ protocol, kind, of, filter, worlds }: Arm): ProtocolEntry {
  const run = worlds.find((measures) => measures !== undefined);
  const link = run?.footing?.link;
  const usesAccessPoints = run && typeof link === "object" && Boolean(link?.["access-point"]);
  return { protocol, kind, of, filter, usesAccessPoints };
}

/** The names and colours of a study's protocols. */
export function protocolsOf(study: NamedStudy): ReadonlyMap<string, NamedProtocol> {
  return namedProtocols(study.arms.map(namingEntry), radioOf(study), study.protocolTitles);
}

/** A study or a run's result, as far as it titles its protocols. */
export type Titled = Pick<Study, "protocolTitles">;

/** A protocol's title, or else its key under `protocols`: for details, which use no derived names. */
export function titleOrKey({ protocolTitles = {} }: Titled, protocol: string): string {
  return Object.hasOwn(protocolTitles, protocol) ? printable(protocolTitles[protocol]) : protocol;
}

/** A study's failed runs, with a title in place of the protocol's key that begins each. */
export function titledFailures(study: Titled & Pick<Study, "failures">): string[] {
  return study.failures.map((failure) => failure.replace(/^[^,]+/u, (protocol) => titleOrKey(study, protocol)));
}

/** Names an arm in a sentence. */
export type ArmNamer = (arm: Arm) => string;

/** Names the arms of a study by protocol and tuned parameters. */
export function armNames(study: NamedStudy): ArmNamer {
  const names = new ArmNames(study);
  return ({ protocol, choices }) => names.name({ protocol, settings: choices });
}

/** Whether a swept value is `true` or `false`, which does not read as a value after "at". */
export const isSwitch = (value: SweptValue): boolean => typeof value === "boolean";

/** Leaves out the settings of other protocols that `together` ties to a protocol's own. */
function ownEntries({ protocol, settings }: ArmKey): [string, SweptValue][] {
  return Object.entries(settings).filter(([path]) => (ownerOf(path) ?? protocol) === protocol);
}

export class ArmNames {
  readonly #protocols: ReturnType<typeof namedProtocols>;
  readonly #settingNames: SettingNames;
  /** Paths that `together` ties to a first one, whose value already names the step. */
  readonly #implied: ReadonlyMap<string, string>;

  constructor(study: NamedStudy) {
    this.#protocols = protocolsOf(study);
    this.#settingNames = new SettingNames(study);
    const named = study.axes.filter(({ steps }) => new Set(steps.map(([first]) => first)).size === steps.length);
    this.#implied = new Map(named.flatMap(({ paths }) => paths.slice(1).map((path) => [path, paths[0]])));
  }

  /** A protocol's display name. */
  protocol(protocol: string): string {
    return this.#protocols.get(protocol)?.name ?? protocol;
  }

  /** For a row of details: "MQTT (deadband), delta 6 Hz". */
  label(key: ArmKey): string {
    return [this.#protocols.get(key.protocol)!.name, this.settings(Object.fromEntries(ownEntries(key)))]
      .filter((part) => part !== "")
      .join(", ");
  }

  /** For a sentence: "MQTT (deadband) at delta 6 Hz". Switches follow as a table's heading and cell: "(encoder codes: true)". */
  name(key: ArmKey): string {
    const own = ownEntries(key);
    const values = this.settings(Object.fromEntries(own.filter(([, value]) => !isSwitch(value))));
    const switches = own
      .filter(([, value]) => isSwitch(value))
      .map(([path, value]) => `${this.#settingNames.name(path)}: ${this.#settingNames.value(path, value)}`)
      .join(", ");
    return [this.#protocols.get(key.protocol)!.name, values && `at ${values}`, switches && `(${switches})`]
      .filter((part) => part !== "")
      .join(" ");
  }

  /** Keeps the settings that tell one combination from the others. */
  distinguishing(parameters: Parameters): Parameters {
    return Object.fromEntries(
      Object.entries(parameters).filter(([path]) => (parameters[this.#implied.get(path) ?? ""] ?? null) === null),
    );
  }

  /** Those settings with their names. */
  factors(factors: Parameters): string {
    return this.settings(this.distinguishing(factors));
  }

  /** Their values alone, for a sentence below the table whose columns name them: "line / 50 nodes". */
  values(parameters: Parameters): string {
    return Object.entries(this.distinguishing(parameters))
      .filter(([path]) => !this.#settingNames.isOmitted(path, parameters))
      .map(([path, value]) => this.#settingNames.phrase(path, value))
      .join(" / ");
  }

  /** "topology ring, number of nodes 50"; "" where there are none. */
  settings(parameters: Parameters): string {
    return this.#settingNames.list(parameters);
  }
}
