/** Selects tracing and profiling once, when a `World` is built, so that plain runs have no overhead. */
import { streamKey } from "../base/chance.ts";
import { Kernel } from "../kernel/kernel.ts";
import { ProfilingKernel } from "../kernel/profiling-kernel.ts";
import type { Observer } from "../observer.ts";
import type { WorldSpec } from "../world-spec.ts";
import { MessageTrace } from "./message-trace.ts";
import { TracingKernel } from "./tracing-kernel.ts";

/** Creates a tracing, profiling or plain kernel. */
export function createKernel({ tieShuffle, profileClock, trace }: WorldSpec): Kernel {
  const tieKey = tieShuffle === undefined ? undefined : streamKey(tieShuffle, "ties").k0;
  if (trace !== undefined) return new TracingKernel(trace, profileClock, tieKey);
  return profileClock === undefined ? new Kernel(tieKey) : new ProfilingKernel(profileClock, tieKey);
}

/** All observers in order: the trace, the `World`'s own, then the caller's. */
export function collectObservers(
  { trace, nodes }: WorldSpec,
  observers: readonly Observer[],
  own: Observer | undefined,
): readonly Observer[] {
  const names = nodes.map(({ name }) => name);
  const first = trace === undefined ? [] : [new MessageTrace(trace, names)];
  return [...first, ...(own === undefined ? [] : [own]), ...observers];
}
