/** Browser shim for Node's globals. Must be imported first. */
import { Buffer } from "buffer/index.js";

const process = {
  env: {},
  argv: [],
  platform: "browser",
  versions: {},
  cwd: () => "/",
  nextTick: (act: (...given: unknown[]) => void, ...given: unknown[]) => queueMicrotask(() => act(...given)),
};

Object.assign(globalThis, { Buffer, process });
