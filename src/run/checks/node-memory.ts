/** Compares a node's weights, lookup table, anchors and solver with the memory that holds each. Firmware and activations are not counted. */
import { isAccelerated, modelLoadTimeS, selectProcessor } from "../../../models/accelerator/processor.ts";
import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { BITS_PER_WEIGHT, type Work } from "../../../models/base/work.ts";
import { ramBytesOf } from "../../../models/board/board.ts";
import type { AlignmentMemory } from "../../../sim/protocol/framework/protocol-traits.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";

/** What a protocol stores on its nodes. */
export interface MemoryNeeds {
  readonly workOf: (node: NodeSpec) => Work;
  /** A node that neither samples nor aligns never runs its encoder. */
  readonly takesSamples: (node: NodeSpec) => boolean;
  /** Whether a node's network has a table of tokens, whose size is not known. */
  readonly hasTokenTable: (node: NodeSpec) => boolean;
  /** The setting that decides the size of the weights. */
  readonly sizePath: string;
  readonly alignment: AlignmentMemory | undefined;
}

/** A node's model and memories. */
interface NodeMemory {
  readonly node: NodeSpec;
  readonly work: Work;
  /** The part of the model that the board's flash has to hold: all of it, or nothing if the accelerator holds it. */
  readonly storedBytes: number;
  readonly flashBytes: number;
  readonly ramBytes: number;
}

/** Gives at most one warning each for the weights, the table and alignment, on the largest model that it concerns. */
export function nodeMemoryWarnings(needs: MemoryNeeds, nodes: readonly NodeSpec[]): Diagnostic[] {
  const memories = nodes
    .filter((node) => needs.alignment !== undefined || (sizeBytes(needs.workOf(node)) > 0 && needs.takesSamples(node)))
    .map((node) => describeMemory(node, needs.workOf(node)))
    .sort((a, b) => sizeBytes(b.work) - sizeBytes(a.work));
  return [checkWeights, checkTable, checkAlignment].flatMap((check) => {
    for (const memory of memories) {
      const warning = check(memory, needs);
      if (warning !== undefined) return [warning];
    }
    return [];
  });
}

function sizeBytes({ modelBytes = 0, tableBytes = 0 }: Work): number {
  return modelBytes + tableBytes;
}

function describeMemory(node: NodeSpec, work: Work): NodeMemory {
  const { models, flashBytes = models.keptBytes } = node.board;
  const accelerator = isAccelerated(work, node) ? node.accelerator : undefined;
  const isOnAccelerator =
    accelerator !== undefined &&
    (accelerator.hasOwnStorage || sizeBytes(work) <= (accelerator.models?.keptBytes ?? Infinity));
  const storedBytes = node.isGateway || isOnAccelerator ? 0 : sizeBytes(work);
  return { node, work, storedBytes, flashBytes, ramBytes: ramBytesOf(node.board) };
}

function checkWeights({ node, work, storedBytes, flashBytes }: NodeMemory, needs: MemoryNeeds): Diagnostic | undefined {
  const { weights, modelBytes = 0 } = work;
  if (weights === undefined || storedBytes === 0) return undefined;
  const processor = selectProcessor(work, node);
  const keptBytes = processor.models?.keptBytes ?? 0;
  const loadS = modelLoadTimeS(modelBytes, processor);
  // A processor that keeps nothing loads every model, so only the flash limits the size.
  if (loadS === 0 || (keptBytes === 0 && modelBytes <= flashBytes)) return undefined;
  const holder = `${keptBytes === 0 ? "the board's flash" : "the processor"} holds only ${sizeText(keptBytes || flashBytes)}`;
  const tokens = needs.hasTokenTable(node) ? " The table of tokens comes on top." : "";
  const text = `the ${BITS_PER_WEIGHT[weights]}-bit weights of the model's layers take ${sizeText(modelBytes)}, and ${holder}, so the node needs external memory, and ${Number(loadS.toPrecision(3))} s for each sample to load them.${tokens}`;
  const values = { modelBytes, keptBytes, loadS, flashBytes };
  return diagnose("weights-reloaded", text, { path: needs.sizePath, values });
}

/** The share of the flash that is left to the radio's stack and the application. Our choice. */
const FIRMWARE_SHARE = 1 / 4;

function checkTable({ node, work, storedBytes, flashBytes }: NodeMemory): Diagnostic | undefined {
  const { tableBytes = 0 } = work;
  const firmwareBytes = FIRMWARE_SHARE * flashBytes;
  if (storedBytes === 0 || tableBytes + firmwareBytes <= flashBytes) return undefined;
  const text = `the encoder's table takes ${sizeText(tableBytes)}, and the flash of the ${node.board.name} holds only ${sizeText(flashBytes)}, of which firmware is assumed to need ${sizeText(firmwareBytes)}. External memory is not charged.`;
  return diagnose("table-memory", text, { path: "encoder.pieces", values: { tableBytes, flashBytes, firmwareBytes } });
}

function checkAlignment(memory: NodeMemory, { alignment }: MemoryNeeds): Diagnostic | undefined {
  const { node, storedBytes, flashBytes, ramBytes } = memory;
  if (alignment === undefined || alignment.isAtGateway !== node.isGateway) return undefined;
  const { solverBytes, anchorBytes } = alignment;
  // A model that exceeds the flash is in external memory, and has its own warning.
  const freeBytes = storedBytes > flashBytes ? flashBytes : flashBytes - storedBytes;
  const shortages = [
    ...(solverBytes > ramBytes ? [`${sizeText(ramBytes)} of RAM for the solver's ${sizeText(solverBytes)}`] : []),
    ...(anchorBytes > freeBytes
      ? [`${sizeText(freeBytes)} of free flash for ${sizeText(anchorBytes)} of anchors`]
      : []),
  ];
  if (shortages.length === 0) return undefined;
  const text = `alignment does not fit the ${node.isGateway ? "gateway's " : ""}${node.board.name}, which has ${shortages.join(", and ")}. External memory is not charged.`;
  const values = { solverBytes, anchorBytes, boardBytes: flashBytes, ramBytes };
  return diagnose("alignment-memory", text, { path: "nodes.board", values });
}

function sizeText(bytes: number): string {
  const rounded = Number(bytes.toPrecision(3));
  return rounded < 1e6 ? `${rounded / 1e3} kB` : `${rounded / 1e6} MB`;
}
