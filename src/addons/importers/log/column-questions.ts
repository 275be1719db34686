/** Asks which columns of its log a written scenario means, with the detection of `init`. */

import { BoundedCache } from "../../../../models/base/bounded-cache.ts";
import { SettingError } from "../../../../models/base/setting-error.ts";
import { baseName, quoted } from "../../../../models/data/table/name-text.ts";
import type { LogText } from "../../../../models/data/table/sample.ts";
import { printable } from "../../../../reports/terminal-text.ts";
import type { ColumnChoice, ColumnQuestion } from "../../../input/log/column-question.ts";
import { findNodeColumn } from "../../../input/log/find-node-column.ts";
import { NONE } from "../../../input/log/log-hints.ts";
import { UnitlessTimeError } from "../../../input/log/time-column.ts";
import type { Importers, SensorColumnQuestion } from "../../addon.ts";
import { isLineFormat, type SignalColumns } from "../../recordings/models/api.ts";
import { holdsReadings } from "./column-content.ts";
import { assignRoles } from "./column-roles.ts";
import { findSignalTable } from "./detect-signal.ts";
import { askTableGroup, leavesGroupOpen } from "./group-question.ts";
import { findLogTable } from "./log-table.ts";

/** The settings that name a log's columns, as written. */
interface WrittenColumns {
  readonly timestamp: string | undefined;
  readonly value: string | undefined;
  readonly node: string | undefined;
  readonly event: string | undefined;
}

/** By kind of sensor, the setting that names its column of values. Its default is its own name. */
const VALUE_KEYS: { readonly [kind: string]: string } = { csv: "value", text: "text" };

/** Each answer is tried before it is offered. Our choice. */
const MAX_CHOICES = 12;

/** By hash and settings: a sweep opens the same log for every job. */
const asked = new BoundedCache<readonly SensorColumnQuestion[]>(64);

/** A log with a `format` was drafted by `init`, or by somebody who knows it, and is asked nothing. */
export const askColumns: Importers["askColumns"] = (sensor, open) => {
  if (typeof sensor.file !== "string") return [];
  const fileName = baseName(sensor.file);
  if (leavesGroupOpen(sensor)) {
    const { log, sha256 } = open(sensor.file);
    const { channels, state, node } = sensor as unknown as SignalColumns;
    return askOnce([sha256, fileName, channels, state, node], () => {
      const table = findSignalTable(log, fileName, { channels, state });
      return [(table && askTableGroup(table, fileName, { channels, state, node })) ?? []].flat();
    });
  }
  const key = VALUE_KEYS[String(sensor.kind)];
  if (key === undefined || sensor.format !== undefined) return [];
  const { log, sha256 } = open(sensor.file);
  const written = {
    timestamp: sensor.timestamp,
    value: sensor[key],
    node: sensor.node,
    event: sensor.event,
  } as WrittenColumns;
  return askOnce([sha256, key, written], () => findQuestions(log, fileName, key, written));
};

function askOnce(key: readonly unknown[], ask: () => readonly SensorColumnQuestion[]): readonly SensorColumnQuestion[] {
  return asked.get(JSON.stringify(key), () => {
    try {
      return ask();
    } catch (error) {
      if (error instanceof UnitlessTimeError) {
        const choices = Object.entries(error.answers!).map(([name, about]) => ({ name, about }));
        return [{ setting: "timestamp", text: `${printable(error.cause)}. Which is it?`, choices }];
      }
      // The sensor reads the log next, and names what is wrong with it.
      if (error instanceof SettingError) return [];
      throw error;
    }
  });
}

function findQuestions(log: LogText, fileName: string, key: string, written: WrittenColumns): SensorColumnQuestion[] {
  const logTable = findLogTable(log, fileName, { timestamp: written.timestamp });
  const { table, time } = logTable;
  if (isLineFormat(table.separator)) return [];
  const has = (name: string): boolean => table.columns.some((column) => column.name.toLowerCase() === name);
  const value = written.value ?? (has(key) ? key : undefined);
  const hints = { value, node: written.node === NONE ? null : written.node, metric: null, event: null };
  const { questions, values, node, unread, timesUs } = assignRoles(log, logTable, hints, fileName);
  const choicesOf = (flag: ColumnQuestion["flag"]) => questions.find((question) => question.flag === flag)?.choices;
  // A column headed `node` has its role here, but the sensor reads it only if the scenario names it.
  const others = unread.filter(({ name }) => name !== written.event);
  const evident = written.node === undefined ? (node ?? findNodeColumn(others, timesUs)) : undefined;
  const names = evident && new Set(evident.cells).size > 1 ? [evident.name] : [];
  // A column of the other type, or that of the nodes, cannot be meant.
  const suits = ({ name }: ColumnChoice): boolean =>
    !names.includes(name) &&
    table.columns.some((column) => column.name === name && holdsReadings(column) === (key === "value"));
  const sampled = (name: string): ColumnChoice => ({
    name,
    about: quoted(table.columns.find((column) => column.name === name)?.cells[0] ?? name),
  });
  // Of several columns of texts, the messages have the most variety.
  const variety = ({ name }: ColumnChoice): number =>
    key === "value" ? 0 : new Set(table.columns.find((column) => column.name === name)!.cells).size;
  const ofValue = (choicesOf("value") ?? values.map(({ name }) => sampled(name))).filter(suits);
  const timeName = time.columns.map(({ name }) => name).join(" + ");
  const ofNode = names.flatMap((name) => [
    choicesOf("node")?.find((choice) => choice.name === name) ?? sampled(name),
    { name: NONE, about: "all rows are of one node" },
  ]);
  const ask = (setting: string, text: string, choices: readonly ColumnChoice[]): SensorColumnQuestion[] =>
    choices.length === 0
      ? []
      : [
          {
            setting,
            text: `Which column of ${fileName} ${text}?`,
            choices: choices
              .slice(0, MAX_CHOICES)
              .map(({ name, about }) => ({ name, about: name === NONE ? about : `it has ${printable(about)}` })),
          },
        ];
  return [
    ...(written.timestamp === undefined && !has("timestamp")
      ? ask("timestamp", "holds the times", [sampled(timeName)])
      : []),
    ...(value === undefined
      ? ask(
          key,
          `holds the ${key === "value" ? "readings" : "messages"}`,
          ofValue.toSorted((a, b) => variety(b) - variety(a)),
        )
      : []),
    ...ask("node", "names the nodes", ofNode),
  ];
}
