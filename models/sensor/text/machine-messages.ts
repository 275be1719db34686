/** Synthetic machine log messages: mostly routine status in varying wording, with occasional machine faults. */

import { deriveKey, type Key, uniform, uniformBelow } from "../../../sim/base/chance.ts";
import { describe, type Values } from "../../../sim/base/parameters.ts";
import { TextTable } from "../../../sim/base/texts.ts";
import { drawEpisodes, episodeAt, faultTimes, unseenWarning } from "../episode-process.ts";
import { periodicTimes } from "../periodic-times.ts";
import type { Sensor, SensorSeries, Subjects } from "../sensor.ts";
import { clipWindows } from "../windows.ts";
import { faults, type Matter, routineMatters } from "./machine-phrases.ts";

export const machineParameters = describe({
  every: { type: "quantity", dimension: "time", minimum: 1, doc: "Interval between messages of a machine." },
  fault: {
    type: "group",
    doc: "When faults begin and how long they last. All messages of that time are about the fault.",
    members: faultTimes,
  },
  matter: {
    type: "quantity",
    dimension: "time",
    minimum: 1,
    default: "1 h",
    doc: "For how long a healthy machine writes about one matter, such as its coolant, before it turns to another.",
    source: "own choice",
  },
  reworded: {
    type: "number",
    minimum: 0,
    maximum: 1,
    default: 0.5,
    doc: "Probability that a message is a paraphrase. Otherwise it repeats the wording of the topic's first message.",
    source: "own choice: half of the messages; 0 is a machine with fixed texts, 1 a person who never repeats a phrase",
  },
});

type MachineSettings = Values<typeof machineParameters>;

const matters: readonly Matter[] = [...routineMatters, ...faults];
const texts = new TextTable(matters.flatMap(({ wordings }) => wordings.flat()));
/** Each text's 1-based fault index, or 0 for routine texts. */
const aboutText = matters.flatMap(({ wordings }, matter) =>
  wordings.flat().map(() => Math.max(0, matter - routineMatters.length + 1)),
);
/** Text indices by topic and wording. */
const numbersOf = matters.map(({ wordings }) => wordings.map((one) => one.map((text) => texts.numberOf(text)!)));

export function machineMessages(settings: MachineSettings): Sensor {
  return {
    periodUs: settings.every,
    texts,
    warnings: unseenWarning(settings.every, settings.fault.lasts, "faults"),
    assumptions: () => [
      `Machines write ${texts.texts.length} different texts about ${routineMatters.length} routine matters and ${faults.length} faults; the sentences are made up.`,
    ],
    series: (_nodeName, _nodeIndex, key, phaseUs, durationUs) => messagesOf(settings, key, phaseUs, durationUs),
  };
}

function messagesOf(settings: MachineSettings, key: Key, phaseUs: number, durationUs: number): SensorSeries {
  const { every, fault } = settings;
  const times = periodicTimes({ periodUs: every, phaseUs, durationUs });
  const course = { gapUs: fault.every, lastsUs: fault.lasts, magnitude: [0, 0] } as const;
  const episodes = drawEpisodes(deriveKey(key, "faults"), course, durationUs);
  const words = wordsOf(settings, key);
  const subjects: Subjects = {
    at: (ordinal) => words.faultOf(episodeAt(episodes, times.timeUs(ordinal))),
    nameOf: (subject) => faults[subject - 1]?.name ?? "",
    isAbout: (text, subject) => aboutText[text] === subject,
  };
  return {
    ...times,
    texts,
    subjects,
    windows: clipWindows(episodes.windows, durationUs),
    read(from, to, values, labels) {
      for (let k = from; k < to; k++) {
        const timeUs = times.timeUs(k);
        const episode = episodeAt(episodes, timeUs);
        labels[k - from] = episode < 0 ? 0 : 1;
        values[k - from] = episode < 0 ? words.routine(timeUs, k) : words.fault(episode, k);
      }
    },
  };
}

/** Each draw is keyed by message, fault or time slot, so texts are independent of one another. */
function wordsOf(settings: MachineSettings, key: Key) {
  const purposes = ["fault", "matter", "first-wording", "reworded", "wording", "number"];
  const [faultKey, matterKey, firstKey, rewordedKey, wordingKey, numberKey] = purposes.map((name) =>
    deriveKey(key, name),
  );
  const faultOf = (episode: number) => (episode < 0 ? 0 : 1 + uniformBelow(faultKey, episode, faults.length));
  /** @param occasion unique index of the fault or time slot */
  const text = (matter: number, occasion: number, ordinal: number) => {
    const wordings = numbersOf[matter]!;
    const isReworded = uniform(rewordedKey, ordinal) < settings.reworded;
    const [choiceKey, draw] = isReworded ? [wordingKey, ordinal] : [firstKey, occasion];
    const withNumbers = wordings[uniformBelow(choiceKey, draw, wordings.length)]!;
    return withNumbers[uniformBelow(numberKey, ordinal, withNumbers.length)]!;
  };
  return {
    faultOf,
    fault: (episode: number, ordinal: number) =>
      text(routineMatters.length + faultOf(episode) - 1, 2 * episode + 1, ordinal),
    routine(timeUs: number, ordinal: number): number {
      const stretch = Math.floor(timeUs / settings.matter);
      return text(uniformBelow(matterKey, stretch, routineMatters.length), 2 * stretch, ordinal);
    },
  };
}
