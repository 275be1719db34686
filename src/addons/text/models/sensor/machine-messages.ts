/** Synthetic machine log messages: mostly routine status in varying wording, with occasional machine faults. */

import { describe, quantity, real, type Values } from "../../../../../models/base/parameters.ts";
import { deriveKey, type RngKey, uniform, uniformBelow } from "../../../../../models/base/random.ts";
import { TextTable } from "../../../../../models/base/text-table.ts";
import { clipWindows } from "../../../../../models/sensor/alarm-windows.ts";
import {
  drawEpisodes,
  episodeAt,
  episodeTimingSettings,
  missedEpisodeWarnings,
} from "../../../../../models/sensor/episode-process.ts";
import { periodicTimes, type SeriesSpan, seriesSpan } from "../../../../../models/sensor/periodic-times.ts";
import type { Sensor, SensorSeries, Subjects } from "../../../../../models/sensor/sensor.ts";

// Corpus of machine log messages, with several wordings per topic. A language model wrote them in the style of maintenance logs.

/** Replaced by each of {@link NUMBERS}. */
const NUMBER_PLACEHOLDER = "#";
/** Degrees, seconds or parts. */
const NUMBERS = Array.from({ length: 20 }, (_, i) => String(40 + i));

/** Routine messages, one topic per line. */
const ROUTINE = `
Production running normally | All well, machine is running | Running without faults | Machine in operation, nothing to report
Self-test passed | Self-test finished, no faults found | All checks passed | Daily self-test without findings
Bearing temperature normal | Bearing at # degrees, within limits | Main bearing is not too warm | Bearing temperature # degrees
Coolant level normal | Enough coolant in the tank | Coolant tank filled | Coolant at # percent
Cycle finished after # seconds | # parts finished this hour | Cycle time # seconds | Part finished, next one loaded
Waiting for material | Machine ready, waiting for parts | No material yet, standing by | Idle until the next order
Air pressure normal | Compressed air within limits | Air supply is steady | Air pressure as it should be
Operator logged in | New operator at the machine | Shift change, operator signed in | Operator has taken over
Tool changed as planned | Planned tool change finished | New tool in place, as scheduled | Tool replaced on schedule
Chips cleared | Work area cleaned | Chip conveyor emptied | Cleaning finished`;

/** Fault messages, one fault per line: its name, then its wordings. */
const FAULTS = `
bearing hot: Bearing temperature above limit | Main bearing is overheating | Spindle bearing far too warm | Bearing at 94 degrees, limit exceeded
coolant low: Coolant level low | Not enough coolant in the tank | Coolant tank almost empty | Coolant is running out
oil leak: Oil leak at the hydraulic unit | Hydraulic unit is losing oil | Oil puddle below the hydraulic pump | Hydraulic oil level keeps falling
air pressure low: Air pressure too low | Compressed air below limit | Air supply is failing | Drop in air pressure
motor overload: Motor overload | Main motor draws too much current | Motor current above limit | Drive motor is overloaded
vibration: Strong vibration at the spindle | Spindle vibrates above limit | Unusual shaking of the spindle | Vibration alarm
belt slips: Drive belt slips | Drive belt has lost its tension | Belt is slipping on the pulley | Tension of the drive belt too low
tool broken: Tool broken | The cutter has snapped | Broken tool in the spindle | Tool breakage detected
part jammed: Part jammed in the feeder | Feeder is blocked by a part | Workpiece stuck at the inlet | Jam in the feeder
door open: Safety door open during operation | Safety door was opened while running | Door open, machine stopped | Guard door not closed
emergency stop: Emergency stop pressed | Somebody hit the emergency stop | Machine halted by emergency button | Emergency stop is active
sensor silent: No signal from the position sensor | Position sensor does not answer | Position reading lost | Position sensor has failed
filter clogged: Filter clogged | Filter is blocked, replace it | No flow through the filter | Filter must be changed at once
fan failed: Cabinet fan has failed | Fan in the cabinet stands still | Cabinet fan does not turn | No cooling in the control cabinet
valve stuck: Valve 4 stuck | Valve 4 does not open | Valve 4 is jammed shut | Valve 4 fails to move
smoke: Smoke in the control cabinet | Smoke detector has gone off | Something is burning in the cabinet | Burning smell from the control cabinet
out of tolerance: Parts out of tolerance | Measured parts are too large | Dimensions exceed the tolerance | Quality check failed, wrong dimensions
voltage dip: Supply voltage too low | Dip in the mains voltage | Mains voltage below limit | Undervoltage at the supply
controller lost: No connection to the controller | Controller cannot be reached | Link to the controller is down | Controller does not respond
water: Water below the machine | Machine is standing in water | Water leak at the cooling line | Cooling line is dripping`;

/** A topic with the texts of each wording; a wording with a placeholder has one text per number. */
interface MessageTopic {
  readonly name: string;
  readonly wordings: readonly (readonly string[])[];
}

const routineTopics: readonly MessageTopic[] = linesOf(ROUTINE).map((line) => ({
  name: "",
  wordings: parseWordings(line),
}));

const faultTopics: readonly MessageTopic[] = linesOf(FAULTS).map((line) => {
  const colon = line.indexOf(": ");
  return { name: line.slice(0, colon), wordings: parseWordings(line.slice(colon + 2)) };
});

function linesOf(text: string): readonly string[] {
  return text.trim().split("\n");
}

function parseWordings(line: string): readonly (readonly string[])[] {
  return line
    .split(" | ")
    .map((wording) =>
      wording.includes(NUMBER_PLACEHOLDER)
        ? NUMBERS.map((number) => wording.replace(NUMBER_PLACEHOLDER, number))
        : [wording],
    );
}

export const machineMessageParameters = describe({
  every: quantity("time", { isTimeScale: true, minimum: 1, doc: "Interval between messages of a machine." }),
  fault: {
    type: "group",
    doc: "When faults begin and how long they last. All messages during a fault refer to it.",
    members: episodeTimingSettings,
  },
  matter: quantity("time", {
    isTimeScale: true,
    minimum: 1,
    default: "1 h",
    doc: "Time that a healthy machine stays on one routine topic, such as its coolant.",
    source: "own choice",
  }),
  reworded: real({
    minimum: 0,
    maximum: 1,
    default: 0.5,
    doc: "Probability that a message is a paraphrase. Otherwise it repeats the wording of the topic's first message.",
    source: "own choice: half of the messages; 0 is a machine with fixed texts, 1 a person who never repeats a phrase",
  }),
});

type MachineSettings = Values<typeof machineMessageParameters>;

const topics: readonly MessageTopic[] = [...routineTopics, ...faultTopics];
const texts = new TextTable(topics.flatMap(({ wordings }) => wordings.flat()));
/** Each text's 1-based fault index, or 0 for routine texts. */
const subjectByText = topics.flatMap(({ wordings }, topic) =>
  wordings.flat().map(() => Math.max(0, topic - routineTopics.length + 1)),
);
/** Text indices by topic and wording. */
const textIndices = topics.map(({ wordings }) =>
  wordings.map((wording) => wording.map((text) => texts.numberOf(text)!)),
);

export function createMachineMessageSensor(settings: MachineSettings): Sensor {
  return {
    periodUs: settings.every,
    texts,
    diagnostics: missedEpisodeWarnings(settings.every, settings.fault.lasts, "faults"),
    assumptions: () => [
      `Machines write ${texts.texts.length} different texts about ${routineTopics.length} routine topics and ${faultTopics.length} faults; the sentences are made up.`,
    ],
    series: (_nodeName, _nodeIndex, key, phaseUs, durationUs, site) =>
      createSeries(settings, key, seriesSpan(phaseUs, durationUs, site)),
  };
}

function createSeries(settings: MachineSettings, key: RngKey, span: SeriesSpan): SensorSeries {
  const { every, fault } = settings;
  const { durationUs } = span;
  const times = periodicTimes({ periodUs: every, ...span });
  const episodeProcess = { gapUs: fault.every, lastsUs: fault.lasts, magnitude: [0, 0] } as const;
  const episodes = drawEpisodes(deriveKey(key, "faults"), episodeProcess, durationUs);
  const generator = createMessageGenerator(settings, key);
  const subjects: Subjects = {
    at: (ordinal) => generator.faultOf(episodeAt(episodes, times.timeUs(ordinal))),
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
        values[k - from] = episode < 0 ? generator.routine(timeUs, k) : generator.fault(episode, k);
      }
    },
  };
}

/** Each draw is keyed by message, fault or time slot, so texts are independent of one another. */
function createMessageGenerator(settings: MachineSettings, key: RngKey) {
  const purposes = ["fault", "matter", "first-wording", "reworded", "wording", "number"];
  const [faultKey, topicKey, firstKey, rewordedKey, wordingKey, numberKey] = purposes.map((name) =>
    deriveKey(key, name),
  );
  const faultOf = (episode: number) => (episode < 0 ? 0 : 1 + uniformBelow(faultKey, episode, faultTopics.length));
  /** @param occasion unique index of the fault or time slot */
  const text = (topic: number, occasion: number, ordinal: number) => {
    const wordings = textIndices[topic];
    const isReworded = uniform(rewordedKey, ordinal) < settings.reworded;
    const [choiceKey, draw] = isReworded ? [wordingKey, ordinal] : [firstKey, occasion];
    const withNumbers = wordings[uniformBelow(choiceKey, draw, wordings.length)];
    return withNumbers[uniformBelow(numberKey, ordinal, withNumbers.length)];
  };
  return {
    faultOf,
    fault: (episode: number, ordinal: number) =>
      text(routineTopics.length + faultOf(episode) - 1, 2 * episode + 1, ordinal),
    routine(timeUs: number, ordinal: number): number {
      const slot = Math.floor(timeUs / settings.matter);
      return text(uniformBelow(topicKey, slot, routineTopics.length), 2 * slot, ordinal);
    },
  };
}
