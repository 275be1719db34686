/** npm runs `prepare` in a clone, but also in a linked installed package, which has no sources to build. */
import { existsSync } from "node:fs";

if (existsSync(new URL("./make.ts", import.meta.url))) await import("./make.ts");
