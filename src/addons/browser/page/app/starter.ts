/** Small bootstrap script of every page that embeds the simulator. The rest is unpacked on first use, so that the page loads quickly. */
import type { EmbeddedScene } from "../../../../../reports/page/embedded-simulator.ts";
import { button } from "../dom.ts";
import { latestDraftSource, readOpenFiles } from "../drafts.ts";
import { documentReady, readEmbeddedPart } from "../embedded-parts.ts";
import { DEFAULT_SCENARIO_NAME, STARTER_PART } from "../messages.ts";
import type { PageGlobals } from "./page-api.ts";
import type { PaneId } from "./split-view.ts";
import { toUploadedFiles, type UploadedFile } from "./uploads.ts";

/** Each page implements only the part that its elements use. */
type Api = NonNullable<PageGlobals["resonanceLive"]>;

let started: Promise<Api> | undefined;

/** Unpacks the simulator once. */
function live(): Promise<Api> {
  started ??= start();
  return started;
}

async function start(): Promise<Api> {
  const script = document.createElement("script");
  script.textContent = await readEmbeddedPart("live");
  document.head.append(script); // runs at once: the content security policy lists its hash
  const { resonanceLive } = globalThis as PageGlobals;
  if (resonanceLive === undefined) throw new Error("The simulator failed to start in this browser.");
  return resonanceLive;
}

(globalThis as PageGlobals).resonance = { run: async (...args) => (await live()).run(...args) };

const section = document.getElementById("live");
if (section !== null) setUp(section);

type WithApi = (act: (live: Api, place: HTMLElement) => unknown) => Promise<void>;

/** Handles chosen or dropped files, the examples and a new scenario, if the page has them. */
function setUpUploads(section: HTMLElement, status: HTMLElement, withApi: WithApi): void {
  const fileView = section.querySelector<HTMLElement>(".log-shown");
  const input = section.querySelector<HTMLInputElement>("#log-file");
  if (fileView === null || input === null) return;
  const openFiles = async (files: readonly UploadedFile[]): Promise<void> => {
    if (files.length === 0) return;
    await withApi(async (live, place) => {
      status.textContent = await live.openFiles(files, fileView, place);
    });
  };
  input.addEventListener("change", () => {
    void openFiles(toUploadedFiles(input.files));
    input.value = ""; // the same file may be chosen again
  });
  // Anywhere on the page, or the browser would navigate to the file.
  addEventListener("dragover", (event) => event.preventDefault());
  addEventListener("drop", (event) => {
    event.preventDefault();
    void openFiles(toUploadedFiles(event.dataTransfer?.files));
  });
  section.querySelector("#write-scenario")!.addEventListener("click", async () => {
    const source = { name: DEFAULT_SCENARIO_NAME, scenario: await readEmbeddedPart(STARTER_PART) };
    await withApi((live, place) => live.edit(source, fileView, place));
  });
  section.addEventListener("click", async ({ target }) => {
    const { example, name = "", files = "[]" } = target instanceof HTMLElement ? target.dataset : {};
    if (example === undefined) return;
    const parts = [[name, example], ...(JSON.parse(files) as readonly string[]).map((file) => [file, file])];
    const embedded = parts.map(async ([name, part]) => ({
      name: name,
      content: new Blob([await readEmbeddedPart(part)]),
    }));
    await openFiles(await Promise.all(embedded));
  });
}

/** Adds "Watch" buttons to the missed alarms in the page's tables. */
function addWatchButtons(withApi: WithApi): void {
  const scenes = JSON.parse(document.getElementById("live-scenes")?.textContent ?? "[]") as readonly EmbeddedScene[];
  for (const scene of scenes) {
    const row = `[data-arm="${CSS.escape(scene.arm)}"]`;
    for (const cell of document.querySelectorAll(`${row} [data-column="missed"]`)) {
      const name = cell.parentElement!.querySelector("bdi")!.textContent;
      const watch = () => void withApi((live, place) => live.watch(scene, place));
      cell.append(" ", button("Watch", watch, { "aria-label": `Watch an alarm that ${name} missed` }));
    }
  }
}

function setUp(section: HTMLElement): void {
  const [status, place] = [".live-said", ".live-place"].map((name) => section.querySelector<HTMLElement>(name)!);
  const withApi: WithApi = async (act) => {
    status.textContent = "Unpacking the simulator …";
    try {
      const parts = await live();
      status.textContent = "";
      await act(parts, place);
    } catch (error) {
      status.textContent = error instanceof Error ? error.message : String(error);
    }
  };
  section.hidden = false;
  section.addEventListener("click", ({ target }) => {
    const part = target instanceof HTMLElement ? (target.dataset.live as PaneId | undefined) : undefined;
    if (part !== undefined) void withApi((live, place) => live.show(part, place));
  });
  const cellChoice = section.querySelector<HTMLSelectElement>("#live-cell");
  cellChoice?.addEventListener("change", () =>
    withApi(async (live, place) => {
      await documentReady;
      const cells = JSON.parse(document.getElementById("live-cells")!.textContent) as readonly EmbeddedScene[];
      await live.showCell(cells[Number(cellChoice.value)], place);
    }),
  );
  setUpUploads(section, status, withApi);
  void documentReady.then(() => addWatchButtons(withApi));
  const handleHash = (): void => {
    if (!location.hash.startsWith("#ask=")) return;
    section.scrollIntoView();
    void withApi((live, place) => live.previewLink(place));
  };
  addEventListener("hashchange", handleHash);
  handleHash();
  if (!location.hash.startsWith("#ask=")) resume(section, status, withApi);
}

/** After a reload, asks for the files that were open, or else opens the editor again on the text that was typed last. */
function resume(section: HTMLElement, status: HTMLElement, withApi: WithApi): void {
  const names = readOpenFiles();
  if (names.length > 0) {
    status.textContent = `The page keeps no file through a reload. To go on, open ${names.join(" and ")} again.`;
    return;
  }
  const source = latestDraftSource();
  if (source === undefined) return;
  const fileView = section.querySelector<HTMLElement>(".log-shown");
  void withApi((live, place) => (fileView === null ? live.show("edit", place) : live.edit(source, fileView, place)));
}
