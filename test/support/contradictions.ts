/** Holds the outputs of a sweep against its `conclusion`: their names and order, their figures, and their warnings. */
import { answerLatex } from "../../reports/answer/latex.ts";
import { answerMarkdown } from "../../reports/answer/markdown.ts";
import { answerText } from "../../reports/answer/terminal.ts";
import { columnFor, pageAnswer } from "../../src/features/answer/index.ts";
import { chooseAnswerFigure } from "../../src/features/plot/answer-figure.ts";
import { buildOutput } from "../../src/features/plot/output.ts";
import { concludeStudy, hasQuestion } from "../../src/study/conclusion/index.ts";
import { ArmNames } from "../../src/views/protocols/arm-names.ts";
import { renderStudyPage } from "../../src/views/study/page.ts";
import { buildStudyView } from "../../src/views/study/view.ts";
import { cellsOf, measuredRows } from "./summary.ts";

/** The outputs that contradict the conclusion, for a sweep of MQTT against Resonance by lifetime or energy, on a fixed number of seeds. */
export function contradictions(result): string[] {
  const { conclusion, report, study } = result;
  const decision = concludeStudy(study);
  const view = buildStudyView(study, decision);
  const { answer } = buildOutput(study, { facets: [] });
  const texts = {
    terminal: answerText(report),
    "--full": answerText(report, { isFull: true }),
    "--format table": answerText(answer, { isFull: true }),
    "--format markdown": answerMarkdown(answer),
    "--format latex": answerLatex(answer),
    page: pageText(renderStudyPage({ ...view, comparison: pageAnswer(report) }, [])),
  };
  const checks = [
    ...conclusion.groups.flatMap((group, i) => [
      nameChecks(result, group, i),
      figureChecks(result, group, i),
      printedChecks(result, group, i, texts),
    ]),
    chartChecks(conclusion, view, chooseAnswerFigure(decision)),
    // With CSV and figures, the command prints the answer's warnings to stderr.
    warningChecks(result, { ...texts, "--format csv": answer.warnings.join("\n") }),
  ];
  return checks.flatMap((agrees) => Object.keys(agrees).filter((output) => !agrees[output]));
}

const armsOf = (study) => [...study.arms, ...(study.added?.refined ?? [])];
/** The table of the protocols at their chosen settings. Without a question, it follows the grid. */
const chosenTable = ({ tables }) =>
  tables.find(({ id }) => id === "equal-error") ?? tables.find(({ id }) => id === "best");
const chosenRows = (report, i) => measuredRows({ groups: [chosenTable(report).groups[i]] });
const isClose = (a, b, tolerance = 1e-9) => Math.abs(a - b) <= tolerance * Math.abs(b);

/** Whether a printed number is a value, rounded. */
function isRounded(text, value) {
  const digits = text.replaceAll(",", "");
  const step = digits.includes(".") ? 10 ** -digits.split(".")[1].length : 10 ** /0*$/.exec(digits)![0].length;
  return Math.abs(Number(digits) - value) <= 0.501 * step;
}

/** The text of a page, with a line for each row of a table. */
function pageText(markup) {
  return markup
    .replace(/<(script|style)\b.*?<\/\1>/gs, "")
    .replaceAll("<tr", "\n<tr")
    .replace(/<[^>]*>/g, " ")
    .replace(/&#?\w+;/g, " ");
}

function nameChecks({ conclusion, report, study }, { winner, protocols }, i) {
  const [arms, names] = [armsOf(study), new ArmNames(study)];
  const order = protocols.map(({ protocol }) => protocol);
  const rows = chosenRows(report, i).map(({ id }) => id);
  const listed = hasQuestion(study) ? order : [...new Set(arms.map(({ protocol }) => protocol))];
  const [first, second] = order.map((protocol) => report.headline[0].indexOf(names.name({ protocol, settings: {} })));
  return {
    table: String(rows) === String(listed),
    headline: winner === null || (first >= 0 && (second < 0 || first <= second || conclusion.groups.length > 1)),
  };
}

function figureChecks({ conclusion, savings, report, study }, { protocols }, i) {
  const rows = protocols.map(({ protocol }) => chosenRows(report, i).find(({ id }) => id === protocol));
  const columnOf = (id) => cellsOf(chosenTable(report), id, rows);
  /** Whether cells hold the values and their intervals, in one unit. */
  const hold = (cells, values, scale = cells[0].value / values[0].mean) =>
    values.every(({ mean, interval }, row) => {
      const { value, low, high } = cells[row];
      const ends = interval === null || (isClose(low, interval.low * scale) && isClose(high, interval.high * scale));
      return isClose(value, mean * scale) && ends;
    });
  const { perBase } = objectiveColumn(conclusion);
  const values = protocols.map(({ value }) => value);
  const ratios = protocols.map(({ ratio }) => ratio);
  const holdsLimit = ({ metric }, at) =>
    hold(
      columnOf(metric),
      protocols.map(({ limits }) => limits[at].value),
    );

  const armOf = (id) => armsOf(study).find((arm) => arm.id === id);
  const entryOf = (id) => protocols.find(({ protocol }) => protocol === armOf(id).protocol);
  const ratioOf = (a, b) => entryOf(a).ratio.mean / entryOf(b).ratio.mean;
  const isLogCost = ({ mean }, a, b) => isClose(Math.exp(conclusion.isMoreBetter ? -mean : mean), ratioOf(a, b));
  const isChosen = (id) => {
    const { settings, isInterpolated } = entryOf(id);
    return isInterpolated || Object.entries(settings).every(([path, value]) => armOf(id).choices[path] === value);
  };
  const quotedRatios = (sentence) => Array.from(sentence.matchAll(/([\d.,]+) times the/g), ([, number]) => number);
  return {
    "table's objective": hold(columnOf(conclusion.by), values, perBase),
    "table's ratios": hold(columnOf("ratioToBest").slice(1), ratios.slice(1), 1),
    "table's limits": conclusion.limits.every(holdsLimit),
    "headline's figures": conclusion.groups.length > 1 || quotesOnly(report.headline.join(" "), protocols, conclusion),
    savings: savings.every(
      ({ from, to, comparison, sentence }) =>
        [from, to].every(isChosen) &&
        isLogCost(comparison, to, from) &&
        isRounded(quotedRatios(sentence)[0], ratioOf(to, from)),
    ),
  };
}

/** Whether every objective, ratio and lead in a headline is that of a protocol. */
function quotesOnly(headline, protocols, conclusion) {
  // The unit suits the leading protocols that are quoted.
  const means = protocols.map(({ value }) => value.mean);
  const amounts = means.map((_, i) => {
    const { unit, perBase } = columnFor(conclusion.by, means.slice(0, i + 1));
    return [`(?:to [\\d.,]+ )?${unit}`, ({ value }) => value.mean * perBase];
  });
  const figures = {
    ...Object.fromEntries(amounts),
    times: ({ ratio }) => 1 / ratio.mean,
    "% longer": ({ ratio }) => 100 / ratio.mean - 100,
  };
  return Object.entries(figures).every(([ending, read]) =>
    [...headline.matchAll(new RegExp(`(\\d[\\d.,]*) ${ending}\\b`, "g"))].every(([, text]) =>
      protocols.some((one) => isRounded(text, read(one))),
    ),
  );
}

const objectiveValues = ({ groups }) => groups.flatMap(({ protocols }) => protocols.map(({ value }) => value.mean));
const objectiveColumn = (conclusion) => columnFor(conclusion.by, objectiveValues(conclusion));

/** In every format, each protocol has a line that begins with its name and settings, and whose next number is its value. */
function printedChecks({ conclusion, report }, { protocols }, i, texts) {
  const { perBase } = objectiveColumn(conclusion);
  // This drops LaTeX's symbols, and all that separates words and numbers.
  const wordsOf = (line) => (line.replace(/\$.*?\$/g, "").match(/[\w.,]+/g) ?? []).join(" ");
  const isPrinted = (text) => {
    const lines = text.split("\n").map(wordsOf);
    return protocols.every(({ protocol, value }) => {
      const start = `${wordsOf(
        chosenRows(report, i)
          .find(({ id }) => id === protocol)
          .keys.join(" "),
      )} `;
      const number = lines
        .find((line) => line.startsWith(start))
        ?.slice(start.length)
        .split(" ")[0];
      return number !== undefined && isRounded(number, value.mean * perBase);
    });
  };
  // Beside a comparison, the short form has only simulated settings.
  const isFolded = report.tables.some(({ id, isDetail }) => id === "equal-error" && isDetail);
  const printed = Object.entries(texts).filter(([format]) => format !== "terminal" || !isFolded);
  return Object.fromEntries(printed.map(([format, text]) => [`figures of ${format}`, isPrinted(text)]));
}

function chartChecks(conclusion, { charts, metric }, figure) {
  const values = objectiveValues(conclusion);
  const { perBase } = objectiveColumn(conclusion);
  const bars = charts.find(({ chart }) => chart.id === "battery")?.chart.spec.data.values;
  const barScale = metric.perBase / (metric.kind === "life" ? 365 : 1);
  return {
    "answer's figure": values.every((value) => figure.marks.some(({ mean }) => isClose(mean, value * perBase))),
    // Its data are rounded.
    "cost chart": bars === undefined || values.every((value, at) => isClose(bars[at].cost, value * barScale, 1e-3)),
  };
}

/** Every full format has each warning once. Those about the settings behind the figures stand in the summary too. */
function warningChecks({ conclusion, diagnostics, report, study }, texts) {
  const plain = (text) => text.replace(/[^a-z\d]/gi, "");
  const isWarning = ({ level, code }) => level === "warning" && code !== "nothing-measured";
  const warnings = [...study.diagnostics, ...diagnostics].filter(isWarning);
  const isOnceIn = (output, some = warnings) => some.every(({ text }) => plain(output).split(plain(text)).length === 2);
  const quoted = conclusion.groups.flatMap(({ protocols }) => protocols.flatMap((one) => settingsBehind(one, study)));
  const concernsQuoted = ({ values }) => quoted.some(({ id }) => values.arms?.includes(id));
  return {
    ...Object.fromEntries(Object.entries(texts).map(([format, text]) => [`warnings of ${format}`, isOnceIn(text)])),
    "warnings of terminal": isOnceIn(texts.terminal, warnings.filter(concernsQuoted)),
    "warnings beside the conclusion": warnings
      .filter(concernsQuoted)
      .every(({ text }) => report.warnings.some((line) => line.endsWith(text))),
  };
}

/** The simulated arms behind a protocol's figures: its setting, or the neighbours on both sides of it. */
function settingsBehind({ protocol, settings, isInterpolated }, study) {
  const own = armsOf(study).filter((arm) => arm.protocol === protocol);
  const chosen = Object.entries(settings);
  if (!isInterpolated) return own.filter(({ choices }) => chosen.every(([path, value]) => choices[path] === value));
  const [[path, value]] = chosen;
  const offset = ({ choices }) => Number.parseFloat(choices[path]) - Number.parseFloat(String(value));
  const sorted = own.toSorted((a, b) => offset(a) - offset(b));
  return [sorted.findLast((arm) => offset(arm) < 0), sorted.find((arm) => offset(arm) > 0)].filter(
    (arm) => arm !== undefined && sorted.every((one) => offset(one) !== 0),
  );
}
