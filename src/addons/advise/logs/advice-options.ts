/** Parses and validates the options of `resonance advise`. */

import { US_PER_S } from "../../../../models/base/units.ts";
import { isModulePath } from "../../../../sim/protocol/custom/custom-kind.ts";
import {
  BATTERY_EXPECTED,
  normalizeDecimalCommas,
  parseArea,
  parseBattery,
  parseMoney,
  toMatchKey,
} from "../../../features/parse-amounts.ts";
import { formatProblem, type ScenarioProblem } from "../../../scenario/problem.ts";
import { parseQuantity } from "../../../scenario/quantity.ts";
import { ALARM_EXPECTED, type ParsedAlarm, parseAlarm } from "../draft/alarm-option.ts";
import type { Deployment } from "./deployment.ts";
import { RADIO_OPTIONS, type RadioOption } from "./radio-options.ts";

/** Raw values of the command-line options of the same names. */
export interface AdviceInput {
  /** Alarm rule: ">62 °C", "<5 °C or >30 °C", "10 °C in 15 min". */
  readonly alarm?: string | undefined;
  readonly nodes?: number | undefined;
  /** Deployment area: "120 m x 80 m". */
  readonly area?: string | undefined;
  /** A name from `resonance list boards`, or a module path relative to the working directory. */
  readonly board?: string | undefined;
  /** A radio, one of its link technologies, or "any". */
  readonly radio?: string | undefined;
  /** "CR2032", "2 AA", "2000 mAh". */
  readonly battery?: string | undefined;
  /** Gateways on mains power. */
  readonly mains?: number | undefined;
  /** Whether relays have mains power; if omitted, both cases are covered. */
  readonly sockets?: "yes" | "no" | undefined;
  /** Share of the alarms that may be missed: "1 %". */
  readonly mayMiss?: string | undefined;
  /** For a log of messages: the encoder as in a scenario, such as "minilm". Paths are relative to the working directory. */
  readonly encoder?: string | undefined;
  /** Price of a battery: "3 €". */
  readonly batteryCost?: string | undefined;
  /** Price of a visit to change one: "40 €". */
  readonly visitCost?: string | undefined;
  /** Time limit for simulating: "3 min". */
  readonly time?: string | undefined;
}

/** Cost of changing one battery, if given; the currency ("€") may be empty. */
export type Prices = ReturnType<typeof parsePrices>;

export interface ParsedOptions {
  readonly deployment: Deployment;
  readonly alarm: ParsedAlarm | undefined;
  /** Share of the alarms that may be missed. */
  readonly mayMiss: number;
  /** Time limit for the search. */
  readonly timeS: number;
  readonly prices: Prices;
  /** Whether all radios are to be compared. */
  readonly isAnyRadio: boolean;
}

/** An invalid option value. */
export class OptionError extends Error {
  override readonly name = "OptionError";
}

/** Default time limit. */
const TIME_S = 180;
/** Default share of alarms that may be missed. */
const MAY_MISS = 0.01;
/** The first search round takes a few seconds. */
const TIME_MIN_S = 10;

/** Parses an option's value, or throws with the expected form. */
function parseOption<A>(
  flag: string,
  text: string | undefined,
  parse: (text: string) => A | undefined,
  expected: string,
): A | undefined {
  if (text === undefined) return undefined;
  const value = parse(text);
  if (value !== undefined) return value;
  const remedy = ` A module needs a scenario: write one with resonance init, set "${flag.slice(2)}: ${text}" in it, and run resonance sweep.`;
  const isCustom = isModulePath(text) && (flag === "--radio" || flag === "--battery");
  throw new OptionError(`${flag} ${JSON.stringify(text)}: expected ${expected}.${isCustom ? remedy : ""}`);
}

const quantity = (dimension: Parameters<typeof parseQuantity>[0]) => (text: string) => {
  const parsed = parseQuantity(dimension, normalizeDecimalCommas(text));
  return parsed.ok && parsed.value >= 0 ? parsed.value : undefined;
};

/**
 * Parses `--alarm`.
 * @throws {OptionError}
 */
export function parseAlarmOption(text: string | undefined): ParsedAlarm | undefined {
  return parseOption("--alarm", text, parseAlarm, ALARM_EXPECTED);
}

/**
 * Parses all options.
 * @throws {OptionError} naming the invalid option
 */
export function parseAdviceInput(input: AdviceInput): ParsedOptions {
  const alarm = parseAlarmOption(input.alarm);
  const areaM = parseOption("--area", input.area, parseArea, 'two lengths such as "120 m x 80 m"');
  const battery = parseOption("--battery", input.battery, parseBattery, BATTERY_EXPECTED);
  const isAnyRadio = input.radio === ANY;
  const technologies = isAnyRadio ? undefined : parseOption("--radio", input.radio, parseRadio, RADIO_EXPECTED);
  const mayMiss = parseOption("--may-miss", input.mayMiss, quantity("fraction"), "a share such as 1 %");
  const timeUs = parseOption("--time", input.time, quantity("time"), "a time such as 3 min");
  const timeS = timeUs === undefined ? TIME_S : timeUs / US_PER_S;
  if (timeS < TIME_MIN_S) throw new OptionError(`--time has to be ${TIME_MIN_S} s or more.`);
  for (const name of ["nodes", "mains"] as const) {
    const number = input[name] ?? 1;
    if (!Number.isInteger(number)) throw new OptionError(`--${name} has to be a whole number, written in digits.`);
    if (number < 1) throw new OptionError(`--${name} has to be 1 or more.`);
  }
  return {
    deployment: {
      alarm: alarm?.rule,
      nodes: input.nodes,
      areaM,
      board: input.board,
      battery,
      gateways: input.mains,
      sockets: input.sockets && input.sockets === "yes",
      technologies,
      encoder: input.encoder,
    },
    alarm,
    mayMiss: mayMiss ?? MAY_MISS,
    timeS,
    prices: parsePrices(input),
    isAnyRadio,
  };
}

function parsePrices({ batteryCost, visitCost }: AdviceInput) {
  const expected = "an amount such as 3 €";
  const battery = parseOption("--battery-cost", batteryCost, parseMoney, expected);
  const visit = parseOption("--visit-cost", visitCost, parseMoney, expected);
  if (battery === undefined && visit === undefined) return undefined;
  const currencies = new Set([battery, visit].flatMap((money) => money?.currency || []));
  if (currencies.size > 1) throw new OptionError("--battery-cost and --visit-cost have to be in the same currency.");
  return { battery: battery?.amount ?? 0, visit: visit?.amount ?? 0, currency: [...currencies][0] ?? "" };
}

/** The `--radio` value that compares all radios. */
const ANY = "any";

const RADIO_EXPECTED = `one of ${[...new Set(RADIO_OPTIONS.map(({ radio }) => radio)), ANY].join(", ")}`;

/** "wifi" selects all link technologies of that radio, "ESP-NOW" just one; `undefined` for unknown names. */
export function parseRadio(text: string): readonly [RadioOption, ...RadioOption[]] | undefined {
  const input = toMatchKey(text);
  const all = RADIO_OPTIONS.filter(({ radio }) => toMatchKey(radio) === input);
  const [first, ...others] = all.length > 0 ? all : RADIO_OPTIONS.filter(({ name }) => toMatchKey(name) === input);
  return first && [first, ...others];
}

/** Scenario paths and the options that set them. */
const FLAGS: readonly (readonly [path: string, flag: string])[] = [
  ["nodes.placement", "--area"],
  ["nodes.board", "--board"],
  ["nodes.count", "--nodes"],
  ["nodes.gateways", "--mains"],
  ["nodes.mains", "--sockets"],
  ["battery", "--battery"],
  ["encoder", "--encoder"],
  ["audience", "--alarm"],
];
const TOO_FAR = "Use a smaller --area, more gateways with --mains, or more --nodes in between.";

/** Rewords scenario problems in terms of command-line options. */
export function problemSentences(problems: readonly ScenarioProblem[]): readonly string[] {
  const sentences = problems.map((problem) => {
    const { path, cause, hint } = problem;
    const flag = FLAGS.find(([setting]) => path.startsWith(setting))?.[1];
    if (flag === undefined) return formatProblem(problem);
    const remedy = flag === "--area" ? ` ${TOO_FAR}` : hint === undefined ? "" : ` ${hint}`;
    return `${flag}: ${cause}.${remedy}`;
  });
  // Several radios may have the same problem.
  return [...new Set(sentences)];
}
