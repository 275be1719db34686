/** The settings with which a sweep's arms ran, as a scenario that keeps its meaning in every version. */

import { isDeepStrictEqual } from "node:util";
import type { FreeSettings } from "../../scenario/description.ts";
import { isNetworkOverride } from "../../scenario/network-overrides.ts";
import type { Arm, Study } from "../../study/study.ts";
import { withStoredSweep } from "./stored-study.ts";

/** Gives the site of the first of some arms, with the first arm of each protocol. The store has no title, limits or other questions. */
export type StoredSettings = (arms: readonly Arm[]) => FreeSettings;

/** @param arms all that the returned function will get */
export async function loadStoredSettings(folder: string, study: Study, arms: readonly Arm[]): Promise<StoredSettings> {
  const query = "SELECT a.entry, w.settings world FROM arms a JOIN worlds w ON w.id = a.world WHERE a.key = ?";
  const rows = await withStoredSweep(folder, (store) => {
    const read = ({ id, sameAs = id }: Arm) => store.statement(query).get(sameAs)!;
    return new Map(arms.map((arm) => [arm.id, read(arm)]));
  });
  const parsed = (arm: Arm, column: "entry" | "world"): FreeSettings => JSON.parse(String(rows.get(arm.id)![column]));
  return (some) => {
    const site = parsed(some[0], "world");
    const protocols = Array.from(
      Map.groupBy(some, ({ protocol }) => protocol),
      ([name, [arm]]) => {
        const ownNetwork = Object.entries(parsed(arm, "world")).filter(
          ([key, value]) => isNetworkOverride(arm.kind, key) && !isDeepStrictEqual(value, site[key]),
        );
        const title = study.protocolTitles?.[name];
        return [name, { ...Object.fromEntries(ownNetwork), ...parsed(arm, "entry"), ...(title && { title }) }];
      },
    );
    return { ...site, protocols: Object.fromEntries(protocols), resolved: true };
  };
}
