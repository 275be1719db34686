/**
 * The script of a page with a film by the made-up engine. The page's address says of how many nodes and seconds: `#2000,120`. Where nodes
 * are put is written into the page, and shown. Tests find the film as `film`.
 */
import { mountAnimation } from "../../../../../src/addons/browser/page/animation/mount-animation.ts";
import type { RunSpec } from "../../../../../src/addons/browser/page/messages.ts";
import { madeUpEngine } from "./made-up.ts";

const [nodes = 50, seconds = 600] = location.hash.slice(1).split(",").map(Number);
const place = document.getElementById("film")!;
const asked: RunSpec = { scenario: "" };
const film = mountAnimation(
  place,
  madeUpEngine({ nodes, durationUs: seconds * 1e6 }),
  asked,
  (placed) => {
    document.body.dataset.placed = JSON.stringify(placed);
    film.show(asked);
  },
  (faults) => film.show({ ...asked, set: [`faults=${JSON.stringify(faults)}`] }),
);
Object.assign(globalThis, { film });
