/** Synthetic machine log messages: mostly routine status in varying wording, with occasional machine faults. */

import { deriveKey, type RngKey, uniform, uniformBelow } from "../../../sim/base/chance.ts";
import { describe, type Values } from "../../../sim/base/parameters.ts";
import { TextTable } from "../../../sim/base/texts.ts";
import { drawEpisodes, episodeAt, episodeTimingSettings, missedEpisodeWarnings } from "../episode-process.ts";
import { periodicTimes } from "../periodic-times.ts";
import type { Sensor, SensorSeries, Subjects } from "../sensor.ts";
import { clipWindows } from "../windows.ts";
import { faultTopics, type MessageTopic, routineTopics } from "./machine-phrases.ts";

export const machineMessageParameters = describe({
  every: { type: "quantity", dimension: "time", minimum: 1, doc: "Interval between messages of a machine." },
  fault: {
    type: "group",
    doc: "When faults begin and how long they last. All messages of that time are about the fault.",
    members: episodeTimingSettings,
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

type MachineSettings = Values<typeof machineMessageParameters>;

const topics: readonly MessageTopic[] = [...routineTopics, ...faultTopics];
const texts = new TextTable(topics.flatMap(({ wordings }) => wordings.flat()));
/** Each text's 1-based fault index, or 0 for routine texts. */
const subjectByText = topics.flatMap(({ wordings }, matter) =>
  wordings.flat().map(() => Math.max(0, matter - routineTopics.length + 1)),
);
/** Text indices by topic and wording. */
const textIndices = topics.map(({ wordings }) => wordings.map((one) => one.map((text) => texts.numberOf(text)!)));

export function createMachineMessageSensor(settings: MachineSettings): Sensor {
  return {
    periodUs: settings.every,
    texts,
    warnings: missedEpisodeWarnings(settings.every, settings.fault.lasts, "faults"),
    assumptions: () => [
      `Machines write ${texts.texts.length} different texts about ${routineTopics.length} routine matters and ${faultTopics.length} faults; the sentences are made up.`,
    ],
    series: (_nodeName, _nodeIndex, key, phaseUs, durationUs) => createSeries(settings, key, phaseUs, durationUs),
  };
}

function createSeries(settings: MachineSettings, key: RngKey, phaseUs: number, durationUs: number): SensorSeries {
  const { every, fault } = settings;
  const times = periodicTimes({ periodUs: every, phaseUs, durationUs });
  const episodeProcess = { gapUs: fault.every, lastsUs: fault.lasts, magnitude: [0, 0] } as const;
  const episodes = drawEpisodes(deriveKey(key, "faults"), episodeProcess, durationUs);
  const words = createMessageGenerator(settings, key);
  const subjects: Subjects = {
    at: (ordinal) => words.faultOf(episodeAt(episodes, times.timeUs(ordinal))),
    nameOf: (subject) => faultTopics[subject - 1]?.name ?? "",
    isAbout: (text, subject) => subjectByText[text] === subject,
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
function createMessageGenerator(settings: MachineSettings, key: RngKey) {
  const purposes = ["fault", "matter", "first-wording", "reworded", "wording", "number"];
  const [faultKey, matterKey, firstKey, rewordedKey, wordingKey, numberKey] = purposes.map((name) =>
    deriveKey(key, name),
  );
  const faultOf = (episode: number) => (episode < 0 ? 0 : 1 + uniformBelow(faultKey, episode, faultTopics.length));
  /** @param occasion unique index of the fault or time slot */
  const text = (matter: number, occasion: number, ordinal: number) => {
    const wordings = textIndices[matter]!;
    const isReworded = uniform(rewordedKey, ordinal) < settings.reworded;
    const [choiceKey, draw] = isReworded ? [wordingKey, ordinal] : [firstKey, occasion];
    const withNumbers = wordings[uniformBelow(choiceKey, draw, wordings.length)]!;
    return withNumbers[uniformBelow(numberKey, ordinal, withNumbers.length)]!;
  };
  return {
    faultOf,
    fault: (episode: number, ordinal: number) =>
      text(routineTopics.length + faultOf(episode) - 1, 2 * episode + 1, ordinal),
    routine(timeUs: number, ordinal: number): number {
      const stretch = Math.floor(timeUs / settings.matter);
      return text(uniformBelow(matterKey, stretch, routineTopics.length), 2 * stretch, ordinal);
    },
  };
}
