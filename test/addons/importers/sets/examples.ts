/** Writes small sets of recordings, and opens them as a scenario does. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { zipSync } from "fflate";
import { onTestFinished } from "vitest";
import { openScenarioText, problemLines } from "../../../../src/platform/node/scenario-file.ts";
import { buildSensor } from "../../../../src/run/site/sensor.ts";

export type Files = { readonly [name: string]: string | Uint8Array };

export const TRIALS = ["ok/trial-1", "ok/trial-2", "ok/trial-3", "worn/trial-1", "worn/trial-2", "worn/trial-3"];

export function writeFolder(files: Files): string {
  const folder = mkdtempSync(join(tmpdir(), "sets-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return folder;
}

export const noise = (seed: number, length = 40) =>
  Array.from({ length }, (_, at) => (((at + 1) * (at + 7) * (seed + 3) * 7919) % 251) / 4 - 31);

export function filesOf(names: readonly string[], ending: string, write: (values: number[]) => Files[string]): Files {
  return Object.fromEntries(names.map((name, at) => [name + ending, write(noise(at))]));
}

export const csv = (values: readonly number[], rateHz = 50) =>
  `time (s),x\n${values.map((x, at) => `${at / rateHz},${x}\n`).join("")}`;

export const edgeImpulse = (values: readonly unknown[]) =>
  JSON.stringify({ payload: { interval_ms: 20, sensors: [{ name: "x" }], values } });

export const zip = (files: Files) =>
  zipSync(Object.fromEntries(Object.entries(files).map(([name, content]) => [name, Buffer.from(content)])));

/** Mono float32 at 50 Hz. Its format chunk of 18 bytes leaves the samples unaligned. */
export function wav(values: readonly number[]): Buffer {
  const head = Buffer.alloc(46);
  head.write("RIFF....WAVEfmt ");
  head.write("data", 38);
  const fields = {
    4: 38 + 4 * values.length,
    16: 18,
    20: 0x1_0003,
    24: 50,
    28: 200,
    32: 0x20_0004,
    42: 4 * values.length,
  };
  for (const [at, value] of Object.entries(fields)) head.writeUInt32LE(value, Number(at));
  return Buffer.concat([head, Buffer.from(Float32Array.from(values).buffer)]);
}

export function openSet(folder: string, settings: object = {}) {
  const sensor = {
    kind: "windows",
    file: ".",
    channels: ["x"],
    rate: "50 Hz",
    window: "0.2 s",
    state: "folder",
    group: "file",
    ...settings,
  };
  const text = JSON.stringify({ title: "set", topology: { kind: "line" }, sensor, protocols: { mqtt: null } });
  const opened = openScenarioText(text, { file: join(folder, "study.yaml"), set: [], seed: undefined });
  if (!opened.ok) throw new Error(problemLines(opened.problems).join("\n"));
  return opened;
}

export function readSet(folder: string, settings: object = {}) {
  const { scenario, text } = openSet(folder, settings);
  const { signal, diagnostics } = buildSensor(scenario.settings.sensor, text);
  const { count, length, channels, read, states, recordings } = signal!;
  const samples = Array.from({ length: count }, (_, window) => {
    const into = new Float32Array(length * channels.length);
    read(window, into);
    return [...into];
  }).flat();
  return {
    samples,
    states,
    recordings,
    skipped: diagnostics.find(({ code }) => code === "recordings-skipped")?.values.files,
  };
}
