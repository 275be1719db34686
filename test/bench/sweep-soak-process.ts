/**
 * A sweep for the soak command to kill. Usage: FILE FOLDER SEEDS WORKERS. It says on stdout how many results it has kept, each
 * time that there are more.
 */
import { codeIdentity } from "../../src/bundle/code-identity.ts";
import { sweep } from "../../src/features/sweep/run-sweep.ts";

const [file = "", folder = "", seeds, workers] = process.argv.slice(2);
const { counts } = await sweep({ file, seed: undefined, set: [], seeds: Number(seeds) }, folder, await codeIdentity(), {
  workers: Number(workers),
  onProgress: ({ simulationsDone }) => process.stdout.write(`${simulationsDone}\n`),
});
process.exitCode = counts.failed > 0 ? 1 : 0;
