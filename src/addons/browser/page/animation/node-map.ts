/** One protocol's map: a static canvas of nodes under a canvas of moving marks. */
import { make } from "../dom.ts";
import type { SiteLayout } from "../messages.ts";
import { type AnimationColours, readColours } from "./colours.ts";
import { findCutOffNodes } from "./cut-off.ts";
import { drawDynamicLayer } from "./dynamic-layer.ts";
import { type MapProjection, nodeAt, projectMovement, projectSite } from "./map-projection.ts";
import type { Recording } from "./recording.ts";
import type { Snapshot } from "./snapshots.ts";
import { appearanceHash, drawStaticLayer } from "./static-layer.ts";
import { MarkCollector } from "./visible-marks.ts";

export interface MapViewState {
  readonly atUs: number;
  /** Simulated time for which a message stays visible. */
  readonly glowUs: number;
  readonly selected: number | undefined;
  readonly reducesMotion: boolean;
}

export interface MapCallbacks {
  readonly node: (node: number | undefined) => void;
  /** Absent if nodes cannot be moved. */
  readonly move?: (node: number, byMetres: readonly [x: number, y: number]) => void;
  /** Called when a drag ends. */
  readonly drop: () => void;
}

/** A smaller movement is a click. */
const CLICK_PX = 5;
/** A higher ratio costs time without visible gain. Our choice. */
const MAX_PIXEL_RATIO = 2;

export class NodeMap {
  readonly element = make("div", { class: "film-map" });
  readonly #staticCanvas = make("canvas", { "aria-hidden": "true" });
  readonly #dynamicCanvas = make("canvas", { role: "img" });
  readonly #site: SiteLayout;
  #recording: Recording;
  #collector: MarkCollector;
  #layout: { readonly projection: MapProjection; readonly colours: AnimationColours } | undefined;
  /** The snapshot on the static canvas and its appearance key; `null` forces a redraw. */
  #drawnSnapshot: Snapshot | undefined | null = null;
  #appearanceKey = Number.NaN;
  /** The positions last drawn, if nodes move. */
  #moved: MapProjection | undefined;
  #selected: number | undefined;

  constructor(site: SiteLayout, recording: Recording, callbacks: MapCallbacks) {
    this.#site = site;
    this.#recording = recording;
    this.#collector = new MarkCollector(recording, site.nodes.length);
    this.element.append(this.#staticCanvas, this.#dynamicCanvas);
    this.#dynamicCanvas.addEventListener("click", (event) =>
      callbacks.node(this.#nodeAt(event.offsetX, event.offsetY)),
    );
    if (callbacks.move !== undefined) this.#enableDragging(callbacks);
  }

  #nodeAt(xPx: number, yPx: number): number | undefined {
    return this.#layout && nodeAt(this.#moved ?? this.#layout.projection, xPx, yPx);
  }

  /** A mouse drags any node; touch drags only the selected one, so that the page still scrolls. */
  #enableDragging({ node: select, move, drop }: MapCallbacks): void {
    const canvas = this.#dynamicCanvas;
    let drag: { readonly node: number; x: number; y: number; isMoving: boolean } | undefined;
    let hasDropped = false;
    canvas.addEventListener("pointerdown", (event) => {
      const node = this.#nodeAt(event.offsetX, event.offsetY);
      if (node === undefined || event.button !== 0) return;
      if (event.pointerType !== "mouse" && node !== this.#selected) return;
      hasDropped = false;
      drag = { node, x: event.clientX, y: event.clientY, isMoving: false };
      canvas.setPointerCapture(event.pointerId);
    });
    canvas.addEventListener("pointermove", ({ clientX, clientY }) => {
      if (drag === undefined) return;
      const byX = clientX - drag.x;
      const byY = clientY - drag.y;
      drag.isMoving ||= Math.hypot(byX, byY) > CLICK_PX;
      if (!drag.isMoving) return;
      const { pxPerMetre } = this.#layout!.projection;
      if (pxPerMetre > 0) move!(drag.node, [byX / pxPerMetre, -byY / pxPerMetre]);
      [drag.x, drag.y] = [clientX, clientY];
    });
    const release = () => {
      const dropped = drag?.isMoving ? drag.node : undefined;
      drag = undefined;
      hasDropped = dropped !== undefined;
      if (!hasDropped) return;
      select(dropped);
      drop();
    };
    // Ignore the click that ends a drag: the page may have moved under the pointer.
    const ignoreOnce = (event: Event) => {
      if (hasDropped) event.stopImmediatePropagation();
      hasDropped = false;
    };
    const preventScrolling = (event: TouchEvent) => {
      const { left, top } = canvas.getBoundingClientRect();
      const { clientX, clientY } = event.touches[0];
      const node = this.#nodeAt(clientX - left, clientY - top);
      if (node !== undefined && node === this.#selected) event.preventDefault();
    };
    canvas.addEventListener("click", ignoreOnce, { capture: true });
    canvas.addEventListener("pointerup", release);
    canvas.addEventListener("pointercancel", release);
    canvas.addEventListener("touchstart", preventScrolling, { passive: false });
  }

  /** Moves one node without refitting the map. */
  moveNode(node: number, [byX, byY]: readonly [x: number, y: number]): void {
    if (this.#layout === undefined) return;
    const { x, y, pxPerMetre } = this.#layout.projection;
    x[node] += byX * pxPerMetre;
    y[node] -= byY * pxPerMetre;
    this.#drawnSnapshot = null;
  }

  /** Switches to another recording; `name` is the accessible label. */
  show(recording: Recording, name: string): void {
    this.#recording = recording;
    this.#collector = new MarkCollector(recording, this.#site.nodes.length);
    this.#drawnSnapshot = null;
    this.#dynamicCanvas.setAttribute("aria-label", name);
  }

  /** Refits the map to its element and rereads the theme colours. */
  fit(): void {
    const width = this.element.clientWidth;
    if (width === 0) return;
    const { projection, heightPx: height } = projectSite(this.#site, width);
    const scale = Math.min(MAX_PIXEL_RATIO, devicePixelRatio);
    this.element.style.height = `${height}px`;
    for (const canvas of [this.#staticCanvas, this.#dynamicCanvas]) {
      canvas.width = Math.round(width * scale);
      canvas.height = Math.round(height * scale);
      canvas.getContext("2d")!.setTransform(scale, 0, 0, scale, 0, 0);
    }
    this.#layout = { projection, colours: readColours(this.element) };
    this.#drawnSnapshot = null;
  }

  draw({ atUs, glowUs, selected, reducesMotion }: MapViewState): void {
    this.#selected = selected;
    if (this.#layout === undefined) return;
    const site = this.#site;
    const { projection: initial, colours } = this.#layout;
    if (site.movement !== undefined) {
      this.#moved = projectMovement(initial, site.movement, atUs);
      this.#drawnSnapshot = null;
    }
    const projection = this.#moved ?? initial;
    const snapshot = this.#recording.snapshots.at(atUs);
    if (snapshot !== this.#drawnSnapshot) {
      const appearanceKey = appearanceHash(site, snapshot);
      if (appearanceKey !== this.#appearanceKey || this.#drawnSnapshot === null)
        drawStaticLayer(clearCanvas(this.#staticCanvas), site, projection, colours, snapshot);
      this.#appearanceKey = appearanceKey;
      this.#drawnSnapshot = snapshot;
    }
    const context = clearCanvas(this.#dynamicCanvas);
    const cutOff = [...findCutOffNodes(site, this.#recording, atUs).keys()];
    if (cutOff.length > 0) this.#recording.has.cutOff = true;
    const cpuLoad = (node: number) => this.#recording.snapshots.busyShare(node, atUs);
    drawDynamicLayer(
      { context, site, projection, colours, reducesMotion, cutOff, cpuLoad },
      this.#collector.at(atUs, glowUs),
      atUs,
      selected,
    );
  }
}

function clearCanvas(canvas: HTMLCanvasElement): CanvasRenderingContext2D {
  const context = canvas.getContext("2d")!;
  context.clearRect(0, 0, canvas.width, canvas.height);
  return context;
}
