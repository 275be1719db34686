/** Runs the command line in a process of its own, once or round by round, for the tests and the benchmark of `--watch`. */
import { type ChildProcess, fork } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { join } from "node:path";
import { root } from "./project.ts";

const LAUNCHER = join(root, "src/cli/resonance.mjs");
/** Ends each round that was not discarded. */
const ROUND_END = /^Watching .*\n/m;

/** Answers each message with the process's {@link Usage}, and sends it at the exit too. */
const PRELOAD = `
const threads = process.getBuiltinModule("worker_threads");
if (threads.isMainThread && process.ppid === ${process.pid}) {
  let threadsStarted = 0;
  process.on("worker", () => threadsStarted++);
  const send = () => {
    const { user, system } = process.cpuUsage();
    process.send({ cpuS: (user + system) / 1e6, residentMb: process.memoryUsage.rss() / 2 ** 20, threadsStarted });
  };
  process.on("message", send).on("exit", send).channel.unref();
}`;

/** What a process has used so far. */
export interface Usage {
  readonly cpuS: number;
  readonly residentMb: number;
  readonly threadsStarted: number;
}

export interface Printed {
  readonly stdout: string;
  readonly stderr: string;
}

export class CommandProcess {
  readonly child: ChildProcess;
  readonly #closed: Promise<unknown[]>;
  readonly #events = new EventEmitter();
  #printed = { stdout: "", stderr: "" };
  #usage: Usage | undefined;
  #hasEnded = false;

  constructor(words: readonly string[], cwd: string) {
    const execArgv = ["--import", `data:text/javascript,${encodeURIComponent(PRELOAD)}`];
    this.child = fork(LAUNCHER, words, { cwd, execArgv, silent: true });
    this.child.on("message", (usage: Usage) => (this.#usage = usage));
    for (const name of ["stdout", "stderr"] as const)
      this.child[name]!.setEncoding("utf8").on("data", (text: string) => {
        this.#printed[name] += text;
        this.#events.emit("change");
      });
    this.#closed = once(this.child, "close").finally(() => {
      this.#hasEnded = true;
      this.#events.emit("change");
    });
  }

  /** Waits until stderr has this text, by default the end of a round. Returns what was printed since the last call. */
  async until(text = ROUND_END): Promise<Printed> {
    while (!text.test(this.#printed.stderr)) {
      if (this.#hasEnded) throw new Error(`The command has ended:\n${this.#printed.stderr}`);
      await once(this.#events, "change");
    }
    // The other pipe may be read later in this turn of the event loop.
    await new Promise(setImmediate);
    const printed = this.#printed;
    this.#printed = { stdout: "", stderr: "" };
    return printed;
  }

  async usage(): Promise<Usage> {
    this.child.send("usage");
    return (await once(this.child, "message"))[0];
  }

  /** Waits for the end, and that of every process that shares its output. */
  async ended(): Promise<Printed & { readonly code: unknown; readonly usage: Usage | undefined }> {
    const [code] = await this.#closed;
    return { ...this.#printed, code, usage: this.#usage };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.child.kill("SIGINT");
    await this.#closed;
  }
}
