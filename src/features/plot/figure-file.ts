/** Writes a picture into a result folder, as a figure for a paper. */
import { type Picture, withoutTitle } from "../../../reports/figure/picture.ts";
import { checkFiles, writeManaged } from "../../platform/node/output/managed-files.ts";
import { EXAMPLE_PREFIX } from "../../views/study/pictures.ts";
import { PlotError } from "./layout.ts";

const FIGURES_FOLDER = "figures";
const EXTENSIONS = { svg: "svg", png: "png", pdf: "pdf", "vega-lite": "vl.json" } as const;
/** 360 dpi at the figure's size in print. */
const PNG_SCALE = 5;

export type FigureFormat = keyof typeof EXTENSIONS;

/**
 * The picture of a page that has a name. A chart of a sweep's example run needs its prefix only if the sweep has one of the same name.
 * @throws {PlotError} with the names that exist, if none has
 */
export function pickPicture(pictures: readonly Picture[], name: string): Picture {
  const find = (wanted: string) => pictures.find((picture) => picture.name === wanted);
  const picture = find(name) ?? find(EXAMPLE_PREFIX + name);
  if (picture !== undefined) return picture;
  const shortName = ({ name }: Picture) => {
    const short = name.startsWith(EXAMPLE_PREFIX) ? name.slice(EXAMPLE_PREFIX.length) : name;
    return find(short) === undefined ? short : name;
  };
  const names = pictures.map(shortName).join(", ");
  const remedy = names === "" ? "it has none" : `choose one of ${names}`;
  throw new PlotError(`--chart ${name} is not a chart of this page: ${remedy}. For any metric, use --metric.`);
}

/**
 * Writes a picture without its title or note.
 * @param writer the command that wrote the folder
 * @returns its path relative to the folder, and warnings
 * @throws {PlotError | FolderError} the latter if it would overwrite a file that the user wrote or changed
 */
export async function writeFigure(
  folder: string,
  picture: Picture,
  format: FigureFormat,
  writer: "run" | "sweep",
): Promise<{ readonly path: string; readonly warnings: readonly string[] }> {
  const path = `${FIGURES_FOLDER}/${picture.name}.${EXTENSIONS[format]}`;
  const warnings: string[] = [];
  const content = async () => {
    if (format === "vega-lite") {
      if ("spec" in picture) return `${JSON.stringify(withoutTitle(picture.spec), undefined, 2)}\n`;
      throw new PlotError(`The Vega-Lite of ${picture.name} needs its page's theme: use --format svg, pdf or png.`);
    }
    const svg = await (await import("../../../reports/render/svg.ts")).renderForPaper(picture);
    if (format === "svg") return svg;
    warnings.push(...(await import("../../../reports/render/missing-characters.ts")).missingCharacterWarnings(svg));
    if (format === "pdf") return await (await import("../../../reports/render/pdf.ts")).renderPdf(svg);
    return (await import("../../../reports/render/png.ts")).renderPng(svg, PNG_SCALE);
  };
  const options = {
    writer,
    remedy: "choose a new name for your version",
    onNote: (note: string) => warnings.push(note),
  };
  checkFiles(folder, [path], options);
  writeManaged(folder, { [path]: await content() }, options);
  return { path, warnings };
}
