/** Stores the spans of time that senders spent on attempts whose frame or ACK a link lost. */
import { bisectFirst } from "../statistics/bisect.ts";

/** The fields of a span. `BEFORE` is the place of its sender's previous one. */
const START_US = 0;
const END_US = 1;
const TO = 2;
const BEFORE = 3;
const FIELDS = 4;
const NONE = -1;

export class WastedTime {
  /** All senders share it, since a growing list for each slows a large flood. */
  private spans = new Float64Array(FIELDS);
  private length = 0;
  private readonly latest: Int32Array;
  /** The places of a sender's spans, ascending; listed on demand, after the run. */
  private readonly places: (number[] | undefined)[] = [];

  constructor(nodes: number) {
    this.latest = new Int32Array(nodes).fill(NONE);
  }

  /** Adds a span, which must be its sender's latest. */
  add(from: number, to: number, startUs: number, endUs: number): void {
    const at = this.length;
    if (at === this.spans.length) {
      const grown = new Float64Array(2 * at);
      grown.set(this.spans);
      this.spans = grown;
    }
    this.spans[at + START_US] = startUs;
    this.spans[at + END_US] = endUs;
    this.spans[at + TO] = to;
    this.spans[at + BEFORE] = this.latest[from];
    this.latest[from] = at;
    this.length += FIELDS;
  }

  /** Moves the end of a sender's latest span. */
  extend(from: number, endUs: number): void {
    this.spans[this.latest[from] + END_US] = endUs;
  }

  /** The share of an interval that a link's spans cover, once the run has ended. */
  share(from: number, to: number, fromUs: number, untilUs: number): number {
    const { spans } = this;
    const [places, first] = this.seek(from, fromUs);
    let sumUs = 0;
    for (let i = first; i < places.length && spans[places[i] + START_US] <= untilUs; i++) {
      const at = places[i];
      if (spans[at + TO] === to)
        sumUs += Math.min(spans[at + END_US], untilUs) - Math.max(spans[at + START_US], fromUs);
    }
    return sumUs / (untilUs - fromUs);
  }

  /** The end of the link's span that covers an instant, or else that instant. */
  endAfter(from: number, to: number, atUs: number): number {
    const [places, first] = this.seek(from, atUs);
    const at = places[first];
    const covers = at !== undefined && this.spans[at + TO] === to && this.spans[at + START_US] <= atUs;
    return covers ? this.spans[at + END_US] : atUs;
  }

  /** The places of a sender's spans, and the index of the first that has not ended before an instant. */
  private seek(from: number, atUs: number): [places: readonly number[], first: number] {
    this.places[from] ??= this.listPlaces(from);
    const places = this.places[from];
    return [places, bisectFirst(-1, places.length, (i) => this.spans[places[i] + END_US] >= atUs)];
  }

  private listPlaces(from: number): number[] {
    const places = [];
    for (let at = this.latest[from]; at !== NONE; at = this.spans[at + BEFORE]) places.push(at);
    return places.reverse();
  }
}
