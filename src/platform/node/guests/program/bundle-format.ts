/** What the bundler and the runtime of programs agree on. */
import { readFileSync } from "node:fs";

/** A program and its packages as one script. */
export interface ProgramBundle {
  /** The entry file, for messages. */
  readonly file: string;
  /** The body of `async function (__require, __shared)`, which runs once per node and boot. */
  readonly code: string;
  /** Maps a position in `code` to its source; both count from 1. Programs see the path in stacks, so it is relative. */
  locate(line: number, column: number): { file: string; line: number; column: number } | undefined;
}

/** The modules that `__require` provides. Any other throws when it is used. */
export const SIMULATED_MODULES: readonly string[] =
  `assert assert/strict buffer console crypto dgram diagnostics_channel
  dns dns/promises events net os path perf_hooks process querystring stream stream/promises string_decoder timers
  timers/promises tty url util util/types resonance-sim/node`.split(/\s+/);

/** Packages whose only state is caches. mqtt-packet's holds 65,536 buffers, which would take 8 MB per node. */
const STATELESS_FILE = /^(.*[/\\]node_modules[/\\](mqtt-packet|readable-stream))([/\\].*\.js)$/;

/** The file of mqtt-packet that fills that table, unless its own switch says otherwise. The bytes are the same either way. */
const PACKET_WRITER = "writeToStream.js";

/**
 * Changes a file of a stateless package, so that its caches do not cost each node memory; `undefined` if it needs no change. A CommonJS
 * file is wrapped, so that all nodes use one instance. Lines keep their numbers.
 */
export function shareModule(path: string, code: string): string | undefined {
  const [, folder, name, file] = STATELESS_FILE.exec(path) ?? [];
  if (folder === undefined) return undefined;
  const { version, type } = JSON.parse(readFileSync(`${folder}/package.json`, "utf8"));
  // Imports and exports cannot stand in a function.
  if (type === "module") return file.slice(1) === PACKET_WRITER ? `${code}\ngenerate.cacheNumbers = false;` : undefined;
  return `__shared(${JSON.stringify(`${name}@${version}${file.replaceAll("\\", "/")}`)}, module, () => {${code}\n});`;
}
