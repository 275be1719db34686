/** Keeps a control under the user's finger while the animation above it changes height. */

const ANCHOR_EVENTS = ["pointerdown", "click", "input"] as const;
/** A touch that starts scrolling fires `pointercancel`. */
const RELEASE_EVENTS = ["wheel", "pointercancel", "keydown"] as const;

interface Anchor {
  readonly element: Element;
  /** Distance from the top of the viewport, px. */
  readonly top: number;
  /** Scroll position at that time, px. */
  readonly scrolled: number;
}

/**
 * Keeps the last touched control at its viewport position until the user touches something else or scrolls. Native scroll anchoring fails
 * when the content above is replaced.
 * @param controls CSS selector of the controls
 * @returns a function that stops anchoring
 */
export function anchorTouchedControl(container: HTMLElement, controls: string): () => void {
  const abort = new AbortController();
  const listenerOptions = { capture: true, passive: true, signal: abort.signal };
  const { style } = document.documentElement;
  let anchor: Anchor | undefined;
  const setAnchor = (element: Element | null, top = element?.getBoundingClientRect().top ?? 0) => {
    anchor = element === null ? undefined : { element, top, scrolled: scrollY };
    // Native anchoring would move it twice.
    style.overflowAnchor = anchor === undefined ? "" : "none";
  };
  const onTouch = ({ target }: Event) => {
    setAnchor(target instanceof Element && container.contains(target) ? target.closest(controls) : null);
  };
  const release = () => setAnchor(null);
  const restorePosition = () => {
    if (anchor === undefined) return;
    const driftPx = anchor.element.getBoundingClientRect().top - anchor.top;
    if (Math.abs(driftPx) < 1) return;
    scrollBy({ top: driftPx, behavior: "instant" });
    setAnchor(anchor.element, anchor.top);
  };
  /** Follows scrolling by the user or a screen reader. */
  const onScroll = () => {
    if (anchor === undefined) return;
    const movedPx = scrollY - anchor.scrolled;
    // Moving up and ending at the bottom is the browser's doing: the page has become shorter.
    const isClamped = movedPx < 0 && scrollY + innerHeight >= document.documentElement.scrollHeight - 1;
    setAnchor(anchor.element, anchor.top - (isClamped ? 0 : movedPx));
  };
  for (const touch of ANCHOR_EVENTS) document.addEventListener(touch, onTouch, listenerOptions);
  for (const leave of RELEASE_EVENTS) document.addEventListener(leave, release, listenerOptions);
  document.addEventListener("scroll", onScroll, listenerOptions);
  const resized = new ResizeObserver(restorePosition);
  for (const element of [document.body, container]) resized.observe(element);
  return () => {
    release();
    abort.abort();
    resized.disconnect();
  };
}
