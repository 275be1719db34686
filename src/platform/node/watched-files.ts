/**
 * Finds out which files a command reads, in any of its threads, and when one of them is saved. It compares the files' states at intervals:
 * unlike the system's events, that follows a file through a rename, a link or a shared drive, and sees one that does not exist yet.
 */
import { statSync } from "node:fs";
import { resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import {
  BroadcastChannel,
  getEnvironmentData,
  type MessagePort,
  receiveMessageOnPort,
  setEnvironmentData,
} from "node:worker_threads";
import { importers, networkRunner } from "../../addons/assembled.ts";
import { tryRead } from "./try-read.ts";

/** Names the channel of the notes, and the flag that makes threads send them. */
const CHANNEL = "resonance-sim/watched-files";
/** A save is noticed within this time, and counts as complete once the file has stayed the same for as long. Our choice. */
const POLL_MS = 100;
/** Comparing very many files takes at most this share of the time. Our choice. */
const POLL_SHARE = 0.05;

/** A module is `loaded` if its code runs. */
type FileUse = "read" | "loaded" | "written";

interface FileNote {
  readonly path: string;
  readonly use: FileUse;
  readonly state: string | undefined;
}

/** Reports a file to the {@link FileWatch}, if there is one. Call it before reading and after writing, so that no save goes unseen. */
export function noteFile(file: string, use: FileUse = "read"): void {
  if (!getEnvironmentData(CHANNEL)) return;
  const path = resolve(file);
  const channel = new BroadcastChannel(CHANNEL);
  channel.postMessage({ path, use, state: stateOf(path) } satisfies FileNote);
  channel.close();
}

/** A path may also name a model's folder, a set of recordings, or after "#" a table in an archive. */
function stateOf(path: string): string | undefined {
  return (
    fileState(path) ??
    tryRead(() => networkRunner?.hash(path) ?? importers?.sets?.hash(path)) ??
    fileState(path.replace(/#[^#]*$/, ""))
  );
}

function fileState(path: string): string | undefined {
  const stats = tryRead(() => statSync(path));
  return stats?.isFile() ? `${stats.ino} ${stats.size} ${stats.mtimeMs} ${stats.ctimeMs}` : undefined;
}

/** Watches what the rounds of a command read, in this thread and in those that start later. */
export class FileWatch {
  hasLoadedModule = false;
  readonly #channel = new BroadcastChannel(CHANNEL);
  /** The state that each file had before this round read it. */
  #states = new Map<string, string | undefined>();
  readonly #readInRound = new Set<string>();

  constructor() {
    setEnvironmentData(CHANNEL, true);
    this.#channel.onmessage = ({ data }) => this.#add(data as FileNote);
    this.#channel.unref();
  }

  /** Waits until a file differs from what the round has read, and returns its path. */
  async nextChange(signal: AbortSignal): Promise<string> {
    for (;;) {
      const startMs = performance.now();
      this.#receive();
      const changed = this.#findChanged();
      if (changed !== undefined) return changed;
      await sleep(Math.max(POLL_MS, (performance.now() - startMs) / POLL_SHARE), undefined, { signal });
    }
  }

  /**
   * Returns the files to watch after a round.
   * @param isComplete otherwise, the round may not have reached all its files, and the earlier ones stay
   */
  endRound(isComplete: boolean): readonly string[] {
    this.#receive();
    if (isComplete) this.#states = new Map([...this.#states].filter(([path]) => this.#readInRound.has(path)));
    this.#readInRound.clear();
    return [...this.#states.keys()];
  }

  /** Waits until the files have stopped changing, since an editor may save in several steps. */
  async settle(): Promise<void> {
    do {
      for (const path of this.#states.keys()) this.#states.set(path, stateOf(path));
      await sleep(POLL_MS);
    } while (this.#findChanged() !== undefined);
  }

  [Symbol.dispose](): void {
    setEnvironmentData(CHANNEL, false);
    this.#channel.close();
  }

  #findChanged(): string | undefined {
    return this.#states.keys().find((path) => this.#states.get(path) !== stateOf(path));
  }

  /** Takes the notes that the event loop has not delivered yet. */
  #receive(): void {
    const port = this.#channel as unknown as MessagePort; // Node accepts both, but its types lack the channel
    for (let next = receiveMessageOnPort(port); next; next = receiveMessageOnPort(port)) this.#add(next.message);
  }

  /** What the command writes itself, such as a missing model, is no change. */
  #add({ path, use, state }: FileNote): void {
    this.hasLoadedModule ||= use === "loaded";
    if (use !== "written") this.#readInRound.add(path);
    const isKnown = this.#states.has(path);
    if (use === "written" ? isKnown : !isKnown) this.#states.set(path, state);
  }
}
