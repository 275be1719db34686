/** Temporary projects with a user protocol. A thread loads a module only once, so each variant gets its own folder. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll } from "vitest";
import { read } from "../../../../src/tools/project.ts";

export const GOSSIP = read("scenarios/own/my-protocol.ts");

export const MANUAL_FILTER = /^## Texts[\s\S]*?^```ts\n([\s\S]*?)^```/m.exec(
  read("docs/guides/custom-protocols.md"),
)![1]!;

export const SCENARIO = `title: Four in a line
seed: four
duration: 5 min
nodes: { count: 4 }
topology: { kind: line, link: { kind: ideal, latency: [1 ms, 5 ms] } }
sensor: { kind: vibration, every: 10 s }
protocols:
  mine: { from: ./gossip.ts, delta: 2 Hz, fanout: 1 }
  deadband: { delta: 2 Hz }
`;

/** The example with one passage replaced. */
export function gossipWith(passage: string, instead: string): string {
  if (!GOSSIP.includes(passage)) throw new Error(`the example has no ${passage}`);
  return GOSSIP.replace(passage, instead);
}

/** The number of the first line with a passage. */
export const lineOf = (text: string, passage: string) =>
  text.split("\n").findIndex((line) => line.includes(passage)) + 1;

/** Makes folders with `s.yaml`, `gossip.ts` and other files, and removes them after the tests of a file. */
export function projects() {
  const all = mkdtempSync(join(tmpdir(), "resonance-own-"));
  afterAll(() => rmSync(all, { recursive: true }));
  return (files: { readonly [path: string]: string } = {}) => {
    const folder = mkdtempSync(join(all, "p"));
    for (const [path, text] of Object.entries({ "s.yaml": SCENARIO, "gossip.ts": GOSSIP, ...files })) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text);
    }
    return folder;
  };
}
