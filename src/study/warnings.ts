/** Warnings that depend on all results of a study. */
import { idleListeningWarnings } from "../run/metrics/idle-listening-warning.ts";
import { canonicalJson } from "./store/canonical-json.ts";
import type { Study } from "./study.ts";

/** Adds the idle-listening warning to a study, if it applies. */
export function withIdleListeningWarning(study: Study): Study {
  const groups = Map.groupBy(study.arms, ({ circumstances }) => canonicalJson(circumstances));
  const results = [...groups.values()].map((group) =>
    group.flatMap(({ worlds }) => worlds.flatMap((one) => one ?? [])),
  );
  const found = idleListeningWarnings(results.filter(({ length }) => length > 0));
  return found.length === 0 ? study : { ...study, warnings: [...study.warnings, ...found] };
}
