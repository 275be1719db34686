/** Charges each node for the texts that it samples. One cost for all of a node's samples keeps processor time in closed form. */
import type { Encoder } from "../../../models/base/encoder.ts";
import type { Protocol, Work } from "../../../sim/host.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";

export const MEAN_TEXT_COST_NOTE =
  "A text costs a node the mean of the texts that it samples after the warm-up. Latency uses this mean too, whatever a text's length.";

const CHUNK_SAMPLES = 1024;

/** The indices of the texts that these nodes sample between the warm-up and `endUs`, with repeats. A node without any gives its earlier ones. */
export function* sampledTexts(nodes: readonly NodeSpec[], endUs: number, warmupUs = 0): Generator<number> {
  const values = new Float64Array(CHUNK_SAMPLES);
  const labels = new Uint8Array(CHUNK_SAMPLES);
  for (const { sensor, bootUs } of nodes) {
    if (sensor?.texts === undefined) continue;
    const end = sensor.countBefore(endUs);
    const firstMeasured = sensor.countBefore(Math.max(bootUs, warmupUs));
    for (
      let from = firstMeasured < end ? firstMeasured : sensor.countBefore(bootUs);
      from < end;
      from += CHUNK_SAMPLES
    ) {
      const count = Math.min(CHUNK_SAMPLES, end - from);
      sensor.read(from, from + count, values, labels);
      yield* values.subarray(0, count);
    }
  }
}

/** Computes a protocol's work per sample from the texts that each node samples before `endUs`. */
export type TextCosts = (nodes: readonly NodeSpec[], endUs: number) => Pick<Protocol, "sampleWorkOf">;

/** Returns `undefined` unless the protocol does the work of an encoder whose texts differ in cost. */
export function findTextCosts(
  protocol: Protocol,
  encoders: readonly Encoder[],
  warmupUs?: number,
): TextCosts | undefined {
  const means = new Map(encoders.flatMap(({ work, meanWorkOf }) => (meanWorkOf ? [[work, meanWorkOf] as const] : [])));
  if (protocol.sampleWorkOf ? means.size === 0 : !means.has(protocol.sampleWork)) return undefined;
  return (nodes, endUs) => {
    const works = new Map<string, Work>();
    for (const node of nodes) {
      const work = protocol.sampleWorkOf?.(node.name) ?? protocol.sampleWork;
      works.set(node.name, means.get(work)?.(sampledTexts([node], endUs, warmupUs)) ?? work);
    }
    return { sampleWorkOf: (node) => works.get(node)! };
  };
}
