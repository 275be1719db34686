/** Reads captures with Wireshark's command-line program, where it is installed. */
import { spawnSync } from "node:child_process";
import { SYSTEM_TOOLS } from "../../src/tools/system-tools.ts";

export const HAS_TSHARK = SYSTEM_TOOLS.tshark.isInstalled();

/** One object per packet, with the fields as texts; several values of a field are joined by "|". */
export function readFields(file: string, fields: readonly string[], options: readonly string[] = []) {
  const format = ["-T", "fields", "-E", "aggregator=|", ...fields.flatMap((field) => ["-e", field])];
  const { status, stdout, stderr } = spawnSync("tshark", ["-n", "-r", file, ...options, ...format], {
    encoding: "utf8",
    maxBuffer: 1 << 28,
  });
  if (status !== 0) throw new Error(`tshark failed: ${stderr}`);
  return stdout
    .split("\n")
    .slice(0, -1)
    .map((line) => Object.fromEntries(line.split("\t").map((value, i) => [fields[i], value])));
}
