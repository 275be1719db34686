/** Scroll anchoring: keeps a control under the user's finger while the animation above it changes height. */

const TOUCHES = ["pointerdown", "click", "input"] as const;
/** A touch that starts scrolling fires `pointercancel`. */
const LEAVES = ["wheel", "pointercancel", "keydown"] as const;

interface Held {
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
export function holdTouched(place: HTMLElement, controls: string): () => void {
  const ended = new AbortController();
  const listening = { capture: true, passive: true, signal: ended.signal };
  const { style } = document.documentElement;
  let held: Held | undefined;
  const hold = (element: Element | null, top = element?.getBoundingClientRect().top ?? 0) => {
    held = element === null ? undefined : { element, top, scrolled: scrollY };
    // Native anchoring would move it twice.
    style.overflowAnchor = held === undefined ? "" : "none";
  };
  const take = ({ target }: Event) => {
    hold(target instanceof Element && place.contains(target) ? target.closest(controls) : null);
  };
  const release = () => hold(null);
  const keep = () => {
    if (held === undefined) return;
    const awayPx = held.element.getBoundingClientRect().top - held.top;
    if (Math.abs(awayPx) < 1) return;
    scrollBy({ top: awayPx, behavior: "instant" });
    hold(held.element, held.top);
  };
  /** Follows scrolling by the user or a screen reader. */
  const follow = () => {
    if (held !== undefined) hold(held.element, held.top - (scrollY - held.scrolled));
  };
  for (const touch of TOUCHES) document.addEventListener(touch, take, listening);
  for (const leave of LEAVES) document.addEventListener(leave, release, listening);
  document.addEventListener("scroll", follow, listening);
  const resized = new ResizeObserver(keep);
  for (const one of [document.body, place]) resized.observe(one);
  return () => {
    release();
    ended.abort();
    resized.disconnect();
  };
}
