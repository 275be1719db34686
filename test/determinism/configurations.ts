/** The configurations in which every pinned run must give the same digests. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { firefoxPath } from "../addons/browser/page/engine/firefox.ts";
import { chromiumPath } from "../reports/page/browser.ts";

/** A runtime and the options with which it runs the scenarios. */
export interface Configuration {
  readonly name: string;
  /** Path of the Node.js executable. */
  readonly node: string;
  /** Arguments for `digests-of.ts`. */
  readonly args: readonly string[];
  readonly environment: { readonly [name: string]: string };
}

/** Switches glibc's routines, Node's `pow` among them, to those of processors without fused multiply-add. */
const WITHOUT_FMA = { GLIBC_TUNABLES: "glibc.cpu.hwcaps=-FMA,-AVX2,-FMA4" };

const currentNode = process.execPath;
const configuration = (name: string, args: readonly string[], node = currentNode, environment = {}): Configuration => ({
  name,
  node,
  args,
  environment,
});

/** The path at which this folder's package installs the oldest supported Node.js. */
export const OLDEST_NODE = join(import.meta.dirname, "node_modules/oldest-node/bin/node");

/** Returns the configurations that are available on this machine. */
export function configurations(): readonly Configuration[] {
  return [
    configuration("this Node, twice in one process", ["twice"]),
    configuration("all observers and tables on", ["observed"]),
    configuration("in a worker thread", ["worker"]),
    configuration("in reverse order", ["reverse"]),
    configuration("as a bundle", ["bundle"]),
    ...(chromiumPath === undefined ? [] : [configuration("in Chromium", ["chromium"])]),
    ...(firefoxPath === undefined ? [] : [configuration("in Firefox", ["firefox"])]),
    ...(process.platform === "linux"
      ? [configuration("without fused multiply-add", [], currentNode, WITHOUT_FMA)]
      : []),
    ...[OLDEST_NODE]
      .filter(existsSync)
      .flatMap((node) => [
        configuration("the oldest Node", [], node),
        configuration("the oldest Node without fused multiply-add, reversed", ["reverse"], node, WITHOUT_FMA),
      ]),
  ];
}
