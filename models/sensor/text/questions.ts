/** Sensor that produces people's questions. Each question is one event, detected once it is answered correctly. */
import { deriveKey, type RngKey, uniformBelow } from "../../../sim/base/chance.ts";
import { describe, type Values } from "../../../sim/base/parameters.ts";
import { TextTable } from "../../../sim/base/texts.ts";
import { periodicTimes } from "../periodic-times.ts";
import type { Sensor, SensorContext, SensorSeries, Subjects } from "../sensor.ts";
import { readIntents } from "./question-file.ts";
import { type QuestionIntent, builtInIntents } from "./question-phrases.ts";

export const questionParameters = describe({
  every: { type: "quantity", dimension: "time", minimum: 1, doc: "Interval between questions of a node." },
  file: {
    type: "file",
    optional: true,
    doc: "Questions of your own: a table with the columns text and topic, and maybe answer. Models learn from every other text of each answer, and are asked the rest. Left out: what people say to a building's service desk.",
  },
  right: {
    type: "choice",
    options: ["topic", "answer"],
    default: "topic",
    doc: "When a question counts as answered rightly: once the specialist of its topic answers, or only if that gives the right answer.",
    source: "own choice: who should answer comes first",
  },
});

type QuestionSettings = Values<typeof questionParameters>;

interface QuestionSet {
  readonly matters: readonly QuestionIntent[];
  readonly texts: TextTable;
  /** Each text's intent index. */
  readonly answers: readonly number[];
  /** Indices of the test texts. */
  readonly asked: readonly number[];
}

function buildQuestionSet(matters: readonly QuestionIntent[]): QuestionSet {
  const all = matters.flatMap(({ taught, asked }, answer) => [
    ...taught.map((text) => ({ text, answer, isTaught: true })),
    ...asked.map((text) => ({ text, answer, isTaught: false })),
  ]);
  const lessons = all.flatMap(({ answer, isTaught }, text) =>
    isTaught ? [{ text, topic: matters[answer].topic, answer }] : [],
  );
  return {
    matters,
    texts: new TextTable(
      all.map(({ text }) => text),
      undefined,
      lessons,
    ),
    answers: all.map(({ answer }) => answer),
    asked: all.flatMap(({ isTaught }, text) => (isTaught ? [] : [text])),
  };
}

const builtInQuestions = buildQuestionSet(builtInIntents);

export function createQuestionSensor(settings: QuestionSettings, context: SensorContext): Sensor {
  const { file, every } = settings;
  const about = file === undefined ? builtInQuestions : buildQuestionSet(readIntents(context.text(file), file));
  return {
    periodUs: every,
    texts: about.texts,
    warnings: [],
    assumptions: () => [
      ...describeQuestionSet(about),
      ...(file === undefined ? ["The questions are made up: a language model wrote them."] : []),
    ],
    series: (_nodeName, _nodeIndex, key, phaseUs, durationUs) => createSeries(settings, about, key, phaseUs, durationUs),
  };
}

function describeQuestionSet({ matters, texts, asked }: QuestionSet): readonly string[] {
  const topics = new Set(matters.map(({ topic }) => topic)).size;
  // 95 % margin of a proportion, at its worst case of one half.
  const margin = Math.ceil(196 * Math.sqrt(0.25 / asked.length));
  return [
    `People ask ${asked.length} different questions about ${matters.length} matters of ${topics} topics; models have learnt from ${texts.lessons!.length} others.`,
    `With other questions, the share answered rightly may be up to ${margin} points higher or lower.`,
  ];
}

function createSeries(
  { every, right }: QuestionSettings,
  { matters, texts, answers, asked }: QuestionSet,
  key: RngKey,
  phaseUs: number,
  durationUs: number,
): SensorSeries {
  const times = periodicTimes({ periodUs: every, phaseUs, durationUs });
  const wordingKey = deriveKey(key, "wording");
  const textAt = (ordinal: number) => asked[uniformBelow(wordingKey, ordinal, asked.length)];
  const isAlike = (a: number, b: number) => (right === "topic" ? matters[a].topic === matters[b].topic : a === b);
  // The sample's parity is part of the subject, so consecutive questions with the same intent are separate events.
  const subjects: Subjects = {
    at: (ordinal) => 1 + 2 * answers[textAt(ordinal)] + (ordinal % 2),
    nameOf: (subject) => (subject === 0 ? "" : matters[(subject - 1) >> 1].name),
    isAbout: (text, subject) => subject !== 0 && isAlike(answers[text], (subject - 1) >> 1),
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
