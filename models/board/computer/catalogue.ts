/** Computers that run language models, by name. */
import type { CatalogueComputer } from "./computer.ts";
import { macs } from "./mac.ts";
import { pcs } from "./pc.ts";
import { raspberryPis } from "./raspberry-pi.ts";

export const computers = { ...macs, ...raspberryPis, ...pcs } satisfies Readonly<Record<string, CatalogueComputer>>;

export type ComputerName = keyof typeof computers;
