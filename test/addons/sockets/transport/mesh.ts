/** A mesh of real processes on the loopback interface, whose clocks are stepped together. */
import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { launcher } from "../../../cli/launch.ts";

/** A state that a node received, with the run time of its arrival. */
export interface Delivery {
  readonly node: string;
  readonly atUs: number;
  readonly origin: string;
  readonly timestampMs: number;
  readonly value: number;
  readonly hops: number;
}

/** A node's final counters. */
export interface Ended {
  readonly delivered: number;
  readonly framesSent: number;
  readonly bytesSent: number;
  readonly framesReceived: number;
  readonly bytesReceived: number;
  readonly facts: { readonly [fact: string]: number };
  readonly refused: { readonly [fault: string]: number };
}

/** A node's status after a step, as it reports it. */
interface Status {
  readonly runUs: number;
  readonly nextUs: number | null;
  readonly framesSent: number;
  readonly framesReceived: number;
}

/** Timeout of every wait, ms: far longer than a busy machine needs. */
const TIMEOUT_MS = 60_000;
const INITIAL_STATUS: Status = { runUs: -1, nextUs: null, framesSent: 0, framesReceived: 0 };

/** One process. */
export class MeshNode {
  readonly name: string;
  readonly deliveries: Delivery[] = [];
  /** Its link endpoint, and its endpoint for byte streams. */
  at: string | undefined;
  serves: string | undefined;
  isReady = false;
  status = INITIAL_STATUS;
  ended: Ended | undefined;
  stderr = "";
  readonly exited: Promise<number | null>;
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #changed: () => void;
  #pending: Omit<Delivery, "atUs">[] = [];

  constructor(file: string, name: string, args: readonly string[], changed: () => void) {
    this.name = name;
    this.#changed = changed;
    this.#child = spawn(process.execPath, [launcher, "node", file, "--name", name, "--peers", "-", "--json", ...args]);
    this.exited = new Promise((resolve) => this.#child.once("close", resolve));
    this.exited.then(changed);
    createInterface({ input: this.#child.stdout }).on("line", (line) => this.#take(JSON.parse(line)));
    this.#child.stderr.on("data", (text) => {
      this.stderr += text;
    });
    // Ignore write errors after the process has exited.
    this.#child.stdin.on("error", () => {});
  }

  /** The number of deliveries that it has reported. */
  get deliveryCount(): number {
    return this.deliveries.length + this.#pending.length;
  }

  get hasExited(): boolean {
    return this.#child.exitCode !== null || this.#child.signalCode !== null;
  }

  command(command: object): void {
    this.#child.stdin.write(`${JSON.stringify(command)}\n`);
  }

  signal(name: NodeJS.Signals): void {
    this.#child.kill(name);
  }

  #take(line: { readonly event: string } & Ended & Status & Delivery & { readonly at: string }): void {
    const { event, ...facts } = line;
    if (event === "listening") this.at = line.at;
    else if (event === "serving") this.serves = line.at;
    else if (event === "ready") this.isReady = true;
    else if (event === "delivered") this.#pending.push({ ...facts, node: this.name });
    else if (event === "ended") this.ended = facts;
    else if (event === "standing") {
      this.status = facts;
      // All deliveries since the last status line happened at this instant.
      this.deliveries.push(...this.#pending.map((delivery) => ({ ...delivery, atUs: facts.runUs })));
      this.#pending = [];
    }
    this.#changed();
  }
}

export class Mesh {
  readonly nodes: readonly MeshNode[];
  /** The number of instants at which any node was active. */
  steps = 0;
  #wake: () => void = () => {};

  /** @param args passed to every node, in addition to its name */
  constructor(file: string, names: readonly string[], args: readonly string[]) {
    this.nodes = names.map((name) => new MeshNode(file, name, args, () => this.#wake()));
  }

  /** Waits until all sockets are open, sends every node the peer map, and waits until the links are ready. */
  async link(): Promise<void> {
    await this.until("all listen", () => this.nodes.every(({ at }) => at !== undefined));
    const peers = Object.fromEntries(this.nodes.map(({ name, at }) => [name, at]));
    for (const node of this.nodes) node.command({ peers });
    await this.until("all are linked", () => this.nodes.every(({ isReady }) => isReady));
  }

  /** Steps all nodes together through every event before `endUs`. */
  async run(endUs: number): Promise<void> {
    for (let nextUs = 0; nextUs < endUs; nextUs = this.#nextUs()) {
      this.steps++;
      for (const node of this.nodes) node.command({ stepTo: nextUs, framesBefore: node.status.framesReceived });
      await this.until(`all are idle at ${nextUs} µs`, () => this.#isIdle(nextUs));
    }
  }

  /** Stops all nodes with the end command, and returns their exit codes. */
  async end(): Promise<readonly (number | null)[]> {
    for (const node of this.nodes) node.command({ end: true });
    return Promise.all(this.nodes.map(({ exited }) => exited));
  }

  /** Kills any process that is still running. */
  async clear(): Promise<void> {
    for (const node of this.nodes) if (!node.hasExited) node.signal("SIGKILL");
    await Promise.all(this.nodes.map(({ exited }) => exited));
  }

  async until(what: string, holds: () => boolean): Promise<void> {
    const giveUpMs = performance.now() + TIMEOUT_MS;
    while (!holds()) {
      const gone = this.nodes.find(({ hasExited }) => hasExited);
      if (gone !== undefined) throw new Error(`${gone.name} ended before ${what}: ${gone.stderr}`);
      if (performance.now() > giveUpMs) throw new Error(`Timed out waiting until ${what}.`);
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, giveUpMs - performance.now());
        this.#wake = () => {
          clearTimeout(timer);
          resolve();
        };
      });
    }
  }

  /** Whether every node has completed the step and no frame is in flight. */
  #isIdle(atUs: number): boolean {
    let inFlight = 0;
    for (const { status } of this.nodes) {
      if (status.runUs !== atUs) return false;
      inFlight += status.framesSent - status.framesReceived;
    }
    return inFlight === 0;
  }

  #nextUs(): number {
    return Math.min(...this.nodes.map(({ status }) => status.nextUs ?? Number.POSITIVE_INFINITY));
  }
}
