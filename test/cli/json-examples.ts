/** Command lines that print JSON, for its test and its reference page. */
import { madeUpTable, SCENARIO as SIGNAL_SCENARIO } from "../support/made-up-models.ts";
import { SCENARIO, type Temporary } from "./temporary.ts";

/** Writes the files that {@link LINES} and {@link SLOW_LINES} read. */
export function writeInputs(temporary: Temporary): void {
  temporary.write("a.yaml", SCENARIO.replace("10 min", "1 min"));
  temporary.write("waves.yaml", SIGNAL_SCENARIO);
  temporary.write("signal.csv", madeUpTable());
  temporary.write("links.csv", "from,to,pdr\na,b,0.9\nb,a,0.4\n");
  temporary.write("frame.json", '{"slices": [{"values": [1]}]}');
  temporary.write("solo.jsonl", '{"task_id": "t", "task_score": 1}');
  temporary.write("turns.jsonl", '{"task_id": "t", "turns": [{"input": "a", "a_output": "b", "b_output": "c"}]}');
  const rows = Array.from({ length: 60 }, (_, i) => `${new Date(i * 60_000).toISOString()},${i % 7}`);
  temporary.write("log.csv", `time,value\n${rows.join("\n")}\n`);
}

/** Order matters: later commands read the output of earlier ones. */
export const LINES = [
  "inspect ./log.csv",
  "init ./log.csv --out ./drafted.yaml",
  "new protocol ./my-protocol",
  "validate ./a.yaml",
  "run ./a.yaml --out ./run --trace --save-at 30s",
  "resume ./run",
  "replay ./run --verify",
  "diff ./run ./a.yaml",
  "explain ./run",
  "trace ./run --protocol send-all --node gateway",
  "report ./run",
  "sweep ./a.yaml --out ./sweep",
  "sweep ./a.yaml --out ./part --shard 1/2",
  "report ./sweep --metric deliveryRatio",
  "results ./sweep",
  "results ./sweep --out ./rows.json",
  "merge ./merged ./sweep",
  "break-even ./a.yaml --set sensor.every=1s",
  "calibrate ./links.csv",
  "page ./page.html",
  "list",
  "schema",
  "encoders --encoder letter-grams",
  "por chain --chains 10",
  "por vectors",
  "por gain ./solo.jsonl ./turns.jsonl",
  "frame encode ./frame.json --out ./frame.bin",
  "frame decode ./frame.bin",
  "frame inspect ./frame.bin",
];
/** These take seconds, so only the reference page runs them. */
export const SLOW_LINES = [
  "advise ./log.csv --alarm >5 --nodes 2 --sockets yes --out ./advice",
  "cluster --model llama-3-8b --machines mac-mini-m4 --out ./cluster",
  "hunt ./a.yaml --runs 2 --workers 1 --out ./found",
  "train ./waves.yaml",
];
/** `node` prints a document per event, and `worker` needs a server. Both have tests of their own. */
export const RUN_ELSEWHERE = [...SLOW_LINES, "node", "worker"];
