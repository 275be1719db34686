/** The bundled font, which makes pictures identical on every machine. */
import { createRequire } from "node:module";

const { resolve } = createRequire(import.meta.url);

/** Paths of the regular and the bold face. */
export const FONTS = ["DejaVuSans.ttf", "DejaVuSans-Bold.ttf"].map((file) => resolve(`dejavu-fonts-ttf/ttf/${file}`));
