/** What a protocol has done so far, in numbers and bars: the bars of all protocols have one scale. */
import { make, say } from "../dom.ts";
import type { SiteShown } from "../messages.ts";
import type { Recording } from "./recording.ts";
import { count, energy } from "./words.ts";

export interface Counts {
  /** Frames on every hop, without acknowledgements; not the messages that `run` counts at their origin. */
  readonly sent: number;
  /** Tokens of language models. */
  readonly written: number;
  readonly alarms: number;
  readonly heard: number;
  readonly missed: number;
  /** Drawn by batteries; `undefined`: not known. */
  readonly energyJ: number | undefined;
}

export function countsAt(recording: Recording, atUs: number): Counts {
  const { begun, heard, missed } = recording.alarms.countsAt(atUs);
  const energyJ = recording.snapshots.between(atUs, "batteriesJ");
  return { sent: recording.sentAt(atUs), written: recording.writtenAt(atUs), alarms: begun, heard, missed, energyJ };
}

/** The longest bars. */
export function largestOf(counts: readonly Counts[]): Counts {
  const most = (name: keyof Counts) => Math.max(...counts.map((one) => one[name] ?? 0));
  const names = Object.keys(counts[0]!) as readonly (keyof Counts)[];
  return Object.fromEntries(names.map((name) => [name, most(name)])) as Record<keyof Counts, number>;
}

interface Row {
  readonly title: string;
  readonly text: (counts: Counts) => string;
  readonly share: (counts: Counts, largest: Counts) => number;
}

const SENT: Row = {
  title: "Frames sent (no ACKs)",
  text: ({ sent }) => count(sent),
  share: ({ sent }, largest) => sent / largest.sent,
};

const OF_WRITERS: readonly Row[] = [
  {
    title: "Tokens written",
    text: ({ written }) => count(written),
    share: ({ written }, largest) => written / largest.written,
  },
  SENT,
];

const OF_SENSORS: readonly Row[] = [
  SENT,
  {
    title: "Alarms heard",
    text: ({ heard, alarms }) => `${count(heard)} of ${count(alarms)}`,
    share: ({ heard }, { alarms }) => heard / alarms,
  },
  {
    title: "Battery energy",
    text: ({ energyJ }) => (energyJ === undefined ? "not known" : energy(energyJ)),
    share: ({ energyJ }, largest) => (energyJ ?? 0) / largest.energyJ!,
  },
];

export class Counters {
  readonly element = make("dl", { class: "film-counters" });
  readonly #cells: readonly { readonly row: Row; readonly value: HTMLElement; readonly bar: HTMLElement }[];

  constructor({ writes }: SiteShown) {
    this.#cells = (writes ? OF_WRITERS : OF_SENSORS).map((row) => {
      const [value, bar] = [make("span"), make("i")];
      const cell = make("dd", {}, value, make("b", { "aria-hidden": "true" }, bar));
      this.element.append(make("div", {}, make("dt", {}, row.title), cell));
      return { row, value, bar };
    });
  }

  show(counts: Counts, largest: Counts): void {
    for (const { row, value, bar } of this.#cells) {
      say(value, row.text(counts));
      bar.style.width = `${Math.round((row.share(counts, largest) || 0) * 1000) / 10}%`;
    }
  }
}
