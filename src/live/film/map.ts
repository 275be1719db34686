/** One protocol's map: a static canvas of nodes under a canvas of moving marks. */
import { make } from "../dom.ts";
import type { SiteLayout } from "../messages.ts";
import { type AnimationColours, readColours } from "./colours.ts";
import { findCutOffNodes } from "./cut-off.ts";
import { enableNodeDrag } from "./dragging.ts";
import { drawDynamicLayer } from "./moving.ts";
import { mapHeightPx, nodeAt, type MapProjection, projectNodes } from "./places.ts";
import type { Recording } from "./recording.ts";
import { MarkCollector } from "./scene.ts";
import type { Snapshot } from "./snapshots.ts";
import { drawStaticLayer, appearanceHash } from "./still.ts";

export interface MapViewState {
  readonly atUs: number;
  /** Simulated time for which a message stays visible. */
  readonly glowUs: number;
  readonly chosen: number | undefined;
  /** Reduced motion. */
  readonly isCalm: boolean;
}

export interface MapCallbacks {
  readonly node: (node: number | undefined) => void;
  /** Absent if nodes cannot be moved. */
  readonly move?: (node: number, byMetres: readonly [x: number, y: number]) => void;
  /** Called when a drag ends. */
  readonly drop: () => void;
}

/** A higher ratio costs time without visible gain. Our choice. */
const MAX_PIXEL_RATIO = 2;

export class NodeMap {
  readonly element = make("div", { class: "film-map" });
  readonly #still = make("canvas", { "aria-hidden": "true" });
  readonly #moving = make("canvas", { role: "img" });
  readonly #site: SiteLayout;
  #recording: Recording;
  #viewer: MarkCollector;
  #fitted: { readonly places: MapProjection; readonly colours: AnimationColours } | undefined;
  /** The snapshot on the static canvas and its appearance key; `null` forces a redraw. */
  #shown: Snapshot | undefined | null = null;
  #looks = Number.NaN;
  #chosen: number | undefined;

  constructor(site: SiteLayout, recording: Recording, { node: choose, move, drop }: MapCallbacks) {
    this.#site = site;
    this.#recording = recording;
    this.#viewer = new MarkCollector(recording, site.nodes.length);
    this.element.append(this.#still, this.#moving);
    const at = (x: number, y: number) => this.#fitted && nodeAt(this.#fitted.places, x, y);
    this.#moving.addEventListener("click", ({ offsetX, offsetY }) => choose(at(offsetX, offsetY)));
    if (move === undefined) return;
    enableNodeDrag(this.#moving, {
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
    this.#viewer = new MarkCollector(recording, this.#site.nodes.length);
    this.#shown = null;
    this.#moving.setAttribute("aria-label", name);
  }

  /** Refits the map to its element and rereads the theme colours. */
  fit(): void {
    const width = this.element.clientWidth;
    if (width === 0) return;
    const height = mapHeightPx(this.#site.nodes, width);
    const scale = Math.min(MAX_PIXEL_RATIO, devicePixelRatio);
    this.element.style.height = `${height}px`;
    for (const canvas of [this.#still, this.#moving]) {
      canvas.width = Math.round(width * scale);
      canvas.height = Math.round(height * scale);
      canvas.getContext("2d")!.setTransform(scale, 0, 0, scale, 0, 0);
    }
    this.#fitted = { places: projectNodes(this.#site.nodes, width, height), colours: readColours(this.element) };
    this.#shown = null;
  }

  draw({ atUs, glowUs, chosen, isCalm }: MapViewState): void {
    this.#chosen = chosen;
    if (this.#fitted === undefined) return;
    const site = this.#site;
    const { places, colours } = this.#fitted;
    const snapshot = this.#recording.snapshots.at(atUs);
    if (snapshot !== this.#shown) {
      const looks = appearanceHash(site, snapshot);
      if (looks !== this.#looks || this.#shown === null)
        drawStaticLayer(clearCanvas(this.#still), site, places, colours, snapshot);
      this.#looks = looks;
      this.#shown = snapshot;
    }
    const context = clearCanvas(this.#moving);
    const cutOff = [...findCutOffNodes(site, this.#recording, atUs).keys()];
    if (cutOff.length > 0) this.#recording.has.cutOff = true;
    const computing = (node: number) => this.#recording.snapshots.busyShare(node, atUs);
    drawDynamicLayer(
      { context, site, places, colours, isCalm, cutOff, computing },
      this.#viewer.at(atUs, glowUs),
      atUs,
      chosen,
    );
  }
}

function clearCanvas(canvas: HTMLCanvasElement): CanvasRenderingContext2D {
  const context = canvas.getContext("2d")!;
  context.clearRect(0, 0, canvas.width, canvas.height);
  return context;
}
