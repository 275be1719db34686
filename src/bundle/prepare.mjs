/** npm runs `prepare` in a clone, but also in a linked installed package, which has no sources to build. */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { BUNDLE } from "./bundled.mjs";
import { complaintOfOldNode } from "./old-node.mjs";
import { provideOwnNode } from "./own-node.mjs";

/** `npx resonance` prepares its clone too, and hides the output. It needs no types, and runs the sources if the bundle is stale. */
const isOnlyStarting = process.env.npm_command === "exec" && existsSync(BUNDLE);

if (!isOnlyStarting && existsSync(new URL("./make.ts", import.meta.url))) {
  const complaint = complaintOfOldNode("Building resonance-sim");
  if (complaint === undefined) await import("./make.ts");
  else repeatWithOwnNode(complaint);
}

/** npm 10 installs the clone's Node without linking it, so this script still starts on the system's. */
function repeatWithOwnNode(complaint) {
  const node = provideOwnNode(false);
  if (node === undefined) console.error(complaint);
  process.exitCode =
    node !== undefined && spawnSync(node, process.argv.slice(1), { stdio: "inherit" }).status === 0 ? 0 : 1;
}
