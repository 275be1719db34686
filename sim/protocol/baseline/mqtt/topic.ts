/** MQTT topic names, filters (MQTT 3.1.1 clause 4.7) and per-node topic templates. */
import { catchExpected } from "../../../../models/base/codec-errors.ts";
import type { Subscription } from "./packet.ts";

/** Whether `filter` is well formed: `+` fills a level, `#` fills the last one. */
export function isTopicFilter(filter: string): boolean {
  if (filter.length === 0 || filter.includes("\0")) return false;
  const levels = filter.split("/");
  return levels.every((level, i) => {
    if (level === "#") return i === levels.length - 1;
    return level === "+" || !/[+#]/.test(level);
  });
}

/** Whether `name` is a topic that can be published to. */
export function isTopicName(name: string): boolean {
  return name.length > 0 && !/[+#\0]/.test(name);
}

/**
 * Whether a topic matches a well-formed filter.
 * `a/#` matches `a` too (4.7.1.2); a leading wildcard does not match a topic that begins with `$` (4.7.2).
 */
export function topicMatches(filter: string, topic: string): boolean {
  if (filter === topic) return true;
  const filterLevels = filter.split("/");
  const levels = topic.split("/");
  if (topic.startsWith("$") && (filterLevels[0] === "+" || filterLevels[0] === "#")) return false;
  for (let i = 0; i < filterLevels.length; i++) {
    if (filterLevels[i] === "#") return true;
    if (i >= levels.length) return false;
    if (filterLevels[i] !== "+" && filterLevels[i] !== levels[i]) return false;
  }
  return filterLevels.length === levels.length;
}

/** Whether a filter can match more than the topic that equals it. */
export function hasWildcard(filter: string): boolean {
  return filter.includes("+") || filter.includes("#");
}

/** One client's filters with their QoS. Matching takes no longer with more filters that have no wildcard. */
export class SubscriptionSet {
  readonly #qos = new Map<string, number>();
  #wildcards: string[] = [];

  constructor(saved: readonly Subscription[] = []) {
    for (const { filter, qos } of saved) this.add(filter, qos);
  }

  get size(): number {
    return this.#qos.size;
  }

  /** Adds a filter, or replaces its QoS. */
  add(filter: string, qos: number): void {
    if (hasWildcard(filter) && !this.#qos.has(filter)) this.#wildcards.push(filter);
    this.#qos.set(filter, qos);
  }

  delete(filter: string): void {
    this.#qos.delete(filter);
    this.#wildcards = this.#wildcards.filter((wildcard) => wildcard !== filter);
  }

  /** Highest QoS among the filters matching a topic, or `undefined`. */
  qosFor(topic: string): number | undefined {
    let best = this.#qos.get(topic);
    for (const filter of this.#wildcards) {
      const qos = this.#qos.get(filter)!;
      if ((best === undefined || qos > best) && topicMatches(filter, topic)) best = qos;
    }
    return best;
  }

  snapshot(): Subscription[] {
    return Array.from(this.#qos, ([filter, qos]) => ({ filter, qos }));
  }
}

// A topic template, with `{node}` for the publisher's name.

const PLACEHOLDER = "{node}";

/** Wildcards, the separator, a leading `$` (4.7.2), what brokers may refuse (1.5.3), and the escape character itself. */
const RESERVED = /^\$|[#+/%\p{Cc}\p{Noncharacter_Code_Point}]/gu;

/** Percent-encodes a node name (RFC 3986 §2.1), so that it forms one ordinary topic level. */
function escapeName(name: string): string {
  return name.replace(RESERVED, encodeURIComponent);
}

/** The inverse. A level that is no escaped name, as other clients may write it, stands for itself. */
function unescapeName(level: string): string {
  const name = level.includes("%") ? catchExpected([URIError], () => decodeURIComponent(level)) : undefined;
  return name !== undefined && escapeName(name) === level ? name : level;
}

export class TopicTemplate {
  readonly #prefix: string;
  readonly #suffix: string;

  private constructor(prefix: string, suffix: string) {
    this.#prefix = prefix;
    this.#suffix = suffix;
  }

  /** Parses a template; returns an error message if it is invalid. */
  static parse(text: string): TopicTemplate | string {
    const levels = text.split("/");
    const at = levels.indexOf(PLACEHOLDER);
    if (at < 0 || levels.indexOf(PLACEHOLDER, at + 1) >= 0)
      return `The topic "${text}" needs one ${PLACEHOLDER} level, as in sensors/${PLACEHOLDER}.`;
    if (!isTopicName(text)) return `The topic "${text}" contains a wildcard (+ or #).`;
    const start = text.indexOf(PLACEHOLDER, levels.slice(0, at).join("/").length);
    return new TopicTemplate(text.slice(0, start), text.slice(start + PLACEHOLDER.length));
  }

  topicFor(node: string): string {
    return this.#prefix + escapeName(node) + this.#suffix;
  }

  /** The filter that matches every node's topic. */
  get filter(): string {
    return `${this.#prefix}+${this.#suffix}`;
  }

  /** The node name in a topic, which another client may have spread over several levels; `undefined` if the topic does not match. */
  parseSender(topic: string): string | undefined {
    const matches =
      topic.startsWith(this.#prefix) &&
      topic.endsWith(this.#suffix) &&
      topic.length > this.#prefix.length + this.#suffix.length;
    return matches ? unescapeName(topic.slice(this.#prefix.length, topic.length - this.#suffix.length)) : undefined;
  }

  /** Like {@link parseSender}, but the name must fill one level, so that the topics of a longer template do not match. */
  parseLevel(topic: string): string | undefined {
    const name = this.parseSender(topic);
    return name !== undefined && topicMatches(this.filter, topic) ? name : undefined;
  }
}
