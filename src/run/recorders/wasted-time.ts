/** Stores the spans of time that senders spent on attempts whose frame or ACK a link lost. */
import { NodeLog } from "./node-log.ts";

/** The fields of a span. */
const START_US = 0;
const END_US = 1;
const TO = 2;
const FIELDS = 3;

export class WastedTime {
  /** By sender. */
  private readonly spans: NodeLog;

  constructor(nodes: number) {
    this.spans = new NodeLog(nodes, FIELDS);
  }

  /** Adds a span, which must be its sender's latest. */
  add(from: number, to: number, startUs: number, endUs: number): void {
    const at = this.spans.append(from);
    const { values } = this.spans;
    values[at + START_US] = startUs;
    values[at + END_US] = endUs;
    values[at + TO] = to;
  }

  /** Moves the end of a sender's latest span. */
  extend(from: number, endUs: number): void {
    this.spans.values[this.spans.latestOf(from) + END_US] = endUs;
  }

  /** The share of an interval that a link's spans cover, once the run has ended. */
  share(from: number, to: number, fromUs: number, untilUs: number): number {
    const { values } = this.spans;
    const [places, first] = this.spans.seek(from, END_US, fromUs);
    let sumUs = 0;
    for (let i = first; i < places.length && values[places[i] + START_US] <= untilUs; i++) {
      const at = places[i];
      if (values[at + TO] === to)
        sumUs += Math.min(values[at + END_US], untilUs) - Math.max(values[at + START_US], fromUs);
    }
    return sumUs / (untilUs - fromUs);
  }

  /** The end of the link's span that covers an instant, or else that instant. */
  endAfter(from: number, to: number, atUs: number): number {
    const { values } = this.spans;
    const [places, first] = this.spans.seek(from, END_US, atUs);
    const at = places[first];
    const covers = at !== undefined && values[at + TO] === to && values[at + START_US] <= atUs;
    return covers ? values[at + END_US] : atUs;
  }
}
