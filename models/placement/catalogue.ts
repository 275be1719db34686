/** Node placements available to a scenario. */
import { file } from "./file.ts";
import { grid } from "./grid.ts";
import { line } from "./line.ts";
import { points } from "./points.ts";
import { random } from "./random.ts";

export const placements = { grid, line, random, points, file } as const;
