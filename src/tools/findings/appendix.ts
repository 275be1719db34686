/** The text of docs/findings-data.md: every protocol's settings and results, and every variation. */
import type { ConclusionSummary, GroupSummary } from "./conclusion-summary.ts";
import { conclusionTable, describeOutcome, settingsTable } from "./conclusion-table.ts";
import { byHand, HAND_SETTINGS } from "./definitions/follow-ups.ts";
import { type CellName, cellsOf, ROW_NAMES, ROWS, type RowName, variationsOf } from "./definitions/map.ts";
import { capitalise, code, limitName, limitValue, listAll, ratio, table, whole, wholeWithInterval } from "./format.ts";
import { describeLeaders } from "./map-table.ts";
import { DIS_INTERVALS, downtimePercent } from "./outage-scenario.ts";
import { groupOf, listMissedLimits, PROTOCOL_NAMES } from "./standings.ts";
import type { StudyName } from "./studies.ts";
import { studyCommand } from "./study-command.ts";
import { type Results, resolveStudy } from "./summary.ts";
import { renderTopicData } from "./topics/index.ts";
import { ROUTE_HOPS, SERVICE_LIFETIME } from "./tuned-summary.ts";

const nameOf = (protocol: string): string => (PROTOCOL_NAMES[protocol] ?? protocol).replace(/^the /, "");

const commands = (...names: readonly StudyName[]): string =>
  `\`\`\`sh\n${names.map((name) => studyCommand(resolveStudy(name))).join("\n")}\n\`\`\``;

const describeWarnings = ({ warnings }: ConclusionSummary): string =>
  warnings.length > 0 ? ` The sweep warns of ${listAll(warnings.map(code))}.` : "";

function listMisses({ protocols }: GroupSummary, protocol: string): string {
  const missed = listMissedLimits(protocols[protocol]);
  return listAll(missed.map((limit) => `${limitName(limit)} ${limitValue(limit)}`));
}

function renderVariations(results: Results, row: RowName, cell: CellName): string {
  const variations = variationsOf(row, cell);
  const rows = variations.flatMap(({ name, label }) => {
    const group = groupOf(results[name]);
    return Object.entries(group.protocols).map(([protocol, entry], rank) => [
      ...(rank === 0 ? [label, describeOutcome(group, (one) => PROTOCOL_NAMES[one])] : ["", ""]),
      nameOf(protocol),
      entry.objective === null ? "n/a" : wholeWithInterval(entry.objective),
      entry.ratio === null ? "n/a" : ratio(entry.ratio),
      listMisses(group, protocol),
    ]);
  });
  return `The attempts to overturn it keep these settings, and have ${results[variations[0].name].seeds} seeds each:

${table(["With", "Outcome", "Protocol", "Lifetime, days", "÷ first", "Mean beyond a limit"], rows)}

${commands(cell, ...variations.map(({ name }) => name))}`;
}

function renderRow(results: Results, row: RowName): string {
  const [reliable, outage] = cellsOf(row).map((cell) => results[cell]);
  const { file, nodes, choosingSeeds, searches } = results[row];
  const lives = searches.map(({ protocol, runs, isBudgetSpent }) => {
    const { [SERVICE_LIFETIME]: service, [ROUTE_HOPS]: hops } = groupOf(reliable).protocols[protocol].metrics;
    const spent = `${whole(runs)}${isBudgetSpent ? ", the whole budget" : ""}`;
    return [nameOf(protocol), service ? wholeWithInterval(service) : "n/a", hops?.mean.toFixed(2) ?? "n/a", spent];
  });
  const link = (path: string) => `[${code(path.split("/").at(-1)!)}](../${path})`;
  return `## ${ROWS[row].label}

### With a reliable gateway

${link(file)} has ${nodes} nodes. The settings were chosen on ${choosingSeeds} seeds, and ${reliable.seeds} fresh ones were followed to the last death. ${capitalise(describeLeaders(groupOf(reliable)))}.${describeWarnings(reliable)}

${conclusionTable(groupOf(reliable), nameOf, false)}

${settingsTable(groupOf(reliable), nameOf)}

${table(["Protocol", "Service lifetime, days", "Hops of a route", "Runs of the search"], lives)}

${renderVariations(results, row, row)}

### With outages

${link(outage.file)} has the settings above, for the protocols that met the limits. ${outage.freshSeeds > 0 ? `The DIS interval was chosen on ${outage.seeds} seeds, and confirmed on ${outage.freshSeeds} fresh ones` : `It has ${outage.seeds} seeds`}. ${capitalise(describeLeaders(groupOf(outage)))}.${describeWarnings(outage)}

${conclusionTable(groupOf(outage), nameOf)}

${renderVariations(results, row, `${row}-outage`)}`;
}

function renderDowntime({ downtime: { points, seeds } }: Results): string {
  const rows = Array.from(
    Map.groupBy(points, ({ outageMin }) => outageMin),
    ([outageMin, all]) => [
      `${outageMin} min (${downtimePercent(outageMin).toPrecision(2)} %)`,
      ...all.map((one) => ratio(one.ratio)),
    ],
  );
  return `## The gateway's downtime

The table gives MQTT-SN's lifetime divided by the full stack's, at the first row's settings and on ${seeds} seeds. No limits apply.

${table(["Outage in two days", ...DIS_INTERVALS.map((text) => `DIS every ${text}`)], rows)}

${commands("downtime")}`;
}

function renderFiltering({ filtering }: Results): string {
  const tables = filtering.groups.map(
    (group) => `A sample every ${group.factors["sensor.every"]}:\n\n${conclusionTable(group, nameOf)}`,
  );
  return `## The sampling rate

${filtering.nodes} sleepy nodes reach the gateway directly. Each protocol was tuned at each rate, and its lifetime is projected from ${filtering.seeds} fresh seeds. \`every-sample\` is MQTT-SN without a filter.

${tables.join("\n\n")}

${commands("filtering")}`;
}

function renderLarge({ large }: Results): string {
  return `## ${whole(large.nodes)} nodes

The first row's settings run on the same grid, with a gateway for every 25 nodes, and ${large.seeds} seeds. ${capitalise(describeLeaders(groupOf(large)))}.${describeWarnings(large)}

${conclusionTable(groupOf(large), nameOf)}

${commands("large")}`;
}

function renderHandSettings(results: Results): string {
  const rows = Object.keys(HAND_SETTINGS) as (keyof typeof HAND_SETTINGS)[];
  const lines = rows.flatMap((row) => {
    const study = results[`${row}-by-hand`];
    const group = groupOf(study);
    return Object.entries(study.gains).map(([protocol, gain], i) => {
      const own = group.protocols[byHand(protocol)];
      const doubtful = own.limits.filter(({ status }) => status !== "met");
      return [
        i === 0 ? ROWS[row].label : "",
        nameOf(protocol),
        ...[group.protocols[protocol], own].map(({ objective }) => wholeWithInterval(objective!)),
        ratio(gain),
        listAll(doubtful.map((limit) => `${limitName(limit)} ${limitValue(limit)} (${limit.status})`)),
      ];
    });
  });
  const files = rows.map(
    (row) => `[${code(HAND_SETTINGS[row].file.split("/").at(-1)!)}](../${HAND_SETTINGS[row].file})`,
  );
  return `## Settings chosen by hand

Version 0.7.0 published settings that were chosen by hand for ${listAll(files)}. Those networks have about 50 nodes, 25 m apart, and ask the questions of two rows.
Here they run on the rows' own networks, beside the tuned settings, on ${results["near-by-hand"].seeds} further seeds. [The benchmark](benchmarks.md#tuning) does the reverse, and tunes on the network of 50 nodes.

${table(["Row", "Protocol", "Tuned, days", "By hand, days", "Tuned ÷ by hand", "Limits not met by hand"], lines)}

${commands(...rows.map((row) => `${row}-by-hand` as const))}`;
}

/** The text of the data page. */
export function renderAppendix(results: Results): string {
  return `<!-- Generated by \`npm run findings\`; edit src/tools/findings/appendix.ts. -->

# Data behind the findings

This page lists the settings, results and variations behind [the findings](findings.md). Lifetimes are times to the first death. Ranges are 95 % confidence intervals, and "÷ first" is the geometric mean of the ratios by seed.
† marks a missed limit, and ~ an interval that spans its limit. In a setting, a leading dot stands for \`protocols.KEY.\`. [Diagnostics](reference/diagnostics.md) explains the warnings.

In the attempts to overturn a cell, bursty loss is 10 % in bursts of 200 ms, and frequent alarms come every 30 min. A failed relay takes its own alarms with it, so 9 % may then be missed.
Version 0.8.0 could name a winner whose mean lay beyond a limit, if its interval spanned the limit. The last column shows such means.

The commands run in a clone. Those for Grenoble read the trace that \`npm run findings -- grenoble\` extracts, as [\`CONTRIBUTING.md\`](../CONTRIBUTING.md#public-recordings) describes.

${ROW_NAMES.map((row) => renderRow(results, row)).join("\n\n")}

${renderDowntime(results)}

${renderFiltering(results)}

${renderLarge(results)}

${renderHandSettings(results)}

${renderTopicData(results)}
`;
}
