/** Dragging of nodes on a map. A mouse drags any node; touch drags only the selected one, so that the page still scrolls. */

export interface DragTarget {
  /** The node at a point, in px. */
  readonly at: (x: number, y: number) => number | undefined;
  readonly isChosen: (node: number) => boolean;
  /** Moves a node by an offset in px. */
  readonly move: (node: number, byX: number, byY: number) => void;
  readonly drop: (node: number) => void;
}

/** A smaller movement is a click. */
const CLICK_PX = 5;

interface DragState {
  readonly node: number;
  x: number;
  y: number;
  isMoving: boolean;
}

export function enableNodeDrag(canvas: HTMLCanvasElement, target: DragTarget): void {
  let drag: DragState | undefined;
  let hasDropped = false;
  const canDrag = (event: PointerEvent, node: number) => event.pointerType === "mouse" || target.isChosen(node);

  canvas.addEventListener("pointerdown", (event) => {
    const node = target.at(event.offsetX, event.offsetY);
    if (node === undefined || event.button !== 0 || !canDrag(event, node)) return;
    hasDropped = false;
    drag = { node, x: event.clientX, y: event.clientY, isMoving: false };
    canvas.setPointerCapture(event.pointerId);
  });
  canvas.addEventListener("pointermove", ({ clientX, clientY }) => {
    if (drag === undefined) return;
    const [byX, byY] = [clientX - drag.x, clientY - drag.y];
    drag.isMoving ||= Math.hypot(byX, byY) > CLICK_PX;
    if (!drag.isMoving) return;
    target.move(drag.node, byX, byY);
    [drag.x, drag.y] = [clientX, clientY];
  });
  const release = () => {
    const dropped = drag?.isMoving === true ? drag.node : undefined;
    drag = undefined;
    hasDropped = dropped !== undefined;
    if (dropped !== undefined) target.drop(dropped);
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
      const node = target.at(clientX - left, clientY - top);
      if (node !== undefined && target.isChosen(node)) event.preventDefault();
    },
    { passive: false },
  );
}
