/** Dragging of nodes on a map. A mouse drags any node; touch drags only the selected one, so that the page still scrolls. */

export interface Grip {
  /** The node at a point, in px. */
  readonly at: (x: number, y: number) => number | undefined;
  readonly isChosen: (node: number) => boolean;
  /** Moves a node by an offset in px. */
  readonly move: (node: number, byX: number, byY: number) => void;
  readonly drop: (node: number) => void;
}

/** A smaller movement is a click. */
const CLICK_PX = 5;

interface Held {
  readonly node: number;
  x: number;
  y: number;
  isMoving: boolean;
}

export function letDrag(canvas: HTMLCanvasElement, grip: Grip): void {
  let held: Held | undefined;
  let hasDropped = false;
  const isHeldBy = (event: PointerEvent, node: number) => event.pointerType === "mouse" || grip.isChosen(node);

  canvas.addEventListener("pointerdown", (event) => {
    const node = grip.at(event.offsetX, event.offsetY);
    if (node === undefined || event.button !== 0 || !isHeldBy(event, node)) return;
    hasDropped = false;
    held = { node, x: event.clientX, y: event.clientY, isMoving: false };
    canvas.setPointerCapture(event.pointerId);
  });
  canvas.addEventListener("pointermove", ({ clientX, clientY }) => {
    if (held === undefined) return;
    const [byX, byY] = [clientX - held.x, clientY - held.y];
    held.isMoving ||= Math.hypot(byX, byY) > CLICK_PX;
    if (!held.isMoving) return;
    grip.move(held.node, byX, byY);
    [held.x, held.y] = [clientX, clientY];
  });
  const release = () => {
    const dropped = held?.isMoving === true ? held.node : undefined;
    held = undefined;
    hasDropped = dropped !== undefined;
    if (dropped !== undefined) grip.drop(dropped);
  };
  // Ignore the click that ends a drag: the page may have moved under the pointer.
  const ignoreOnce = (event: Event) => {
    if (hasDropped) event.stopImmediatePropagation();
    hasDropped = false;
  };
  canvas.addEventListener("click", ignoreOnce, { capture: true });
  canvas.addEventListener("pointerup", release);
  canvas.addEventListener("pointercancel", release);
  // A touch on the selected node drags it instead of scrolling.
  canvas.addEventListener(
    "touchstart",
    (event) => {
      const { left, top } = canvas.getBoundingClientRect();
      const { clientX, clientY } = event.touches[0]!;
      const node = grip.at(clientX - left, clientY - top);
      if (node !== undefined && grip.isChosen(node)) event.preventDefault();
    },
    { passive: false },
  );
}
