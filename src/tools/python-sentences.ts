/** Runs Python's sentence-transformers on one thread, as the reference for our vectors and our speed. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";

/** It answers each line of JSON with another, and so loads each model once. */
const PROGRAM = `
import functools, json, sys, time, torch
from sentence_transformers import SentenceTransformer
torch.set_num_threads(1)
load = functools.cache(lambda folder: SentenceTransformer(folder, device="cpu"))
for line in sys.stdin.buffer:
    folder, calls, prompt = json.loads(line)
    model = load(folder)
    start = time.process_time()
    batches = [model.encode(texts, prompt=prompt) for texts in calls]
    cpu_s = time.process_time() - start
    print(json.dumps({"cpuS": cpu_s, "vectors": [row.tolist() for batch in batches for row in batch]}), flush=True)
`;

export interface PythonSentences {
  /** @param calls the texts of each call of `encode` */
  encode(
    folder: string,
    calls: readonly (readonly string[])[],
    prompt?: string,
  ): Promise<{ cpuS: number; vectors: number[][] }>;
  close(): void;
}

/** @param python an interpreter that has the package */
export async function startPython(python: string): Promise<PythonSentences> {
  const env = { ...process.env, OMP_NUM_THREADS: "1", TOKENIZERS_PARALLELISM: "false" };
  const child = spawn(python, ["-c", PROGRAM], { env, stdio: ["pipe", "pipe", "inherit"] });
  await once(child, "spawn");
  child.stdin.on("error", () => {}); // an early exit is reported below
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  return {
    async encode(folder, calls, prompt) {
      child.stdin.write(`${JSON.stringify([folder, calls, prompt])}\n`);
      const { done, value } = await lines.next();
      if (done) throw new Error(`${python} ended without an answer. It needs the package sentence-transformers.`);
      return JSON.parse(value);
    },
    close: () => child.stdin.end(),
  };
}
