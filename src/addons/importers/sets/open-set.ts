/** Recognises, hashes and reads the sets of recordings that scenarios name. */
import { createHash, hash } from "node:crypto";
import { existsSync, statSync } from "node:fs";
import { basename } from "node:path";
import { BoundedCache } from "../../../../models/base/bounded-cache.ts";
import { SettingError } from "../../../../models/base/setting-error.ts";
import { shortList } from "../../../../models/data/table/name-text.ts";
import { LogError, wrapAsLogError } from "../../../input/log/log-error.ts";
import { fileBytesAt } from "../../../platform/node/text-file.ts";
import type { RecordingSets, SensorColumnQuestion } from "../../addon.ts";
import { type GroupRoles, leavesGroupOpen } from "../log/group-question.ts";
import { holdsTable } from "../packed/zip.ts";
import { askSetGroup } from "./ask-group.ts";
import { isEdgeImpulse } from "./edge-impulse.ts";
import { joinSet, withChannels } from "./join-set.ts";
import { type OpenedSet, openMembers } from "./members.ts";
import { mixedUnitWarnings } from "./mixed-units.ts";
import type { ReadSettings } from "./sample-table.ts";
import { expandArchives, HEAD_BYTES, isPattern, listDiskFiles, type SetFile, ZIP } from "./set-files.ts";
import { isWav } from "./waveform.ts";

/** By paths, sizes and times of change: a sweep opens its set for every job. */
const hashes = new BoundedCache<string>(256);
const archives = new BoundedCache<boolean>(256);
const asked = new BoundedCache<readonly SensorColumnQuestion[]>(64);

export const recordingSets: RecordingSets = {
  hash: (path) => orUnreadable([path], () => (isSet(path) ? hashFiles(listDiskFiles([path])) : undefined)),
  list: (path) => listDiskFiles([path]).map(({ disk }) => disk!.path),
  ask(files, sensor) {
    if (!leavesGroupOpen(sensor)) return [];
    const { channels = [], labels } = sensor as GroupRoles & Pick<ReadSettings, "labels">;
    const paths = files.map(({ absolute }) => absolute);
    return asked.get(JSON.stringify([files, sensor]), () => {
      try {
        const members = withChannels(openSet(paths, labels).members, channels);
        return [askSetGroup(members, nameSet(paths), sensor) ?? []].flat();
      } catch (error) {
        // The sensor reads the set next, and names what is wrong with it.
        if (error instanceof SettingError) return [];
        throw error;
      }
    });
  },
  read(paths, settings: ReadSettings) {
    const { rows, diagnostics } = joinSet(openSet(paths, settings.labels), settings, nameSet(paths));
    return { rows, diagnostics: [...diagnostics, ...mixedUnitWarnings(rows, nameSet(paths))] };
  },
};

/** Whether a path needs the reader of sets: all but a single table, packed or not. */
export function isSet(path: string): boolean {
  // "#" selects a table of an archive, whose name may look like a pattern.
  if (isPattern(path)) return !/\.(?:zip|xlsx|gz)#/i.test(path);
  const stats = existsSync(path) ? statSync(path) : undefined;
  if (!stats?.isFile()) return stats?.isDirectory() ?? false;
  if (ZIP.test(path)) return archives.get(`${path} ${stats.size} ${stats.ctimeMs}`, () => holdsSet(path));
  return isWaveform(fileBytesAt(path, 0, HEAD_BYTES));
}

function isWaveform(head: Buffer): boolean {
  return isWav(head) || isEdgeImpulse(head);
}

function holdsSet(archive: string): boolean {
  let tables = 0;
  try {
    return expandArchives(listDiskFiles([archive])).some(({ read }) => {
      const head = read(4 * HEAD_BYTES);
      return isWaveform(head) || (holdsTable(head) && ++tables > 1);
    });
  } catch (error) {
    // The reader of single tables has a higher limit, and reports a corrupt archive too.
    if (error instanceof LogError) return false;
    throw error;
  }
}

/** Names count, since they give states and groups. The place of the set does not. */
function hashFiles(files: readonly SetFile[]): string {
  const stamp = hash("sha256", JSON.stringify(files));
  return hashes.get(stamp, () => {
    const content = createHash("sha256");
    for (const { name, size, read } of files) content.update(`${name.normalize()}\0${size}\0`).update(read());
    return content.digest("hex");
  });
}

/**
 * Opens the files that absolute paths and patterns name.
 * @param labels the path of a table of labels, which may lie among them
 * @throws SettingError if they are unreadable or too large
 */
export function openSet(paths: readonly string[], labels = ""): OpenedSet {
  const files = orUnreadable(paths, () => expandArchives(listDiskFiles(paths)));
  const namesakes = files.filter(({ name }) => basename(name) === basename(labels));
  return openMembers(namesakes.length === 1 ? files.filter((file) => file !== namesakes[0]) : files, nameSet(paths));
}

/** For messages. */
export function nameSet(paths: readonly string[]): string {
  return shortList(
    paths.map((path) => basename(path)),
    3,
  );
}

function orUnreadable<Result>(paths: readonly string[], read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    throw wrapAsLogError(error, `${nameSet(paths)} could not be read`, "Correct the path, or leave that file out");
  }
}
