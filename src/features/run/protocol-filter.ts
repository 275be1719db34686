/** `run --only`: restricts a request to some of its scenario's protocols. */

import { parseScenario } from "../../loader/load.ts";
import type { Request } from "../../platform/node/command.ts";
import { inputReader, readScenario } from "../../platform/node/scenario-file.ts";
import { applyOnly, selectionOverrides } from "../../study/protocol-selection.ts";

/**
 * Returns the restricted request. An invalid scenario is left for the run to report.
 * @throws InputError for unknown names
 */
export function restrictProtocols(request: Request, names: readonly string[]): Request {
  const read = readScenario(request.file);
  if (!read.ok) return request;
  const { file, set, seed } = request;
  const loaded = parseScenario(read.bytes, { file, set, read: inputReader(), ...(seed !== undefined && { seed }) });
  if (!loaded.ok) return request;
  const selected = applyOnly(loaded.scenario, names);
  if (selected === loaded.scenario) return request;
  const overrides = selectionOverrides(selected, file);
  return { ...request, set: [...set, ...overrides], selection: overrides[0] };
}
