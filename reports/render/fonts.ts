/** The font that comes with the program, so that pictures are the same on every machine. */
import { createRequire } from "node:module";

const { resolve } = createRequire(import.meta.url);

/** Paths of the regular and the bold face. */
export const FONTS = ["DejaVuSans.ttf", "DejaVuSans-Bold.ttf"].map((file) => resolve(`dejavu-fonts-ttf/ttf/${file}`));
