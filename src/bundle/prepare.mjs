/** npm runs `prepare` in a clone, but also in a linked installed package, which has no sources to build. */
import { existsSync } from "node:fs";
import { BUNDLE } from "./bundled.mjs";
import { complaintOfOldNode } from "./old-node.mjs";

/** `npx resonance` prepares its clone too, and hides the output. It needs no types, and runs the sources if the bundle is stale. */
const isOnlyStarting = process.env.npm_command === "exec" && existsSync(BUNDLE);

if (!isOnlyStarting && existsSync(new URL("./make.ts", import.meta.url))) {
  const complaint = complaintOfOldNode("Building resonance-sim");
  if (complaint === undefined) await import("./make.ts");
  else {
    console.error(complaint);
    process.exitCode = 1;
  }
}
