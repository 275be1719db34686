/** Builds firmware as users do: in a project of `resonance new firmware`, with its Makefile. */
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { scaffoldProject } from "../platform/node/user-modules/scaffold-project.ts";

/** Creates the project, changes its C source, and returns the path of its firmware. */
export function build(folder: string, change: (example: string) => string, ...variables: string[]): string {
  scaffoldProject("firmware", folder);
  const stem = join(folder, basename(folder));
  writeFileSync(`${stem}.c`, change(readFileSync(`${stem}.c`, "utf8")));
  const { status, stderr } = spawnSync("make", ["-C", folder, ...variables], { encoding: "utf8" });
  if (status !== 0 || stderr !== "") throw new Error(`make: ${stderr}`);
  return `${stem}.wasm`;
}
