/** Display names of swept settings: "threshold 0.1", "listening interval 125 ms". */

import { printable } from "../../../reports/terminal-text.ts";
import type { Parameters, Study, SweptAxis, SweptValue } from "../../study/study.ts";

/** Settings whose paths would read badly. */
const NAME_OVERRIDES: ReadonlyMap<string, string> = new Map([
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
  readonly #names: ReadonlyMap<string, string>;
  /** Paths with values that differ only in the keys that the short form omits. */
  readonly #ambiguous: ReadonlySet<string>;

  constructor({ axes, arms }: Pick<Study, "axes" | "arms">) {
    const paths = new Set(axes.flatMap((axis) => axis.paths));
    for (const { choices, circumstances } of arms) {
      for (const path of [...Object.keys(choices), ...Object.keys(circumstances)]) paths.add(path);
    }
    const parts = [...paths].map((path) => [path, pathParts(path)] as const);
    const all = parts.map(([, segments]) => segments);
    this.#names = new Map(parts.map(([path, segments]) => [path, uniqueSuffix(segments, all)]));
    this.#ambiguous = new Set(
      axes.flatMap(({ paths, steps }) =>
        paths.filter((_, i) => {
          const values = [...new Set(steps.map((step) => settingText(step[i])))];
          return new Set(values.map(shortenMapping)).size < values.length;
        }),
      ),
    );
  }

  /** "listening interval" for "radio.listening.interval". */
  name(path: string): string {
    return NAME_OVERRIDES.get(path) ?? this.#names.get(path) ?? printable(path);
  }

  /** "lpl 125 ms" for "{kind: lpl, interval: 125 ms}". */
  value(path: string, value: SweptValue): string {
    return this.#ambiguous.has(path) ? settingText(value) : shortenMapping(settingText(value));
  }

  /** The name, or the whole path if several protocols have a swept setting of that name. */
  title(path: string): string {
    const isShared = [...this.#names.keys()].some((other) => other !== path && this.name(other) === this.name(path));
    return isShared ? printable(path) : this.name(path);
  }

  /** The step of an axis at which some parameters lie. */
  step({ paths }: SweptAxis, parameters: Parameters): string {
    return paths.map((path) => this.value(path, parameters[path])).join(" / ");
  }

  axis({ paths, steps }: SweptAxis): NamedAxis {
    return {
      title: paths.map((path) => this.title(path)).join(" / "),
      steps: steps.map((values) => values.map((value, i) => this.value(paths[i], value)).join(" / ")),
    };
  }

  /** Each setting with its value, in the order in which they are given; "" where there are none. */
  list(parameters: Parameters): string {
    return Object.entries(parameters)
      .map(([path, value]) => `${this.name(path)} ${this.value(path, value)}`)
      .join(", ");
  }
}

/** Formats a value as in a scenario file; `null` means that the setting is omitted. */
export function settingText(value: SweptValue): string {
  return value === null ? "left out" : printable(String(value));
}

/** A flat mapping without its punctuation and the key `kind`; a kind's only quantity also loses its key. */
function shortenMapping(text: string): string {
  if (!/^\{\w+: [^{}[\]"',:]+(, \w+: [^{}[\]"',:]+)*\}$/.test(text)) return text;
  const entries = text.slice(1, -1).split(", ");
  const isKindAndQuantity = entries.length === 2 && entries[0].startsWith("kind: ") && /: [\d.]+ \S/.test(entries[1]);
  return entries.map((entry) => entry.replace(isKindAndQuantity ? /^\w+: / : /^kind: |:/, "")).join(" ");
}

/** Splits a path into words, without the protocol's name, which is shown separately, and without a final "kind". */
function pathParts(path: string): readonly string[] {
  const parts = path.split(".");
  const segments = parts[0] === "protocols" && parts.length > 2 ? parts.slice(2) : parts;
  if (segments.length > 1 && segments.at(-1) === "kind") segments.pop();
  return segments.map((part) => printable(part.replace(/(?<=[a-z])(?=[A-Z])/g, " ").toLowerCase()));
}

/** Fewest path parts in a name: "listening interval" rather than "interval". */
const PARTS_MIN = 2;

function uniqueSuffix(segments: readonly string[], all: readonly (readonly string[])[]): string {
  for (let length = PARTS_MIN; length < segments.length; length++) {
    const ending = segments.slice(-length).join(" ");
    const sharing = all.filter((parts) => parts.slice(-length).join(" ") === ending);
    if (sharing.every((parts) => parts.join(" ") === segments.join(" "))) return ending;
  }
  return segments.join(" ");
}
