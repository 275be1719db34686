/** Browser shim for `node:path`, with POSIX semantics. */
import type * as original from "node:path";

export const sep: typeof original.sep = "/";
/** Also the working directory. */
export const ROOT = "/";

/** Returns a normalised absolute path. */
export const resolve: typeof original.resolve = (...parts) => {
  const from = parts.findLastIndex((part) => part.startsWith(sep));
  const steps: string[] = [];
  for (const step of parts.slice(Math.max(0, from)).join(sep).split(sep)) {
    if (step === "..") steps.pop();
    else if (step !== "" && step !== ".") steps.push(step);
  }
  return ROOT + steps.join(sep);
};

export const relative: typeof original.relative = (from, to) => {
  const [here, there] = [from, to].map((path) => resolve(path).split(sep).filter(Boolean)) as [string[], string[]];
  const shared = here.findIndex((step, i) => step !== there[i]);
  const common = shared < 0 ? here.length : shared;
  return [...here.slice(common).map(() => ".."), ...there.slice(common)].join(sep);
};

export const join: typeof original.join = (...parts) => {
  const path = parts.filter(Boolean).join(sep);
  return path.startsWith(sep) ? resolve(path) : relative(ROOT, path) || ".";
};

export const dirname: typeof original.dirname = (path) => {
  const end = path.lastIndexOf(sep);
  return end < 0 ? "." : path.slice(0, end) || ROOT;
};

export const basename: typeof original.basename = (path, ending = "") => {
  const name = path.slice(path.lastIndexOf(sep) + 1);
  return ending !== "" && name !== ending && name.endsWith(ending) ? name.slice(0, -ending.length) : name;
};

export const isAbsolute: typeof original.isAbsolute = (path) => path.startsWith(sep);
