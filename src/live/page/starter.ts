/** Small bootstrap script of every page that embeds the simulator. The rest is unpacked on first use, so that the page loads quickly. */
import type { PageScene } from "../../../reports/page/simulator.ts";
import { button } from "../dom.ts";
import { type GivenFile, givenIn } from "./given-files.ts";
import type { OfPage } from "./of-page.ts";
import type { Part } from "./parts.ts";
import { unpacked, whole } from "./unpacked.ts";

/** Each page implements only the part that its elements use. */
type Live = NonNullable<OfPage["resonanceLive"]>;

let started: Promise<Live> | undefined;

/** Unpacks the simulator once. */
function live(): Promise<Live> {
  started ??= start();
  return started;
}

async function start(): Promise<Live> {
  const script = document.createElement("script");
  script.textContent = await unpacked("live");
  document.head.append(script); // runs at once: the content security policy lists its hash
  const { resonanceLive } = globalThis as OfPage;
  if (resonanceLive === undefined) throw new Error("This browser did not start the simulator.");
  return resonanceLive;
}

(globalThis as OfPage).resonance = { run: async (...asked) => (await live()).run(...asked) };

const section = document.getElementById("live");
if (section !== null) begin(section);

type Use = (act: (live: Live, place: HTMLElement) => unknown) => Promise<void>;

/** Handles chosen or dropped files and example buttons, if the page has them. */
function beginFiles(section: HTMLElement, said: HTMLElement, use: Use): void {
  const shown = section.querySelector<HTMLElement>(".log-shown");
  const input = section.querySelector<HTMLInputElement>("#log-file");
  if (shown === null || input === null) return;
  const take = async (files: readonly GivenFile[]): Promise<void> => {
    if (files.length === 0) return;
    await use(async (live, place) => {
      said.textContent = await live.take(files, shown, place);
    });
  };
  input.addEventListener("change", () => {
    void take(givenIn(input.files));
    input.value = ""; // the same file may be chosen again
  });
  // Anywhere on the page, or the browser would navigate to the file.
  addEventListener("dragover", (event) => event.preventDefault());
  addEventListener("drop", (event) => {
    event.preventDefault();
    void take(givenIn(event.dataTransfer?.files));
  });
  section.addEventListener("click", async ({ target }) => {
    const { example, name = "", files = "[]" } = target instanceof HTMLElement ? target.dataset : {};
    if (example === undefined) return;
    const parts = [[name, example], ...(JSON.parse(files) as readonly string[]).map((file) => [file, file])];
    const held = parts.map(async ([name, part]) => ({ name: name!, content: new Blob([await unpacked(part!)]) }));
    await take(await Promise.all(held));
  });
}

/** Adds "Watch" buttons to the missed alarms in the page's tables. */
function beginScenes(use: Use): void {
  const scenes = JSON.parse(document.getElementById("live-scenes")?.textContent ?? "[]") as readonly PageScene[];
  for (const scene of scenes) {
    const row = `[data-arm="${CSS.escape(scene.arm)}"]`;
    for (const cell of document.querySelectorAll(`${row} [data-title="alarms missed"]`)) {
      const name = cell.parentElement!.querySelector("bdi")!.textContent;
      const watch = () => void use((live, place) => live.watch(scene, place));
      cell.append(" ", button("Watch", watch, { "aria-label": `Watch an alarm that ${name} missed` }));
    }
  }
}

function begin(section: HTMLElement): void {
  const [said, place] = [".live-said", ".live-place"].map((name) => section.querySelector<HTMLElement>(name)!);
  const use: Use = async (act) => {
    said!.textContent = "Unpacking the simulator …";
    try {
      const parts = await live();
      said!.textContent = "";
      await act(parts, place!);
    } catch (error) {
      said!.textContent = error instanceof Error ? error.message : String(error);
    }
  };
  section.hidden = false;
  section.addEventListener("click", ({ target }) => {
    const part = target instanceof HTMLElement ? (target.dataset.live as Part | undefined) : undefined;
    if (part !== undefined) void use((live, place) => live.show(part, place));
  });
  beginFiles(section, said!, use);
  void whole.then(() => beginScenes(use));
  const follow = (): void => {
    if (!location.hash.startsWith("#ask=")) return;
    section.scrollIntoView();
    void use((live, place) => live.offer(place));
  };
  addEventListener("hashchange", follow);
  follow();
}
