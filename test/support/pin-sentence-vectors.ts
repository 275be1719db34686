/**
 * Stores Python's vectors for the tiny models and MiniLM. The present ones are from sentence-transformers 6.3.
 * Usage: node test/support/pin-sentence-vectors.ts [PYTHON]
 */
import { writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { MINILM } from "../../models/encoder/text-network.ts";
import { fetchModel } from "../../src/addons/text/neural/hub/download.ts";
import { isModelFile } from "../../src/addons/text/neural/sentence/model-folder.ts";
import { temporaryFolder } from "../../src/bundle/folders.ts";
import { startPython } from "../../src/tools/python-sentences.ts";
import { REFERENCES_FILE, TINY_VARIANTS, writeVariant } from "./sentence-references.ts";
import { SENTENCE_TEXTS } from "./sentence-texts.ts";

const python = await startPython(process.argv[2] ?? "python3");
const lines: string[] = [];

async function record(model: string, folder: string, prompt?: string): Promise<void> {
  for (const [text, content] of Object.entries(SENTENCE_TEXTS)) {
    const { vectors } = await python.encode(folder, [[content]], prompt);
    const vector = Buffer.from(Float32Array.from(vectors[0]).buffer).toString("base64");
    lines.push(`${JSON.stringify({ model, text, vector })}\n`);
  }
}

const scratch = temporaryFolder(join(tmpdir(), "sentence-"));
for (const [name, variant] of Object.entries(TINY_VARIANTS))
  await record(name, writeVariant(join(scratch, name), variant), variant.prompt);
const { folder } = await fetchModel({ model: MINILM.model, revision: MINILM.commit }, { isWanted: isModelFile });
await record("minilm", folder);
python.close();
writeFileSync(REFERENCES_FILE, lines.join(""));
