/** Prints the Debian packages without which tests would be skipped on this machine, for `.ci/run`. */
import { findMissingTools } from "./system-tools.ts";

console.log(findMissingTools().packages.join(" "));
