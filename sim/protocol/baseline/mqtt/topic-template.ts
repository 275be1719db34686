/** A topic template, with `{node}` for the publisher's name. */
import { isTopicName } from "./topic.ts";

const PLACEHOLDER = "{node}";

export class TopicTemplate {
  readonly #prefix: string;
  readonly #suffix: string;

  private constructor(before: string, after: string) {
    this.#prefix = before;
    this.#suffix = after;
  }

  /** Parses a template; returns an error message if it is invalid. */
  static parse(text: string): TopicTemplate | string {
    const levels = text.split("/");
    const at = levels.indexOf(PLACEHOLDER);
    if (at < 0 || levels.indexOf(PLACEHOLDER, at + 1) >= 0)
      return `The topic "${text}" needs one level that is ${PLACEHOLDER}, as in sensors/${PLACEHOLDER}.`;
    if (!isTopicName(text)) return `The topic "${text}" contains a wildcard (+ or #).`;
    const start = text.indexOf(PLACEHOLDER, levels.slice(0, at).join("/").length);
    return new TopicTemplate(text.slice(0, start), text.slice(start + PLACEHOLDER.length));
  }

  topicFor(node: string): string {
    return this.#prefix + node + this.#suffix;
  }

  /** The filter that matches every node's topic. */
  get filter(): string {
    return `${this.#prefix}+${this.#suffix}`;
  }

  /** The node name in a topic; `undefined` if the topic does not match. */
  parseSender(topic: string): string | undefined {
    const fits =
      topic.startsWith(this.#prefix) &&
      topic.endsWith(this.#suffix) &&
      topic.length > this.#prefix.length + this.#suffix.length;
    return fits ? topic.slice(this.#prefix.length, topic.length - this.#suffix.length) : undefined;
  }
}
