/** Batteries available to a scenario: generic models, then named cells. */
import { cells } from "./cells.ts";
import { kibam } from "./kibam.ts";
import { linear } from "./linear.ts";

export const batteryCatalogue = { linear, kibam, ...cells };
