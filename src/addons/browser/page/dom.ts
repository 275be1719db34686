/** DOM helpers. User text is always inserted as text, never as markup. */

type Attributes = { readonly [name: string]: string };

/** Creates an element. */
export function make<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  attributes: Attributes = {},
  ...children: readonly (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  element.append(...children);
  return element;
}

/** Sets an element's text only if it differs, since screen readers announce every change. */
export function setText(element: Element, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}

/** Creates a button with a click handler. */
export function button(text: string, onClick: () => void, attributes: Attributes = {}): HTMLButtonElement {
  const element = make("button", { type: "button", ...attributes }, text);
  element.addEventListener("click", () => onClick());
  return element;
}

/** Creates a button that saves a file. */
export function saveButton(name: string, content: () => BlobPart, label = `Save ${name}`): HTMLButtonElement {
  return button(label, () => {
    const href = URL.createObjectURL(new Blob([content()]));
    make("a", { href, download: name }).click();
    setTimeout(() => URL.revokeObjectURL(href), SAVE_GRACE_MS);
  });
}

/** The browser reads the file's address only after the user has chosen a folder. */
const SAVE_GRACE_MS = 60_000;

const addedStyles = new Set<string>();

/** Adds a style sheet once. A constructed sheet is not subject to the page's content security policy. */
export function addStyleSheet(style: string): void {
  if (addedStyles.has(style)) return;
  addedStyles.add(style);
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(style);
  document.adoptedStyleSheets.push(sheet);
}

/** Calls `listener` when the element is resized or the colour scheme changes. */
export function onResizeOrThemeChange(element: HTMLElement, listener: () => void, signal: AbortSignal): void {
  const resizeObserver = new ResizeObserver(listener);
  resizeObserver.observe(element);
  const themeObserver = new MutationObserver(listener);
  themeObserver.observe(document.documentElement, { attributeFilter: ["data-theme"] });
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", listener, { signal });
  signal.addEventListener("abort", () => {
    resizeObserver.disconnect();
    themeObserver.disconnect();
  });
}
