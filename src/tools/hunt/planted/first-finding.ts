/** Hunts on one thread until the first finding is shrunk, and prints the result as JSON. Arguments: seed, limit of runs, folder. */
import { join } from "node:path";
import { hunt } from "../../../features/hunt/index.ts";

const [seed, runs, out] = process.argv.slice(2);
// CPU time of all threads, start-up included.
const cpuS = () => (process.cpuUsage().user + process.cpuUsage().system) / 1e6;
const stop = new AbortController();
const result = await hunt(join(import.meta.dirname, "general.yaml"), {
  seed,
  out,
  runs: Number(runs),
  timeS: Number.POSITIVE_INFINITY,
  workers: 1,
  throws: false,
  signal: stop.signal,
  onFinding: () => stop.abort(),
});
console.log(JSON.stringify({ ...result, cpuS: cpuS() }));
