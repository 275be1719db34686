/** Regenerates the pinned digests of the random scenarios. Run it after an intended change of behaviour, and explain that in the commit. */
import { writeFileSync } from "node:fs";
import { digestsOf, RANDOM_WORLDS, RANDOM_WORLDS_FILE } from "./random-worlds.ts";

const lines = RANDOM_WORLDS.map(({ scenario }) => `${JSON.stringify({ scenario, digests: digestsOf(scenario) })}\n`);
writeFileSync(RANDOM_WORLDS_FILE, lines.join(""));
