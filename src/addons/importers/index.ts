/** Imports users' files: detects the format of logs, converts mesh exports, and unpacks archives, workbooks and Parquet. */
import type { Addon } from "../addon.ts";
import { readLinkLog } from "./links/link-log.ts";
import { askColumns } from "./log/column-questions.ts";
import { detectSensorFormat } from "./log/sensor-format.ts";
import { summariseCsvSensor } from "./log/sensor-summary.ts";
import { normalizeMeshes } from "./mesh/normalize-meshes.ts";
import { readPackedTextSync } from "./packed/unpack-sync.ts";
import { recordingSets } from "./sets/open-set.ts";
import { importTracks } from "./tracks/import-tracks.ts";

export const importersAddon = {
  name: "importers",
  importers: {
    unpack: readPackedTextSync,
    sets: recordingSets,
    convertMeshes: normalizeMeshes,
    tracks: importTracks,
    linkLog: readLinkLog,
    askColumns,
    detectFormat: detectSensorFormat,
    summariseLog: summariseCsvSensor,
  },
  workers: ["packed/unpack-worker.ts"],
} as const satisfies Addon;
