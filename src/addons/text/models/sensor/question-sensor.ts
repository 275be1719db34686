/** Sensor that produces people's questions. Each question is one event, detected once it is answered correctly. */

import { choice, describe, quantity, type Values } from "../../../../../models/base/parameters.ts";
import { deriveKey, type RngKey, uniformBelow } from "../../../../../models/base/random.ts";
import { SettingError } from "../../../../../models/base/setting-error.ts";
import { TextTable } from "../../../../../models/base/text-table.ts";
import { type ColumnAliases, readNamedTable } from "../../../../../models/data/site/named-columns.ts";
import { skippedNotes, skippedWarnings } from "../../../../../models/data/table/skipped-rows.ts";
import { periodicTimes, type SeriesSpan, seriesSpan } from "../../../../../models/sensor/periodic-times.ts";
import type { Sensor, SensorContext, SensorSeries, Subjects } from "../../../../../models/sensor/sensor.ts";

// Corpus of requests to a building's service desk, by trade and intent, written by a language model. As in real data, some share words with
// another trade: a radiator that trips a fuse, a badge that is locked out.

/** One intent per line, under the responsible trade. Wordings alternate between the training and the test set. */
const PHRASES = `
# plumber
no hot water: There is no hot water in the kitchen | The shower only gives cold water | The water from the tap does not get warm | No warm water on the second floor | The hot tap runs cold | We have had no hot water since this morning | The water stays cold however long it runs | The boiler gives no hot water | I had to take a cold shower | The water in the bathroom is lukewarm at best | Can somebody look at the boiler, the water is cold | Washing up with cold water again | Hot water is gone on our floor | The water heater has stopped working | Still freezing after running it for five minutes
blocked drain: The sink in the kitchen is blocked | The water does not run off in the shower | The drain is clogged | The washbasin is blocked and full of water | The toilet is blocked | The sink drains very slowly | The shower drain is full of hair | Dirty water comes back up from the drain | The toilet overflows when you flush | The water stands in the sink | The drain in the laundry is blocked again | The bathtub does not empty | Something is stuck in the pipe below the sink | The floor drain gurgles and does not take any water | It stinks from the outlet, and everything backs up
leak: A pipe is leaking in the cellar | Water is dripping from the ceiling | There is a puddle below the sink | The tap drips all the time | A water pipe has burst | The dishwasher leaks on the floor | Water runs down the wall of the bathroom | The tap in the kitchen leaks | There is water on the floor of the laundry | The pipe behind the toilet drips | The coffee machine leaks at its water connection | The corridor is flooded | Water comes out below the washing machine | The valve of the radiator drips | Drip, drip, drip all night long
cold radiator: The radiator in my office stays cold | The heating does not work | It is cold in here, the radiator is not warm | There is no heating in room 12 | The heater in the meeting room does not get warm | The heating has failed on the whole floor | The radiator is only warm at the top | My office is freezing, please check the heating | The heating goes off every afternoon | The thermostat of the radiator does nothing | It is only sixteen degrees in the office | The radiators are cold although it is winter | Please turn the heating up, we are cold | The radiator gurgles and stays cold | We are sitting here in our coats

# electrician
light out: The light in the corridor does not work | The lamp above my desk is broken | A light bulb in the bathroom has blown | The ceiling light in room 7 is out | There is no light in the cellar | The lights in the stairwell are out | The lamp in the kitchen flickers | Half of the ceiling lights are dead | The light does not go on when I press the switch | The outside lamp at the entrance is dark | Please replace the bulb in the toilet | The light flickers and then goes out | We need a new lamp in the meeting room | The neon tube above the table blinks | It is pitch dark on the stairs
dead socket: The socket by the window has no power | There is no electricity at my desk | The power outlet in the kitchen is dead | The socket behind the printer does not work | My charger gets no power from the socket | The power strip under the table is dead | None of the sockets in room 3 works | The wall socket has come loose | The plug does not hold in the socket | I need another socket at my desk | The outlets on the left side have no electricity | The socket for the vacuum cleaner has no power | No current comes out of the wall | The socket in the corridor is cracked | Nothing works when I plug it in here
fuse trips: The fuse has blown | The circuit breaker trips again and again | The fuse blows whenever we make coffee | The power is off in the whole kitchen | There is a power cut on our floor | The breaker trips when the heater is on | The electricity has failed in room 5 | The main fuse is gone | The power went off when I switched on the kettle | Please reset the breaker for the second floor | Half the floor has no electricity | The fuse goes each time the dishwasher starts | The power keeps failing in the workshop | The fuse box hums and the power is off | Everything went off at once
burning smell: It smells of burning at the socket | There were sparks when I pulled the plug | Smoke came out of the light switch | The plug is hot and smells burnt | I got an electric shock from the fridge | The socket has melted | A cable is smouldering behind the cupboard | The switch sparks when I press it | The kettle gives me an electric shock | The cable of the lamp is hot | There is a burnt smell from the fuse box | Bare wires stick out of the wall | The lamp smells burnt and crackles | I got a shock when I touched the switch | It tingles when I touch the kitchen tap

# computer support
no internet: The internet is down | There is no network at my desk | My computer has no internet connection | The Wi-Fi does not work in the meeting room | I cannot open any website | The wireless network is very slow | The internet connection keeps dropping | My laptop does not find the Wi-Fi | The network cable at my desk gives no connection | Web pages load very slowly | Nobody on our floor can get online | The video call freezes because the internet is slow | The computer says that it is offline | The Wi-Fi signal is weak by the window | Everything I click on takes forever
forgotten password: I have forgotten my password | My password has expired | The computer does not accept my password | I cannot log in to my account | Please reset my password | My account is locked | I need a new password for my email | The login does not work | The system says that my password is wrong | I am locked out of my computer | My user name is not recognised | How do I change my password | I cannot sign in since the weekend | The new colleague needs an account | Locked out after three attempts
printer stuck: The printer does not print | There is a paper jam in the printer | The printer is out of toner | The printer on the second floor is offline | My document does not come out of the printer | The printer only prints blank pages | The copier is jammed again | The printer shows an error | The scanner of the printer does not work | The printer prints stripes on every page | I cannot find the printer on my computer | The printer needs a new cartridge | The copier takes in no paper | The printer makes a terrible noise | All my pages are grey at the edge
computer dead: My computer does not start | The screen of my computer stays black | My laptop does not switch on | The computer crashes all the time | The monitor has no picture | My computer has frozen | The laptop switches itself off | The computer is very slow | The keyboard does not work | The mouse of my computer has stopped moving | The second monitor is not recognised | My laptop's battery does not charge | The computer shows a blue screen | A program hangs and does not close | Nothing happens when I press the power button

# caretaker
lost key: I have lost my key | I need a second key for room 9 | The key of the meeting room is missing | I left my keys on the train | The cleaner needs a key for the cellar | Somebody has taken the key of the store room | My key has broken off | I need a key for the letter box | The key for the bicycle cellar is gone | Please make me a copy of the office key | I found a bunch of keys in the corridor | The new colleague has no key yet | My key was stolen with my bag | Who has the spare key for the roof | I cannot get in, mine is at home
door does not lock: The front door does not lock | The lock of the office door is broken | The door to the cellar does not close | The door is stuck | The handle of the door has come off | The door squeaks | The key turns in the lock, but the door stays open | The glass door scrapes over the floor | The back door does not open | The hinges of the door are loose | The door to the yard slams shut | The automatic door stays open all the time | My badge does not open the door | The garage door is jammed | Anybody can walk in at night
stuck window: The window does not close | The window in room 4 is jammed | The handle of the window is broken | Rain comes in through the window | The window does not open | The blind at the window is stuck | A window pane is cracked | The window is not tight, and it is draughty | The blind does not come down | The shutter is stuck halfway | The skylight does not close | The cord of the blind is torn | Somebody has smashed a window | The motor of the shutter hums, and nothing moves | The sun blinds me at my screen
broken chair: My chair is broken | The desk wobbles | A leg of the table has come off | The armrest of my chair is loose | I need a new office chair | The drawer of my desk is stuck | The shelf has fallen off the wall | The seat of my chair sinks down | The cupboard door hangs loose | We need four more chairs in the meeting room | The table in the kitchen is scratched and wobbly | Please carry the old desk to the cellar | The wheels of my chair are stuck | The coat rack has fallen over | My back hurts from sitting on this thing`;

/** An intent with its responsible trade and its wordings. */
interface QuestionIntent {
  /** Index of the trade. */
  readonly topic: number;
  readonly name: string;
  readonly taught: readonly string[];
  /** Unseen in training. */
  readonly asked: readonly string[];
}

const trades = PHRASES.split("\n# ").slice(1);

/** Trade names: "plumber" … */
export const topics: readonly string[] = trades.map((trade) => trade.split("\n")[0]);

export const builtInIntents: readonly QuestionIntent[] = trades.flatMap((trade, topic) =>
  trade
    .trim()
    .split("\n")
    .slice(1)
    .map((line) => parseIntent(line, topic)),
);

function parseIntent(line: string, topic: number): QuestionIntent {
  const colon = line.indexOf(": ");
  const wordings = line.slice(colon + 2).split(" | ");
  const every = (rest: number) => wordings.filter((_, i) => i % 2 === rest);
  return { topic, name: line.slice(0, colon), taught: every(0), asked: every(1) };
}

/** Accepted column names. Our choice. */
const COLUMN_ALIASES: ColumnAliases<"text" | "topic" | "answer"> = {
  text: ["text", "question", "message", "sentence", "subject", "frage", "nachricht"],
  topic: ["topic", "team", "category", "queue", "department", "genre", "thema", "kategorie"],
  answer: ["answer", "intent", "solution", "matter", "antwort"],
};

/**
 * Reads a table of user-supplied questions and groups them by answer (or by topic, without an answer column), in order of appearance. Texts
 * alternate between the training and the test set.
 * @param notes receives the rows that are left out
 * @throws SettingError if columns are missing or no test texts remain
 */
function readIntents(content: string, path: string, notes: string[]): readonly QuestionIntent[] {
  const table = readNamedTable(content, path, COLUMN_ALIASES);
  if (table === undefined || !table.columns.has("text") || !table.columns.has("topic"))
    throw new SettingError({
      path: "questions.file",
      found: `no columns for texts and topics in ${path}`,
      expected: "a table whose first line names text and topic, and maybe answer",
    });
  const rows = table.rows
    .map(({ cells, line }) => ({ ...cells, line }))
    .filter(({ text, topic }) => text !== "" && topic !== "");
  const topics = [...new Set(rows.map(({ topic }) => topic))];
  const textsOf = new Map<string, Set<string>>();
  const lineOf = new Map<string, number>();
  for (const { text, topic, answer, line } of rows) {
    if (lineOf.has(text)) continue;
    lineOf.set(text, line);
    const intentKey = JSON.stringify([topic, answer]);
    textsOf.set(intentKey, (textsOf.get(intentKey) ?? new Set()).add(text));
  }
  const unused = table.rows.filter(({ cells, line }) => (cells.text || cells.topic) && lineOf.get(cells.text) !== line);
  notes.push(...table.notes, ...skippedNotes("Rows that are incomplete or repeat a text are left out", unused));
  const intents = [...textsOf].map(([matter, texts]) => {
    const [topic, answer] = JSON.parse(matter) as readonly [string, string];
    const every = (rest: number) => [...texts].filter((_, i) => i % 2 === rest);
    return { topic: topics.indexOf(topic), name: answer || topic, taught: every(0), asked: every(1) };
  });
  if (topics.length > 1 && intents.some(({ asked: testTexts }) => testTexts.length > 0)) return intents;
  throw new SettingError({
    path: "questions.file",
    found: `${intents.length} intents in ${topics.length} topics in ${path}, with one text each`,
    expected: "several texts about each of two topics or more",
  });
}

export const questionParameters = describe({
  every: quantity("time", {
    isTimeScale: true,
    setsEventRate: true,
    minimum: 1,
    doc: "Interval between questions of a node.",
  }),
  file: {
    type: "file",
    optional: true,
    doc: "Custom questions: a table with the columns text and topic, and optionally answer. The texts of each answer alternate between training and test set. Default: built-in requests to a building service desk.",
  },
  right: choice(["topic", "answer"], {
    default: "topic",
    doc: "Correctness criterion: topic requires the right specialist to answer; answer also requires the right answer.",
    source: "own choice: routing to the right specialist comes first",
  }),
});

type QuestionSettings = Values<typeof questionParameters>;

interface QuestionSet {
  readonly intents: readonly QuestionIntent[];
  readonly texts: TextTable;
  /** Each text's intent index. */
  readonly answers: readonly number[];
  /** Indices of the test texts. */
  readonly asked: readonly number[];
}

function buildQuestionSet(intents: readonly QuestionIntent[]): QuestionSet {
  const all = intents.flatMap(({ taught: trainTexts, asked: testTexts }, answer) => [
    ...trainTexts.map((text) => ({ text, answer, isTaught: true })),
    ...testTexts.map((text) => ({ text, answer, isTaught: false })),
  ]);
  const examples = all.flatMap(({ answer, isTaught }, text) =>
    isTaught ? [{ text, topic: intents[answer].topic, answer }] : [],
  );
  return {
    intents,
    texts: new TextTable(
      all.map(({ text }) => text),
      undefined,
      examples,
    ),
    answers: all.map(({ answer }) => answer),
    asked: all.flatMap(({ isTaught }, text) => (isTaught ? [] : [text])),
  };
}

const builtInQuestions = buildQuestionSet(builtInIntents);

export function createQuestionSensor(settings: QuestionSettings, context: SensorContext): Sensor {
  const { file, every } = settings;
  const notes: string[] = [];
  const questionSet =
    file === undefined ? builtInQuestions : buildQuestionSet(readIntents(context.text(file), file, notes));
  return {
    periodUs: every,
    texts: questionSet.texts,
    diagnostics: skippedWarnings(file ?? "", notes),
    assumptions: () => [
      ...describeQuestionSet(questionSet),
      ...(file === undefined ? ["The questions are made up: a language model wrote them."] : []),
    ],
    series: (_nodeName, _nodeIndex, key, phaseUs, durationUs, site) =>
      createSeries(settings, questionSet, key, seriesSpan(phaseUs, durationUs, site)),
  };
}

function describeQuestionSet({ intents, texts, asked: testIndices }: QuestionSet): readonly string[] {
  const topics = new Set(intents.map(({ topic }) => topic)).size;
  // 95 % margin of a proportion, at its worst case of one half.
  const margin = Math.ceil(196 * Math.sqrt(0.25 / testIndices.length));
  return [
    `People ask ${testIndices.length} different questions about ${intents.length} intents in ${topics} topics; models have learnt from ${texts.lessons!.length} others.`,
    `With other questions, the share answered rightly may be up to ${margin} points higher or lower.`,
  ];
}

function createSeries(
  { every, right }: QuestionSettings,
  { intents, texts, answers, asked: testIndices }: QuestionSet,
  key: RngKey,
  span: SeriesSpan,
): SensorSeries {
  const times = periodicTimes({ periodUs: every, ...span });
  const wordingKey = deriveKey(key, "wording");
  const textAt = (ordinal: number) => testIndices[uniformBelow(wordingKey, ordinal, testIndices.length)];
  const isMatch = (a: number, b: number) => (right === "topic" ? intents[a].topic === intents[b].topic : a === b);
  // The sample's parity is part of the subject, so consecutive questions with the same intent are separate events.
  const subjects: Subjects = {
    at: (ordinal) => 1 + 2 * answers[textAt(ordinal)] + (ordinal % 2),
    nameOf: (subject) => (subject === 0 ? "" : intents[(subject - 1) >> 1].name),
    isAbout: (text, subject) => subject !== 0 && isMatch(answers[text], (subject - 1) >> 1),
  };
  return {
    ...times,
    texts,
    subjects,
    windows: undefined,
    read(from, to, values, labels) {
      for (let k = from; k < to; k++) values[k - from] = textAt(k);
      labels.fill(1, 0, to - from);
    },
  };
}
