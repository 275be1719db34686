/**
 * A sweep for the soak test to kill. Usage: FILE FOLDER SEEDS WORKERS. It prints the number of stored results to stdout
 * whenever that number grows.
 */
import { codeIdentity } from "../../bundle/code-identity.ts";
import { sweep } from "../../features/sweep/run-sweep.ts";

const [file = "", folder = "", seeds, workers] = process.argv.slice(2);
const { counts } = await sweep({ file, seed: undefined, set: [], seeds: Number(seeds) }, folder, await codeIdentity(), {
  workers: Number(workers),
  onProgress: ({ simulationsDone }) => process.stdout.write(`${simulationsDone}\n`),
});
process.exitCode = counts.failed > 0 ? 1 : 0;
