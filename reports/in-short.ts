/** A result in short, for terminals: the answer, and the key figures of every protocol. */
import type { RunResult } from "../src/experiment/result.ts";
import { expectationLines } from "./expectations.ts";
import { factsOf, warningsOf } from "./notes.ts";
import {
  carryingColumns,
  decidingColumns,
  delayColumns,
  scenarioColumns,
  type TableColumn,
  tableLines,
} from "./protocols/columns.ts";
import { detailLines } from "./protocols/details.ts";
import { type TableOptions, terminalOf } from "./text.ts";
import { percentOf } from "./verdict/compared.ts";
import { runAnswerOf } from "./verdict/run.ts";

/** The answer and the key figures as text, ending with a newline. */
export function renderInShort(result: RunResult, options?: TableOptions): string {
  const { width, style, prose } = terminalOf(options);
  const { headline, certainty, rows, gauge } = runAnswerOf(result);
  const columns: readonly TableColumn[] = [
    ...decidingColumns(gauge),
    ...carryingColumns(rows),
    ...delayColumns(rows),
    ...scenarioColumns(rows),
  ];
  const warnings = warningsOf(result).flatMap((warning) => prose(`Warning: ${warning}`));
  const happened = (result.happened ?? []).flatMap(prose);
  const expected = expectationLines(result).flatMap(prose);
  const lines = [
    ...prose(result.scenario),
    ...prose(factsOf(result).join(" · ")),
    "",
    ...prose(headline).map(style.bold),
    ...prose(aboutBatteries(result).join(" ")),
    ...prose(`${certainty} To be sure: npx resonance sweep FILE --until certain`),
    "",
    ...tableLines(rows, columns, { width, style }),
    ...detailLines(rows, style),
    ...(happened.length === 0 ? [] : ["", ...happened]),
    ...(expected.length === 0 ? [] : ["", ...expected]),
    ...(warnings.length === 0 ? [] : ["", ...warnings]),
  ];
  return `${lines.join("\n")}\n`;
}

// What a reader must know of battery lives beside their length: whose ends first, and what no protocol changes.

/** From this share of the energy on, sensors and other parts are worth a sentence in the short answer. Own choice. */
const WORTH_SAYING = 0.2;
const ONE_OF = { relays: "a relay", leaves: "a leaf" } as const;

/** Sentences for the short answer; none where all batteries are alike, and parts draw little. */
function aboutBatteries({ protocols }: Pick<RunResult, "protocols">): readonly string[] {
  return [...firstBatteries(protocols), ...largeParts(protocols)];
}

function firstBatteries(protocols: RunResult["protocols"]): readonly string[] {
  const namesByFirst = new Map<string, string[]>();
  for (const [name, { firstBattery }] of Object.entries(protocols)) {
    if (firstBattery === undefined) continue;
    const { node, among } = firstBattery;
    const who = among === undefined ? node : ONE_OF[among];
    namesByFirst.set(who, [...(namesByFirst.get(who) ?? []), name]);
  }
  const all = Object.keys(protocols).length;
  return [...namesByFirst].map(([who, names]) => {
    const where = names.length === all ? "" : ` with ${names.join(", ")}`;
    return `The battery of ${who} is empty first${where}.`;
  });
}

function largeParts(protocols: RunResult["protocols"]): readonly string[] {
  const shares = Object.values(protocols).flatMap(({ metrics: { energyByStateJ, energyJ } }) =>
    energyByStateJ.parts === undefined || energyJ === 0 ? [] : [energyByStateJ.parts / energyJ],
  );
  const [least, most] = [Math.min(...shares), Math.max(...shares)];
  if (!(most >= WORTH_SAYING)) return [];
  const [from, to] = [percentOf(least), percentOf(most)];
  const range = from === to ? to : `${from} to ${to}`;
  return [`Sensors and other parts (nodes.draws) take ${range} of the energy, whatever the protocol.`];
}
