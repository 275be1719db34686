/** Display names of swept settings: "threshold 0.1", "listening interval 125 ms". */

import { printable } from "../../../reports/terminal-text.ts";
import type { Parameters, Study, SweptAxis, SweptValue } from "../../study/study.ts";

/** Settings whose paths would read badly. */
const COMMON: ReadonlyMap<string, string> = new Map([
  ["nodes.count", "number of nodes"],
  ["sensor.every", "sampling interval"],
  ["radio.leaves.pollInterval", "polling interval"],
  ["radio.listening.pollInterval", "polling interval"],
]);

/** A swept axis with its display text. */
export interface NamedAxis {
  /** "sampling interval". */
  readonly title: string;
  /** "10 s". */
  readonly steps: readonly string[];
}

/** Names each setting by the shortest suffix of its path that is unique in the sweep. */
export class SettingNames {
  readonly #words: ReadonlyMap<string, string>;

  constructor({ axes, arms }: Pick<Study, "axes" | "arms">) {
    const paths = new Set(axes.flatMap((axis) => axis.paths));
    for (const { choices, circumstances } of arms) {
      for (const path of [...Object.keys(choices), ...Object.keys(circumstances)]) paths.add(path);
    }
    const parts = [...paths].map((path) => [path, pathParts(path)] as const);
    const all = parts.map(([, own]) => own);
    this.#words = new Map(parts.map(([path, own]) => [path, uniqueSuffix(own, all)]));
  }

  /** "listening interval" for "radio.listening.interval". */
  name(path: string): string {
    return COMMON.get(path) ?? this.#words.get(path) ?? printable(path);
  }

  axis({ paths, steps }: SweptAxis): NamedAxis {
    return {
      title: paths.map((path) => this.name(path)).join(" / "),
      steps: steps.map((values) => values.map(settingText).join(" / ")),
    };
  }

  /** Each setting with its value, in the order in which they are given; "" where there are none. */
  list(parameters: Parameters): string {
    return Object.entries(parameters)
      .map(([path, value]) => `${this.name(path)} ${settingText(value)}`)
      .join(", ");
  }
}

/** Formats a value as in a scenario file; `null` means that the setting is omitted. */
export function settingText(value: SweptValue): string {
  return value === null ? "left out" : printable(String(value));
}

/** Splits a path into words, without the protocol's name, which is shown separately. */
function pathParts(path: string): readonly string[] {
  const parts = path.split(".");
  const own = parts[0] === "protocols" && parts.length > 2 ? parts.slice(2) : parts;
  return own.map((part) => printable(part.replace(/(?<=[a-z])(?=[A-Z])/g, " ").toLowerCase()));
}

/** Fewest path parts in a name: "listening interval" rather than "interval". */
const PARTS_MIN = 2;

function uniqueSuffix(own: readonly string[], all: readonly (readonly string[])[]): string {
  for (let length = PARTS_MIN; length < own.length; length++) {
    const ending = own.slice(-length).join(" ");
    const sharing = all.filter((parts) => parts.slice(-length).join(" ") === ending);
    if (sharing.every((parts) => parts.join(" ") === own.join(" "))) return ending;
  }
  return own.join(" ");
}
