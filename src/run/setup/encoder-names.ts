/** Names the encoders of a list in the warnings that concern them. */

import { type Diagnostic, distinctDiagnostics } from "../../../models/base/diagnostics/diagnostic.ts";
import type { Encoder } from "../../../models/base/encoder.ts";
import { oneLine } from "../../../models/base/text-table.ts";
import { baseName } from "../../../models/data/table/name-text.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import { formatNameList } from "../text/text-format.ts";

/** Checks an encoder, or a whole list, on the nodes that it is dealt to. */
type EncoderCheck = (encoder: Encoder | undefined, nodes: readonly NodeSpec[]) => readonly Diagnostic[];

/** "2 (e5-small-v2)": its place in the list, and its model, file or kind. */
function nameOf(settings: object, index: number): string {
  const { model, file, kind } = (settings as { of: Record<string, unknown>[] }).of[index];
  return `${index + 1} (${oneLine(baseName([model, file, kind].find((label) => typeof label === "string")!))})`;
}

/**
 * Returns a function that runs a check. With a list, each finding names the encoders that give the same finding alone.
 * @param settings those of the encoder
 */
export function createEncoderChecker(
  encoder: Encoder | undefined,
  settings: object | undefined,
  nodes: readonly NodeSpec[],
): (check: EncoderCheck) => readonly Diagnostic[] {
  return (check) => {
    const found = check(encoder, nodes);
    if (encoder?.list === undefined || found.length === 0) return found;
    const nodesOf = (index: number) => nodes.filter(({ name }) => encoder.indexOf!(name) === index);
    const alone = encoder.list.map((encoder, index) => check(encoder, nodesOf(index)).map(({ text }) => text));
    return distinctDiagnostics(found).map((diagnostic) => {
      const encoders = alone.flatMap((texts, index) =>
        texts.includes(diagnostic.text) ? nameOf(settings!, index) : [],
      );
      const text = `${diagnostic.text} This concerns ${encoders.length > 1 ? "encoders" : "encoder"} ${formatNameList(encoders)}.`;
      return { ...diagnostic, text, values: { ...diagnostic.values, encoders } };
    });
  };
}
