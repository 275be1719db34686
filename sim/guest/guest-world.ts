/** The part of a world that outlives its guests' boots: RNG streams, storage, logs and crashes. */

import { type Diagnostic, diagnose } from "../../models/base/diagnostics/diagnostic.ts";
import { US_PER_S } from "../../models/base/units.ts";
import type { ProtocolNode } from "../host.ts";
import { deriveNodeKeys, NodeRng } from "../node/node-rng.ts";
import type { Span } from "../node/outages.ts";
import { DEFAULT_HANDLERS } from "../protocol/custom/define-protocol.ts";
import { labelText, NOBODY } from "../trace/trace.ts";
import type { World } from "../world.ts";
import type { Crash, GuestRecord, LogLine } from "./guest-record.ts";

/** Own choices that bound memory: lines in all, of which each node gets an equal share but at least ten; and characters per line. */
const LOG = { lines: 100_000, nodeLinesMin: 10, lineLength: 500 } as const;
/** Own choice: downtime after a crash. It doubles while crashes follow within the maximum, so that a crash loop does not stall the run. */
const REBOOT_US = { first: US_PER_S, max: 64 * US_PER_S } as const;
/** Own choice: crashes at further sites are counted together. */
const CRASH_SITES_MAX = 20;
const toLine = (text: string) => labelText(text, LOG.lineLength).toWellFormed();

export class GuestWorld implements GuestRecord {
  readonly world: World;
  /** Apart from the world's streams, from which TCP draws. */
  readonly draws: NodeRng;
  readonly storage: ({ readonly values: Map<string, Uint8Array>; bytes: number } | undefined)[] = [];
  /** Each node's instance, or `null` from a crash until the next boot. */
  readonly nodes: (ProtocolNode | null | undefined)[] = [];
  /** For the warnings: TCP ports that any node has called or listened on, and the use of `published` and `deliver`. */
  readonly ports = { called: new Set<number>(), served: new Set<number>() };
  /** Per node, the timestamps of the messages that it has numbered, and the latest one. */
  readonly numbered: ({ readonly stampsMs: Map<number, number>; lastMs: number } | undefined)[] = [];
  /** Per node, the index of the first console line that it may still get. */
  readonly consoleCursors: number[] = [];
  /** Per node, the values that its codec has decoded, which it may keep in storage. */
  readonly decoded = new Map<number, Set<number>>();
  hasPublished = false;
  unknownOrigin: string | undefined;
  /** Each node's latest lines, as a ring. */
  private readonly logs: { readonly lines: LogLine[]; count: number }[] = [];
  private readonly crashes = new Map<string, Crash>();
  /** Each node's latest downtime after a crash. */
  private readonly downtimes: Span[] = [];
  private readonly crashKind: number;
  private readonly rebootKind: number;

  constructor(world: World) {
    const { kernel, power, spec } = world;
    this.world = world;
    this.draws = new NodeRng(deriveNodeKeys(spec), `${spec.seed}/guest`);
    this.crashKind = kernel.register("crash", (node) => this.takeDown(node));
    this.rebootKind = kernel.register("reboot", (node) => power.crashEnded(node));
  }

  reseed(seed: string): void {
    this.draws.reseed(`${seed}/guest`);
  }

  log(node: number, message: string): void {
    const { kernel, spec } = this.world;
    const { trace, nodes } = spec;
    const linesMax = Math.max(LOG.nodeLinesMin, Math.floor(LOG.lines / nodes.length));
    this.logs[node] ??= { lines: [], count: 0 };
    const log = this.logs[node];
    for (const text of message.trimEnd().split(/\r?\n/).map(toLine)) {
      log.lines[log.count++ % linesMax] = { node: nodes[node].name, atS: kernel.nowUs / US_PER_S, text };
      const row = trace?.add(kernel.nowUs, node, trace.kind("log", "node"), trace.current, NOBODY, 0, 0);
      trace?.setLabel(row!, { text: labelText(text) });
    }
  }

  /** The node goes down in an event of its own, since the network may be in the middle of a callback. */
  crash(node: number, message: string, where: string): void {
    const { kernel, spec, ledger, protocolNodes, assertions } = this.world;
    if (!ledger.isUp(node) || this.nodes[node] === null) return;
    this.nodes[node] = null;
    protocolNodes[node] = DEFAULT_HANDLERS;
    const reason = toLine(message);
    const place =
      this.crashes.size < CRASH_SITES_MAX || this.crashes.has(toLine(where)) ? toLine(where) : "other places";
    const first = { place, reason, node: spec.nodes[node].name, atS: kernel.nowUs / US_PER_S, times: 0 };
    this.crashes.getOrInsert(place, first).times++;
    assertions?.report("crash", place, node, kernel.nowUs, () => `crashed: ${reason}`);
    this.log(node, `crashed: ${message}`);
    kernel.after(0, node, this.crashKind);
  }

  result(): { readonly crashes?: readonly Crash[] } {
    return this.crashes.size === 0 ? {} : { crashes: [...this.crashes.values()] };
  }

  diagnostics(): Diagnostic[] {
    const { world, ports, unknownOrigin } = this;
    const diagnostics = [...this.crashes.values()].map(({ node, atS, reason, times }) => {
      const repeats = times === 1 ? "" : ` It is the first of ${times} such crashes.`;
      return diagnose(
        "guest-crashed",
        `${node} crashed after ${Number(atS.toFixed(3))} s and was rebooted: ${reason}.${repeats} Fix the program.`,
        { values: { node, atS, reason, times } },
      );
    });
    const port = [...ports.called].find((port) => !ports.served.has(port));
    if (port !== undefined)
      diagnostics.push(
        diagnose(
          "no-tcp-server",
          `nodes connect to TCP port ${port}, on which no node listens. Run its server as gatewayProgram.`,
          { path: "protocols.*.gatewayProgram", values: { port } },
        ),
      );
    if (!this.hasPublished && world.spec.nodes.some(({ sensor }) => sensor !== undefined))
      diagnostics.push(
        diagnose(
          "nothing-published",
          "no message counts as sent, since no node called published() or, in firmware, report_published() or message_sent().",
        ),
      );
    if (unknownOrigin !== undefined)
      diagnostics.push(
        diagnose(
          "unknown-origin",
          `a delivery from "${toLine(unknownOrigin)}" is not counted: its origin must be a node's name.`,
          { values: { origin: unknownOrigin } },
        ),
      );
    return diagnostics;
  }

  logLines(): LogLine[] {
    const kept = this.logs.flatMap(({ lines, count }) => {
      const oldest = count % lines.length;
      const note = { ...lines[oldest], text: `(${count - lines.length} earlier lines were dropped)` };
      return count === lines.length ? lines : [note, ...lines.slice(oldest), ...lines.slice(0, oldest)];
    });
    return kept.sort((a, b) => a.atS - b.atS);
  }

  private takeDown(node: number): void {
    const { kernel, power } = this.world;
    const atUs = kernel.nowUs;
    const last = this.downtimes[node];
    const isLoop = last !== undefined && atUs - last.toUs < REBOOT_US.max;
    const downUs = isLoop ? Math.min(2 * (last.toUs - last.fromUs), REBOOT_US.max) : REBOOT_US.first;
    this.downtimes[node] = { fromUs: atUs, toUs: atUs + downUs };
    power.crashed(node, atUs + downUs);
    kernel.after(downUs, node, this.rebootKind);
  }
}
