/** Commands of a page: copied by a button, with the folder that only the browser knows. A plain script, as client.mjs. */
// @ts-check

(() => {
  /** Copies a text, or selects it where copying is not allowed. @param {HTMLElement} button */
  async function copy(button) {
    const text = document.getElementById(button.dataset.copy ?? "");
    if (text === null) return;
    try {
      await navigator.clipboard.writeText(text.textContent ?? "");
      button.textContent = "Copied";
    } catch {
      getSelection()?.selectAllChildren(text);
    }
  }

  /** Quotes an absolute path as `shellQuote` does. @param {string} path */
  function quote(path) {
    if (/^[\w./:=@%+-]+$/.test(path)) return path;
    return /["“”„$`!]|\\(\\|$)/.test(path) ? `'${path.replaceAll("'", "'\\''")}'` : `"${path}"`;
  }

  /** Commands name files beside the page: only the browser knows where that is. */
  function placeFiles() {
    if (location.protocol !== "file:") return;
    const folder = decodeURIComponent(location.pathname)
      .replace(/[^/]*$/, "")
      .replace(/^\/(?=[A-Za-z]:)/, "");
    for (const file of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-file]"))) {
      file.textContent = quote(folder + file.dataset.file);
    }
    for (const note of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-without-folder]"))) {
      note.hidden = true;
    }
  }

  for (const button of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-copy]"))) {
    button.hidden = false;
    button.addEventListener("click", () => copy(button));
  }
  placeFiles();
})();
