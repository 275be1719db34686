/** Sums findings over all pairs of a node and a member, for the metrics. */
import { Column } from "../metrics/column.ts";
import type { AudienceRules } from "./case.ts";
import { Notices } from "./death-notice.ts";
import { isGiven, rulesFor } from "./limits.ts";
import { Deviation } from "./pair-walk.ts";

export class Tally {
  private readonly rules: AudienceRules;
  /** Whether events can only be heard of, not recognised: nothing says what an alarm is. */
  readonly isOnlyHeard: boolean;
  readonly deviation = new Deviation();
  readonly notices: Notices;
  readonly detectionsUs = new Column(8);
  /** For how long members believed in the events that they had detected, once these were over. */
  readonly staleUs = new Column(8);
  /** Per node, over the members; NaN where nothing says what an event is. */
  readonly events: Float64Array;
  readonly detected: Float64Array;
  /** Where nothing tells what was detected: events of which any sample was heard. */
  heard = 0;
  /** Events that any member should learn of, each once. */
  trueEvents = 0;
  /** Alarms outside every event. */
  readonly raised: Float64Array;
  /** Whether news came, and whether any of it could be told as a value. */
  hasNews = false;
  hasValues = false;
  /** The least and the largest true value. */
  low = Number.POSITIVE_INFINITY;
  high = Number.NEGATIVE_INFINITY;

  constructor(nodes: number, rules: AudienceRules, warmupUs = 0) {
    this.notices = new Notices(warmupUs);
    this.rules = rules;
    this.isOnlyHeard = rules.bySubject !== true && !isGiven(rules, "alarm");
    this.events = new Float64Array(nodes).fill(Number.NaN);
    this.detected = new Float64Array(nodes);
    this.raised = new Float64Array(nodes);
  }

  /** A true value. */
  saw(value: number): void {
    if (value < this.low) this.low = value;
    if (value > this.high) this.high = value;
  }

  /** A member detected an event; or heard anything of it, where that is all that can be told. @param staleUs NaN: see `Found` */
  found(node: number, delayUs: number, staleUs: number): void {
    if (this.isOnlyHeard) {
      this.heard++;
      return;
    }
    this.detected[node]++;
    this.detectionsUs.push(delayUs);
    if (!Number.isNaN(staleUs)) this.staleUs.push(staleUs);
  }

  /** Whether beliefs can be compared with the truth: not where every message left open what the sensor reads. */
  get isReadable(): boolean {
    return this.hasValues || !this.hasNews;
  }

  /** Whether beliefs are held against a tolerance. */
  get isCompared(): boolean {
    return isGiven(this.rules, "tolerance") && this.isReadable && this.deviation.judgedUs > 0;
  }

  /** Per node, over the members; NaN where that is undefined. */
  get missedEvents(): Float64Array {
    const isDefined = (node: number) =>
      this.isReadable && (this.rules.bySubject === true || rulesFor(this.rules, node).alarm !== undefined);
    return this.events.map((events, node) => (isDefined(node) ? events - this.detected[node] : Number.NaN));
  }

  /** Per node, alarms outside every event; NaN where that is undefined. */
  get falseAlarms(): Float64Array {
    const { missedEvents } = this;
    return this.raised.map((count, node) => (Number.isNaN(missedEvents[node]) ? Number.NaN : count));
  }
}
