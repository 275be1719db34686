/**
 * Converts between nested metrics and flat numeric columns ("latencyS.p50"), for storing millions of results. NaN in a column is `null` in
 * metrics.
 */

/** Caches each member's path by its group's prefix, since a concatenated string is hashed again at every lookup. */
const memberPaths = new Map<string, Map<string, { readonly path: string; readonly prefix: string }>>();

/** Visits every number in a result's metrics. Booleans count as 1 and 0; strings and arrays are skipped. */
export function visitNumbers(metrics: object, visit: (path: string, value: number) => void, prefix = ""): void {
  const members = memberPaths.get(prefix) ?? memberPaths.set(prefix, new Map()).get(prefix)!;
  for (const name of Object.keys(metrics)) {
    if (!members.has(name)) members.set(name, { path: prefix + name, prefix: `${prefix}${name}.` });
    const { path, prefix: inner } = members.get(name)!;
    const value: unknown = metrics[name as keyof object];
    if (typeof value === "number") visit(path, value);
    else if (typeof value === "boolean") visit(path, value ? 1 : 0);
    else if (value === null || value === undefined) visit(path, Number.NaN);
    else if (typeof value === "object" && !Array.isArray(value)) visitNumbers(value, visit, inner);
  }
}

const FLAGS = new Set(["projected", "atShelfLife"]);
/** Users name the states, and may use dots: "recall.0.007 inch". */
const BY_STATE = /^(recall|confusion)\.(.*)$/s;

type MetricTree = { [name: string]: unknown };

/** A metric or a group of metrics. A path can be both, since a result without a group's numbers has one `null` in its place. */
interface MetricNode {
  /** The position of its number; -1 if it has no column. */
  index: number;
  isFlag: boolean;
  readonly members: Map<string, MetricNode>;
}

type Numbers = ArrayLike<number>;

const newNode = (): MetricNode => ({ index: -1, isFlag: false, members: new Map() });

/**
 * Returns a function that rebuilds a result's metrics from its numbers. A group without any number is `null`.
 * @param columns the path of each wanted column, by the position of its number
 */
export function createUnflattener(columns: Iterable<readonly [number, string]>): (numbers: Numbers) => MetricTree {
  const root = newNode();
  for (const [index, path] of columns) {
    const ofState = BY_STATE.exec(path);
    const steps = ofState?.slice(1) ?? path.split(".");
    let node = root;
    for (const step of steps) node = node.members.get(step) ?? node.members.set(step, newNode()).get(step)!;
    node.index = index;
    node.isFlag = FLAGS.has(steps.at(-1)!) && !ofState;
  }
  const read = createNodeReader(root);
  return (numbers) => (read(numbers) ?? {}) as MetricTree;
}

function createNodeReader({ index, isFlag, members }: MetricNode): (numbers: Numbers) => unknown {
  const readOwn = (numbers: Numbers): number | boolean | null => {
    const value = index < 0 ? Number.NaN : (numbers[index] ?? Number.NaN);
    if (Number.isNaN(value)) return null;
    return isFlag ? value === 1 : value;
  };
  if (members.size === 0) return readOwn;
  const readers = Array.from(members, ([name, member]) => ({ name, read: createNodeReader(member) }));
  // The copies of one object share its layout, and so take a fraction of the memory of objects that grow key by key.
  const blank: MetricTree = Object.fromEntries(readers.map(({ name }) => [name, null]));
  return (numbers) => {
    let group: MetricTree | undefined;
    for (const { name, read } of readers) {
      const value = read(numbers);
      if (value === null) continue;
      group ??= { ...blank };
      group[name] = value;
    }
    return group ?? readOwn(numbers);
  };
}
