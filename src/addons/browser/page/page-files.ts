/** The input files that a page carries: those of its report, or of its examples. A link names them instead of holding them. */
import type { PageScenario } from "../../../../reports/page/embedded-simulator.ts";
import { documentReady, readEmbeddedPart } from "./embedded-parts.ts";

/** The content of the page's file of this name, if it has one. */
export async function readPageFile(name: string): Promise<string | undefined> {
  await documentReady;
  const { files = {} }: Partial<PageScenario> = JSON.parse(document.getElementById("live-data")?.textContent ?? "{}");
  if (Object.hasOwn(files, name)) return files[name];
  for (const { dataset } of document.querySelectorAll<HTMLElement>("[data-example]")) {
    if (dataset.name === name) return await readEmbeddedPart(dataset.example!);
    if (JSON.parse(dataset.files!).includes(name)) return await readEmbeddedPart(name);
  }
  return undefined;
}
