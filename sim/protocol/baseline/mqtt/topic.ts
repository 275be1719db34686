/** MQTT topic names, filters (MQTT 3.1.1 clause 4.7) and per-node topic templates. */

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
