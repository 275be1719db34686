/** Validates a page's run spec with the command line's scenario reader. */
import { createHash } from "node:crypto";
import { resolve } from "node:path";
import { SetupError } from "../../experiment/build/setup-error.ts";
import type { Request as FileRequest } from "../../library/command.ts";
import {
  type OpenedScenario,
  openLoaded,
  type ReadFile,
  sentencesOf,
  setupProblem,
} from "../../library/scenario-file.ts";
import { parseScenario } from "../../scenario/load.ts";
import type { Asked } from "../messages.ts";
import { Refusal } from "./refusal.ts";

/** Limited by browser memory (a few gigabytes) and waiting time (seconds). Our choice. */
const MOST_NODES = 20_000;

/** File name used in messages. */
const FILE = "scenario.yaml";

export interface OpenedAsked {
  readonly opened: OpenedScenario;
  readonly request: FileRequest;
}

/**
 * Parses and validates a spec.
 * @throws {Refusal} with all errors
 */
export function openAsked(asked: Asked): OpenedAsked {
  const request = requestOf(asked);
  const { file, set, seed } = request;
  const loaded = parseScenario(asked.scenario, { file, set, ...(seed !== undefined && { seed }) });
  const opened = openLoaded(loaded, request, filesOf(asked));
  if (!opened.ok) throw new Refusal(sentencesOf(opened.problems));
  return { opened, request };
}

/** Like {@link openRunSpec}, but also rejects scenarios too large for a page. */
export function openToSimulate(asked: Asked): OpenedAsked {
  const found = openAsked(asked);
  const { count = 0 } = found.opened.scenario.settings.nodes;
  if (count <= MOST_NODES) return found;
  throw new Refusal([
    `The scenario has ${count} nodes. A page simulates up to ${MOST_NODES}: run it in a terminal, or take fewer.`,
  ]);
}

export function requestOf({ set = [], seed }: Asked): FileRequest {
  return { file: FILE, set, seed };
}

/** Returns a reader restricted to the spec's own files. */
export function filesOf({ files = {} }: Asked): ReadFile {
  const texts = new Map(Object.entries(files).map(([name, text]) => [resolve(name), text]));
  return (absolute) => {
    const text = texts.get(absolute);
    if (text === undefined) return { reason: "it was not sent along" };
    return { text, sha256: createHash("sha256").update(text, "utf8").digest("hex") };
  };
}

/** Converts a `SetupError` to a `Refusal`; returns other errors unchanged. */
export function inWords(error: unknown, { opened, request }: OpenedAsked): unknown {
  if (!(error instanceof SetupError)) return error;
  return new Refusal(sentencesOf([setupProblem(request, opened.scenario, error)]));
}
