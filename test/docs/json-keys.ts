/** Collects the keys of the JSON that commands print for small examples. */
import { calledIn } from "../cli/call.ts";
import { LINES, SLOW_LINES, writeInputs } from "../cli/json-examples.ts";
import { temporaryFolder } from "../cli/temporary.ts";

/** A top-level key, with the keys of its object or of its array's objects. */
export interface JsonKey {
  readonly name: string;
  readonly type: string;
  readonly members: readonly string[];
}

/** Documents whose keys are settings or metrics, or those of another command. */
const DESCRIBED_ELSEWHERE = ["list", "schema", "results", "resume", "merge"];
/** Flags that select another document. */
const VARIANT = / --(shard|metric)\b|(?<=^results.*) --out/;
/** A protocol of the example scenario; an object with this key is keyed by protocol. */
const PROTOCOL = "send-all";

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value);

function describeKey(name: string, value: unknown): JsonKey {
  if (isObject(value) && PROTOCOL in value) return describeKey(`${name}.NAME`, value[PROTOCOL]);
  const members = new Set([value].flat().filter(isObject).flatMap(Object.keys));
  const type = Array.isArray(value) ? "array" : value === null ? "nullable" : typeof value;
  return { name, type, members: [...members] };
}

/** On a busy machine, `validate` cannot time even a short sweep, and adds that to its document. */
function withoutTiming({ expectedTime, ...document }) {
  if (expectedTime === undefined) return document;
  return { ...document, diagnostics: document.diagnostics.filter(({ code }) => code !== "long-sweep") };
}

/** Command ("run", "sweep --shard") → the keys of its document. */
export async function jsonKeys(commands: readonly string[]): Promise<ReadonlyMap<string, readonly JsonKey[]>> {
  const temporary = temporaryFolder();
  const keys = new Map<string, readonly JsonKey[]>();
  try {
    writeInputs(temporary);
    for (const line of [...LINES, ...SLOW_LINES]) {
      const command = commands.find((name) => `${line} `.startsWith(`${name} `))! + (VARIANT.exec(line)?.[0] ?? "");
      if (DESCRIBED_ELSEWHERE.includes(command)) continue;
      const { code, stdout, stderr } = await calledIn(temporary.folder, ...line.split(" "), "--json");
      if (code !== 0) throw new Error(`${line} failed: ${stderr}`);
      keys.set(
        command,
        Object.entries(withoutTiming(JSON.parse(stdout))).map(([name, value]) => describeKey(name, value)),
      );
    }
    return keys;
  } finally {
    temporary.remove();
  }
}
