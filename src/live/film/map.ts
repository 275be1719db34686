/** One protocol's map: a static canvas of nodes under a canvas of moving marks. */
import { make } from "../dom.ts";
import type { SiteShown } from "../messages.ts";
import { type Colours, coloursOf } from "./colours.ts";
import { cutOffAt } from "./cut-off.ts";
import { letDrag } from "./dragging.ts";
import { drawMoving } from "./moving.ts";
import { heightFor, nodeAt, type Places, placesIn } from "./places.ts";
import type { Recording } from "./recording.ts";
import { Viewer } from "./scene.ts";
import type { Snapshot } from "./snapshots.ts";
import { drawStill, looksOf } from "./still.ts";

export interface Look {
  readonly atUs: number;
  /** Simulated time for which a message stays visible. */
  readonly glowUs: number;
  readonly chosen: number | undefined;
  /** Reduced motion. */
  readonly isCalm: boolean;
}

export interface MapWishes {
  readonly node: (node: number | undefined) => void;
  /** Absent if nodes cannot be moved. */
  readonly move?: (node: number, byMetres: readonly [x: number, y: number]) => void;
  /** Called when a drag ends. */
  readonly drop: () => void;
}

/** A higher ratio costs time without visible gain. Our choice. */
const PIXELS_MAX = 2;

export class NodeMap {
  readonly element = make("div", { class: "film-map" });
  readonly #still = make("canvas", { "aria-hidden": "true" });
  readonly #moving = make("canvas", { role: "img" });
  readonly #site: SiteShown;
  #recording: Recording;
  #viewer: Viewer;
  #fitted: { readonly places: Places; readonly colours: Colours } | undefined;
  /** The snapshot on the static canvas and its appearance key; `null` forces a redraw. */
  #shown: Snapshot | undefined | null = null;
  #looks = Number.NaN;
  #chosen: number | undefined;

  constructor(site: SiteShown, recording: Recording, { node: choose, move, drop }: MapWishes) {
    this.#site = site;
    this.#recording = recording;
    this.#viewer = new Viewer(recording, site.nodes.length);
    this.element.append(this.#still, this.#moving);
    const at = (x: number, y: number) => this.#fitted && nodeAt(this.#fitted.places, x, y);
    this.#moving.addEventListener("click", ({ offsetX, offsetY }) => choose(at(offsetX, offsetY)));
    if (move === undefined) return;
    letDrag(this.#moving, {
      at,
      isChosen: (node) => node === this.#chosen,
      move: (node, byX, byY) => {
        const { pxPerMetre } = this.#fitted!.places;
        if (pxPerMetre > 0) move(node, [byX / pxPerMetre, -byY / pxPerMetre]);
      },
      drop: (node) => {
        choose(node);
        drop();
      },
    });
  }

  /** Moves one node without refitting the map. */
  moved(node: number, [byX, byY]: readonly [x: number, y: number]): void {
    if (this.#fitted === undefined) return;
    const { x, y, pxPerMetre } = this.#fitted.places;
    x[node]! += byX * pxPerMetre;
    y[node]! -= byY * pxPerMetre;
    this.#shown = null;
  }

  /** Switches to another recording; `name` is the accessible label. */
  show(recording: Recording, name: string): void {
    this.#recording = recording;
    this.#viewer = new Viewer(recording, this.#site.nodes.length);
    this.#shown = null;
    this.#moving.setAttribute("aria-label", name);
  }

  /** Refits the map to its element and rereads the theme colours. */
  fit(): void {
    const width = this.element.clientWidth;
    if (width === 0) return;
    const height = heightFor(this.#site.nodes, width);
    const scale = Math.min(PIXELS_MAX, devicePixelRatio);
    this.element.style.height = `${height}px`;
    for (const canvas of [this.#still, this.#moving]) {
      canvas.width = Math.round(width * scale);
      canvas.height = Math.round(height * scale);
      canvas.getContext("2d")!.setTransform(scale, 0, 0, scale, 0, 0);
    }
    this.#fitted = { places: placesIn(this.#site.nodes, width, height), colours: coloursOf(this.element) };
    this.#shown = null;
  }

  draw({ atUs, glowUs, chosen, isCalm }: Look): void {
    this.#chosen = chosen;
    if (this.#fitted === undefined) return;
    const site = this.#site;
    const { places, colours } = this.#fitted;
    const snapshot = this.#recording.snapshots.at(atUs);
    if (snapshot !== this.#shown) {
      const looks = looksOf(site, snapshot);
      if (looks !== this.#looks || this.#shown === null)
        drawStill(cleared(this.#still), site, places, colours, snapshot);
      this.#looks = looks;
      this.#shown = snapshot;
    }
    const context = cleared(this.#moving);
    const cutOff = [...cutOffAt(site, this.#recording, atUs).keys()];
    if (cutOff.length > 0) this.#recording.has.cutOff = true;
    const computing = (node: number) => this.#recording.snapshots.computing(node, atUs);
    drawMoving(
      { context, site, places, colours, isCalm, cutOff, computing },
      this.#viewer.at(atUs, glowUs),
      atUs,
      chosen,
    );
  }
}

function cleared(canvas: HTMLCanvasElement): CanvasRenderingContext2D {
  const context = canvas.getContext("2d")!;
  context.clearRect(0, 0, canvas.width, canvas.height);
  return context;
}
