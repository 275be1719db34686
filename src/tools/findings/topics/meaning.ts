/** docs/findings/meaning.md */
import type { TopLevelSpec } from "vega-lite";
import { formatShare, formatTwoDigits } from "../../../../models/base/number-format.ts";
import { lineSpec } from "../charts.ts";
import { TIE_FACTOR, type Value } from "../contest.ts";
import { BGL_EARLIER, THRESHOLDS } from "../definitions/meaning.ts";
import { code, listAll, range, ratio, table, whole } from "../format.ts";
import type { Statements } from "../guards.ts";
import { STUDIES } from "../studies.ts";
import { studyCommand } from "../study-command.ts";
import type { Results } from "../summary.ts";
import { DESIGN } from "../texts/bank-queries.ts";
import { ENCODERS, FILTERS, type FilterComparison } from "../texts/filter-results.ts";
import type { FilterRun } from "../texts/held-out.ts";
import type { Lengths } from "../texts/invented-logs.ts";
import { figure, scenarioLink, type Topic, type TopicContent } from "./topic.ts";

type Bank = Results["bank-queries"];

const OWN_STUDIES = ["bank-queries", "turbine", "supercomputer", "incidents"] as const;
const NAMES = {
  masked: "Masked repeats",
  letters: "Letter-grams",
  distilled: "Distilled table",
  ternary: "Ternary MiniLM",
  minilm: "MiniLM",
};
const RADIOS = ["lora", "ieee802154"] as const;
const TRANSFORMERS = ["ternary", "minilm"] as const;
/** Of the nRF52840, which both boards have. */
const FLASH_BYTES = 2 ** 20;

const saved = ({ delivered, texts }: FilterRun) => formatShare(1 - delivered / texts);
const lengthsLabel = ({ mean, isFixed }: Lengths) => `${isFixed ? "always" : "on average"} ${mean} reports`;
const sizeBytes = ({ works }: Bank, name: string) => works[name].tableBytes ?? works[name].modelBytes ?? 0;
const filtersOf = ({ lora }: FilterComparison) => FILTERS.filter((name) => name in lora);

function percents({ mean, low, high }: Value, decimals = 0): string {
  const [centre, from, to] = [mean, low, high].map((figure) => (100 * figure).toFixed(decimals));
  return `${centre} (${from}–${to})`;
}

/** The range of some shares, in per cent. */
function span(shares: readonly number[], decimals = 0): string {
  const inPercent = shares.map((share) => 100 * share);
  return `${range(inPercent, decimals, " to ")} %`;
}

function renderEncoders(bank: Bank): string {
  const rows = ENCODERS.map((name) => [
    NAMES[name],
    whole(sizeBytes(bank, name) / 1e3),
    whole(Number(bank.works[name].operations.toPrecision(2))),
    percents(bank.pairs[name].suppressed, 1),
  ]);
  return `## The encoders, on pairs of texts

Banking77 has ${whole(bank.texts)} queries that people sent to a bank, on ${bank.topics} topics. We call a second query on the same topic a *repeat*, and one on another topic a *change*. Each encoder has the threshold at which it suppresses about ${formatShare(DESIGN.mayLoseChanges)} of the changes.

${table(["Encoder", "Weights, kB", "Operations per text", "Repeats suppressed, %"], rows)}

MiniLM does not fit the node's 1 MB of flash, even if its weights are rounded to −1, 0 or 1 (*ternary*). External memory draws no current here, so its energies below are lower bounds.`;
}

function messagesSpec({ logs }: Bank): TopLevelSpec {
  const random = logs.filter(({ lengths }) => !lengths.isFixed);
  return lineSpec({
    x: {
      title: "Mean number of reports in an invented incident",
      values: random.map(({ lengths }) => lengths.mean),
      format: "d",
    },
    y: { title: "Messages ÷ those of letter-grams", values: [0.7, 0.8, 0.9, 1], format: ".1f" },
    yScale: "log",
    legend: "",
    baseline: 1,
    points: (["ternary", "distilled", "minilm"] as const).flatMap((name) =>
      random.map(({ lengths, lora }) => {
        const { mean, low, high } = lora[name].sentRatio;
        return { series: NAMES[name], x: lengths.mean, y: mean, low, high };
      }),
    ),
  });
}

function renderPeople({ logs }: Bank): string {
  const rows = ENCODERS.map((name) => [
    NAMES[name],
    span(logs.map(({ lora }) => 1 - lora[name].sent / lora[name].texts)),
    span(
      logs.map(({ lora }) => lora[name].missedShare.mean),
      1,
    ),
    ...RADIOS.map((radio) =>
      range(
        logs.map((log) => log[radio][name].energyRatio.mean),
        2,
        " to ",
      ),
    ),
  ]);
  const means = logs.map(({ lengths }) => lengths.mean);
  return `## People's texts

The queries have no times, so **the incidents, their lengths and their order are invented.** An incident is a run of queries on one topic, and is missed if none of them arrives. The ranges span logs whose incidents have ${range(means, 0, " to ")} reports on average. The energy is the whole node's, divided by that with letter-grams.

${table(["Encoder", "Messages saved", "Incidents missed", "Energy on LoRa", "Energy on 802.15.4"], rows)}

${figure("meaning", "Each model's messages divided by those of letter-grams, against the length of the incidents")}`;
}

function renderMachines({ turbine, supercomputer }: Results): string {
  const rows = Object.entries({ "Wind turbine": turbine, Supercomputer: supercomputer }).map(([label, log]) => [
    label,
    ...FILTERS.map((name) => (name in log.hindsight ? saved(log.hindsight[name]) : "n/a")),
  ]);
  return `## Machines' logs

The table gives the share of the messages that each filter can save on two real logs without missing an alarm. These thresholds were chosen with hindsight; thresholds from other parts of the same log did miss alarms. The turbine's log has too few distinct texts for a distilled table.

${table(["Log", ...FILTERS.map((name) => NAMES[name])], rows)}

**Masking matters more than the encoder.** Without it, letter-grams save only ${saved(supercomputer.hindsight.unmasked)} of the supercomputer's messages.`;
}

function renderBestCase({ incidents: { filters } }: Results): string {
  const { masked, letters, meaning } = filters;
  return `## The best case

In a model-written and model-labelled log that was made to suit a sentence model, four terminals [report ${meaning.alarms} incidents in their own languages](../../scenarios/README.md#one-incident-in-four-languages). With a multilingual MiniLM and a gateway that drops duplicates, the subscriber reads ${whole(meaning.delivered)} reports instead of the ${whole(masked.delivered)} that masked repeats leave, and misses no incident. Letter-grams leave ${whole(letters.delivered)} reports, and miss ${whole(letters.missed)} of the incidents. With the model, however, the terminals use ${formatTwoDigits(meaning.energyJ / masked.energyJ)} times as much energy as with masked repeats, on 802.15.4.`;
}

function renderMethod({ "bank-queries": bank, turbine, supercomputer }: Results): string {
  const pairs = ENCODERS.map((name) => [
    NAMES[name],
    name === "letters" ? "" : percents(bank.pairs[name].gain),
    percents(bank.pairs[name].lost, 1),
  ]);
  const { minilm, masked } = supercomputer.wholeLog;
  return `LoRa runs at DR5, and Resonance masks with \`codes: false\`. The models compare floats. Letter-grams keep their default ternary form, which did better than floats on the pairs. The MiniLMs' sizes count only the layers, at 2 and 8 bits a weight. Energies against masked repeats include the protocols' different headers.

**Pairs.** Each query is paired with one repeat and one change. Each half of the topics takes the threshold that loses ${formatShare(DESIGN.mayLoseChanges)} of the other half's changes. The distilled table is trained on ${whole(bank.earlierTexts)} other queries, without their labels; one in ten of them is held out. The intervals are over the topics, and treat the thresholds as fixed. The pairs are one random draw, and another can shift an encoder's share by a few points.

${table(["Encoder", "Repeats suppressed, points over letter-grams", "Changes lost, %"], pairs)}

**Queries.** An incident has one query every ${DESIGN.periodS / 60} minutes, and its length is fixed or geometric. Each length runs in ${DESIGN.judgedOrders} orders, each of a random half of the topics. Every encoder takes the threshold that misses ${formatShare(DESIGN.mayMissIncidents)} of the incidents in ${DESIGN.fittedOrders} orders of the other half, bisected to 0.001. All orders share one set of queries and one table, so their intervals do not cover another site.

**Machines' logs.** The turbine's ${whole(turbine.lora.masked.texts)} lines are cut into ${turbine.parts} parts, and the supercomputer's ${whole(supercomputer.lora.masked.texts)} into ${supercomputer.parts}. Each part runs with the setting that misses the fewest alarms in all the others, and then sends the least. The thresholds tried are ${listAll(THRESHOLDS.map(String))}, and masking chooses between repeats of the last text and of the last hour.
The supercomputer's distilled table is fitted to the log's first ${BGL_EARLIER.lines} lines, which the parts leave out. On that whole log, with hindsight and without a miss, MiniLM sends ${whole(minilm.sent)} messages, and masked repeats send ${whole(masked.sent)}.
The turbine's log has only severities, so other words begin another alarm, and a suppressed paraphrase counts as a miss. The supercomputer's alarms have labels, but these name kinds of message, and not incidents.`;
}

function renderData(results: Results): string {
  const logs: readonly (readonly [string, FilterComparison])[] = [
    ...results["bank-queries"].logs.map((log) => [`Queries, ${lengthsLabel(log.lengths)}`, log] as const),
    ["Turbine", results.turbine],
    ["Supercomputer", results.supercomputer],
  ];
  const rows = logs.flatMap(([label, log]) =>
    filtersOf(log).map((name) => {
      const { setting, sent, sentRatio, alarms, missedShare } = log.lora[name];
      const energies = RADIOS.map((radio) => {
        const { energyJ, texts, energyRatio } = log[radio][name];
        return `${((1e3 * energyJ) / texts).toFixed(1)}<br>× ${ratio(energyRatio)}`;
      });
      return [
        label,
        NAMES[name],
        setting,
        whole(sent),
        saved(log.lora[name]),
        ratio(sentRatio),
        whole(alarms),
        percents(missedShare, 1),
        ...energies,
      ];
    }),
  );
  const warnings = [...new Set(OWN_STUDIES.flatMap((name) => results[name].warnings))];
  return `${renderMethod(results)}

Counts are totals over the orders or parts, and equal on both radios. Ratios are geometric means over them, against letter-grams for the queries, and otherwise against masked repeats.
Over all settings, the sweeps warn of ${listAll(warnings.map(code))}.

${table(["Log", "Filter", "Chosen settings", "Sent", "Saved", "Ratio", "Incidents", "Missed, %", "mJ per text, LoRa", "mJ per text, 802.15.4"], rows)}

\`npm run findings -- meaning\` writes the files under \`out/findings/inputs/\`. Its stated time omits about 7 min in which the two MiniLMs first encode the texts. After that, these commands repeat its sweeps:

\`\`\`sh
${OWN_STUDIES.map((name) => studyCommand(STUDIES[name])).join("\n")}
\`\`\``;
}

function listStatements({ "bank-queries": bank, turbine, supercomputer, incidents }: Results): Statements {
  const machines = [turbine, supercomputer];
  const all = [...bank.logs, ...machines];
  const { letters, unmasked, minilm } = supercomputer.hindsight;
  const { masked, meaning } = incidents.filters;
  return {
    "the table saves messages, and energy on LoRa": bank.logs.every(
      ({ lora: { distilled } }) => distilled.sentRatio.high < 1 && distilled.energyRatio.high < 1,
    ),
    "it saves under 1 % of the energy on 802.15.4": bank.logs.every(
      ({ ieee802154 }) => ieee802154.distilled.energyRatio.mean > 0.99,
    ),
    "masking drops almost none of people's texts": bank.logs.every(
      ({ lora }) => lora.masked.sent > 0.99 * lora.masked.texts,
    ),
    "MiniLM sends the fewest of people's texts": bank.logs.every(({ lora }) =>
      FILTERS.every((name) => lora.minilm.sent <= lora[name].sent),
    ),
    "neither MiniLM repays its energy": all.every(({ lora, ieee802154 }) =>
      [lora, ieee802154].every((radio) => TRANSFORMERS.every((name) => radio[name].energyJ > radio.masked.energyJ)),
    ),
    "only the table fits":
      sizeBytes(bank, "distilled") < FLASH_BYTES && TRANSFORMERS.every((name) => sizeBytes(bank, name) > FLASH_BYTES),
    "no model gains on machines' logs": machines.every((log) =>
      filtersOf(log).every((name) => TIE_FACTOR * log.hindsight[name].sent > log.hindsight.letters.sent),
    ),
    "hindsight misses no alarm": [
      ...machines.flatMap((log) => filtersOf(log).map((name) => log.hindsight[name])),
      unmasked,
      ...Object.values(supercomputer.wholeLog),
    ].every(({ missed }) => missed === 0),
    "held-out thresholds miss alarms": machines.every(({ lora }) => lora.letters.missed > 0 && lora.minilm.missed > 0),
    "the mask matters more than the encoder": unmasked.sent - letters.sent > Math.abs(minilm.sent - letters.sent),
    "both radios have the same counts": all.every((log) =>
      filtersOf(log).every((name) =>
        (["sent", "delivered", "missed"] as const).every((key) => log.lora[name][key] === log.ieee802154[name][key]),
      ),
    ),
    "meaning wins in four languages": meaning.missed + masked.missed === 0 && 2 * meaning.delivered < masked.delivered,
  };
}

function write(results: Results): TopicContent {
  const { "bank-queries": bank } = results;
  const gain = (key: "sentRatio" | "energyRatio") => span(bank.logs.map(({ lora }) => 1 - lora.distilled[key].mean));
  return {
    advice: `**Meaning pays where people report one incident in different words, messages are costly, and the encoder is small.** On people's texts, a small encoder sends ${gain("sentRatio")} fewer messages than a filter that compares spelling. That saves ${gain("energyRatio")} of the node's energy on LoRa, and under 1 % on IEEE 802.15.4.
The sentence model MiniLM sends fewer messages still, but does not repay its energy. **On two machines' logs, no model does better than comparing the spelling.**`,
    evidence: [
      `In ${scenarioLink(bank)}, one sleeping nRF52840 sends texts to its gateway. All filters *mask* a text: they ignore its words with digits. The simplest filter drops only *masked repeats*, which are rare among people's texts. The others use an [encoder](../guides/texts.md#choose-an-encoder): *letter-grams* compare spelling, and the *distilled table* holds a vector for each word piece, learnt from MiniLM. Brackets and bands are 95 % intervals.`,
      renderEncoders(bank),
      renderPeople(bank),
      renderMachines(results),
      renderBestCase(results),
    ].join("\n\n"),
    limits: [
      "The result for real incident reports is not known; [a guide](../guides/texts.md) tests your own log.",
      "The encoders do not miss exactly the same share of the incidents. One that misses more owes a part of its saving to that.",
      "The distilled table was trained on other queries on the same topics, and MiniLM's training may have included these texts.",
      "The machines' alarms are told apart by their wording or kind, which favours masking.",
      "The encoders run on the node's processor; [accelerators](accelerators.md) and slower LoRa rates shift the balance, as [`break-even`](../reference/commands.md#break-even) shows. MQTT could use the same encoders, which we did not simulate.",
    ],
    credits: `We do not ship these texts.

- **Banking77:** the test part, and every fifth text of the training part for the distilled table, from \`PolyAI-LDN/task-specific-datasets\` (I. Casanueva et al., "Efficient Intent Detection with Dual Sentence Encoders", 2020, CC BY 4.0). The topics are the publisher's.
- **Turbine:** the first 199 rows of turbine 1's status file for 2016, in the Kelmarsh wind farm data by Cubico Sustainable Investments and C. Plumley (doi:10.5281/zenodo.5841833, CC BY 4.0). Our copy was transcribed from an excerpt in \`Sarvarbek-Erniyazov/FaultLine\`. The operator's stops and warnings are the alarms.
- **Supercomputer:** the sample of 2,000 lines of BlueGene/L's log in \`logpai/loghub\` (J. Zhu et al., "Loghub", ISSRE 2023; for research only). A. Oliner and J. Stearley published its alerts ("What Supercomputers Say", DSN 2007).`,
    statements: listStatements(results),
    data: renderData(results),
    figures: { meaning: messagesSpec(bank) },
  };
}

export const MEANING: Topic = {
  name: "meaning",
  title: "When does meaning pay?",
  studies: OWN_STUDIES,
  write,
};
