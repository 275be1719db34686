/** Lets the finished searches try each other's choices. */

import { type Parameters, parametersKey } from "../../../study/study.ts";
import type { FinishedSearch, ProtocolSearcher } from "./protocol-search.ts";
import type { SearchJob, Site } from "./search-jobs.ts";

/** Takes one step with every searcher, and records the result for the jobs that share it. */
export type AdvanceAll = (
  advance: (searcher: ProtocolSearcher, jobs: readonly SearchJob[]) => Promise<FinishedSearch>,
) => Promise<void>;

/**
 * A search can end at a local optimum, for which a rival would win, or `find` would reject its value. Each therefore tries its neighbours'
 * choices, and its rivals' radio and routing, until none changes. A pass offers only the choices of the pass before, so the workers' timing
 * does not matter.
 */
export async function exchangeChoices(
  sites: readonly Site[],
  neighbours: ReadonlyMap<SearchJob, readonly SearchJob[]>,
  finished: ReadonlyMap<SearchJob, FinishedSearch>,
  advanceAll: AdvanceAll,
): Promise<void> {
  const rivals = new Map(
    sites.flatMap(({ jobs }) => jobs.map((job) => [job, jobs.filter((other) => other !== job)] as const)),
  );
  for (let hasChanged = true; hasChanged;) {
    const before = new Map(Array.from(finished, ([job, { chosen }]) => [job, chosen]));
    const offersTo = (job: SearchJob): readonly Parameters[] => [
      ...(neighbours.get(job) ?? []).map((neighbour) => before.get(neighbour)!),
      ...rivals.get(job)!.map((rival) => withNetworkOf(job.protocol, before.get(job)!, before.get(rival)!)),
    ];
    await advanceAll((searcher, jobs) => searcher.challenge(jobs.flatMap(offersTo)));
    hasChanged = [...finished].some(([job, { chosen }]) => parametersKey(chosen) !== parametersKey(before.get(job)!));
  }
}

const NETWORK_PATH = /^protocols\.[^.]+\.((?:radio|rpl)\..+)$/u;

/** Replaces the radio and routing in a protocol's choice by those in a rival's. */
function withNetworkOf(protocol: string, own: Parameters, rival: Parameters): Parameters {
  const kept = Object.entries(own).filter(([path]) => !NETWORK_PATH.test(path));
  const taken = Object.entries(rival).flatMap(([path, value]) => {
    const within = NETWORK_PATH.exec(path)?.[1];
    return within === undefined ? [] : [[`protocols.${protocol}.${within}`, value]];
  });
  return Object.fromEntries([...kept, ...taken]);
}
