/**
 * What a page does in the browser: it draws the charts, and lets a reader choose what they show. It is a plain script,
 * put into the page as it stands here; without it the page still tells everything but the charts' details.
 */
// @ts-check

/**
 * @typedef {object} Drawing
 * @property {string} id
 * @property {string} title
 * @property {import("vega").Spec} spec without a theme
 * @property {readonly string[]} signals those that the page sets
 * @property {number} width px of a picture that is saved
 * @property {number} height px that it takes, about
 */

/**
 * @typedef {object} Drawings
 * @property {{ readonly [theme: string]: import("vega").Config }} themes
 * @property {readonly string[]} protocols names, in the order of the tables' columns
 * @property {{ readonly [control: string]: readonly string[] }} choices what each list of the controls offers
 * @property {readonly Drawing[]} charts
 */

(() => {
  /** @type {typeof import("vega") & { expressionInterpreter: unknown }} */
  const vega = /** @type {any} */ (globalThis).vega;
  /** @type {Drawings} */
  const drawings = JSON.parse(document.getElementById("drawings")?.textContent ?? "");
  const controls = /** @type {HTMLFormElement | null} */ (document.querySelector("form.controls:not([name=explorer])"));
  const themes = /** @type {HTMLFormElement | null} */ (document.querySelector("form.theme"));
  const systemIsDark = matchMedia("(prefers-color-scheme: dark)");
  const tip = document.createElement("div");
  /** @type {Map<string, import("vega").View>} */
  const views = new Map();
  /** Signal → its value; what no control sets stays as the chart has it. @type {Map<string, unknown>} */
  const chosen = new Map();
  /** Chart → what its own lists and sliders were set to. @type {Map<string, [string, unknown][]>} */
  const kept = new Map();
  let isPrinting = false;

  /** @returns {"light" | "dark"} */
  function theme() {
    if (isPrinting) return "light";
    const wish = document.documentElement.dataset.theme;
    if (wish === "light" || wish === "dark") return wish;
    return systemIsDark.matches ? "dark" : "light";
  }

  /** Draws a chart, or draws it again. @param {Drawing} drawing */
  function draw(drawing) {
    const place = placeOf(drawing);
    if (place === null) return;
    keepChoices(drawing);
    views.get(drawing.id)?.finalize();
    views.set(drawing.id, viewOf(drawing, place));
    place.style.minHeight = "";
  }

  /** @param {Drawing} drawing @returns {HTMLElement | null} */
  function placeOf({ id }) {
    return document.querySelector(`[data-chart="${id}"]`);
  }

  /** Draws all charts again that are drawn, in another theme. */
  function drawAgain() {
    for (const drawing of drawings.charts) if (views.has(drawing.id)) draw(drawing);
  }

  /** Large pages open at once: a chart is drawn when a reader comes near to it. */
  function drawWhenReached() {
    const watcher = new IntersectionObserver(
      (entries) => {
        for (const { isIntersecting, target } of entries) {
          const drawing = drawings.charts.find((chart) => placeOf(chart) === target);
          if (!isIntersecting || drawing === undefined) continue;
          watcher.unobserve(target);
          if (!views.has(drawing.id)) draw(drawing);
        }
      },
      { rootMargin: "50%" },
    );
    for (const drawing of drawings.charts) {
      const place = placeOf(drawing);
      if (place === null) continue;
      place.style.minHeight = `${drawing.height}px`;
      watcher.observe(place);
    }
  }

  /** What a chart's own lists and sliders are set to, so that it can be drawn again with them. @param {Drawing} drawing */
  function keepChoices({ id, spec }) {
    const view = views.get(id);
    if (view === undefined) return;
    const bound = (spec.signals ?? []).filter((signal) => "bind" in signal).map(({ name }) => name);
    kept.set(
      id,
      bound.map((name) => [name, view.signal(name)]),
    );
  }

  /** @param {Drawing} drawing @param {HTMLElement} place */
  function viewOf({ id, spec, signals }, place) {
    const options = /** @type {import("vega").ViewOptions} */ ({ renderer: "svg", hover: true, tooltip: showTip });
    const runtime = vega.parse(spec, drawings.themes[theme()], { ast: true });
    const expr = vega.expressionInterpreter;
    const view = new vega.View(runtime, /** @type {any} */ ({ ...options, expr, container: place }));
    for (const [name, value] of kept.get(id) ?? []) view.signal(name, value);
    for (const [name, value] of chosen)
      if (signals.includes(name) && offers(spec, name, value)) view.signal(name, value);
    // The listeners come after the first run, in which a chart that lacks the reader's choice would report its own default.
    view.run();
    for (const name of ["node", "protocol"]) {
      if (!signals.includes(name)) continue;
      view.addSignalListener(name, choose);
    }
    return view;
  }

  /** Sets a signal of every chart that has it, and the control that shows it. @param {string} name @param {unknown} value */
  function choose(name, value) {
    if (chosen.get(name) === value) return;
    chosen.set(name, value);
    for (const { id, spec, signals } of drawings.charts) {
      if (signals.includes(name) && offers(spec, name, value)) views.get(id)?.signal(name, value).runAsync();
    }
    const list = controls?.elements.namedItem(name);
    const position = drawings.choices[name]?.indexOf(/** @type {string} */ (value)) ?? -1;
    if (list instanceof HTMLSelectElement && position >= 0) list.selectedIndex = position;
  }

  /** The lists say what the charts show at first, drawn or not. */
  function chooseFirst() {
    for (const name of ["node", "protocol"]) {
      const drawing = drawings.charts.find(({ signals }) => signals.includes(name));
      const signal = drawing?.spec.signals?.find((candidate) => candidate.name === name);
      if (signal !== undefined && "value" in signal) choose(name, signal.value);
    }
  }

  /** Whether a chart's own list has a value, where it has one. @param {import("vega").Spec} spec @param {string} name @param {unknown} value */
  function offers(spec, name, value) {
    const options = listOf(spec, name)?.options;
    return options === undefined || options.includes(value);
  }

  /** The list below a chart that sets a signal. @param {import("vega").Spec} spec @param {string} name */
  function listOf(spec, name) {
    const signal = spec.signals?.find((candidate) => candidate.name === name);
    const bind = signal !== undefined && "bind" in signal ? signal.bind : undefined;
    return bind !== undefined && "options" in bind ? bind : undefined;
  }

  /** Shows the protocols that are ticked, in the charts that follow. */
  function chooseProtocols() {
    const boxes = /** @type {NodeListOf<HTMLInputElement>} */ (document.querySelectorAll("input[name=protocol-shown]"));
    const isShown = [...boxes].map((box) => box.checked);
    choose(
      "protocols",
      drawings.protocols.filter((_, i) => isShown[i]),
    );
  }

  /** Vega's tooltips: what a mark stands for, next to the pointer. @type {import("vega").TooltipHandler} */
  function showTip(_, event, __, value) {
    const isThere = value !== null && value !== undefined && value !== "" && event instanceof MouseEvent;
    tip.hidden = !isThere;
    if (!isThere) return;
    const entries = typeof value === "object" ? Object.entries(value) : [["", String(value)]];
    const list = document.createElement("dl");
    for (const [key, text] of entries) {
      if (text !== "") list.append(element("dt", key), element("dd", String(text)));
    }
    tip.replaceChildren(list);
    const { width, height } = tip.getBoundingClientRect();
    const isRight = event.clientX + width + 24 > document.documentElement.clientWidth;
    tip.style.left = `${Math.max(4, isRight ? event.clientX - width - 12 : event.clientX + 12)}px`;
    tip.style.top = `${Math.max(4, Math.min(event.clientY + 12, innerHeight - height - 4))}px`;
  }

  /** @param {string} name @param {string} text */
  function element(name, text) {
    const made = document.createElement(name);
    made.textContent = text;
    return made;
  }

  /** Saves a chart with what is chosen in it. @param {string} id @param {string} form */
  async function save(id, form) {
    const drawing = drawings.charts.find((chart) => chart.id === id);
    const view = views.get(id);
    if (drawing === undefined || view === undefined) return;
    download(await pictureOf(drawing, view, form), `${id}.${form}`);
  }

  /** Pixels of a saved PNG for each point of a figure. */
  const FIGURE_SCALE = 4;

  /** Saves a figure that came drawn. Its markup has the light colours. @param {Element} figure @param {string} id @param {string} form */
  async function saveFigure(figure, id, form) {
    const svg = new Blob([new XMLSerializer().serializeToString(figure)], { type: "image/svg+xml" });
    if (form === "svg") return download(svg, `${id}.svg`);
    const image = new Image();
    image.src = URL.createObjectURL(svg);
    await image.decode();
    const canvas = document.createElement("canvas");
    canvas.width = FIGURE_SCALE * image.width;
    canvas.height = FIGURE_SCALE * image.height;
    canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height);
    URL.revokeObjectURL(image.src);
    canvas.toBlob((blob) => download(blob, `${id}.png`));
  }

  /** @param {Blob | null} blob @param {string} name */
  function download(blob, name) {
    if (blob === null) return;
    const link = document.createElement("a");
    link.href = URL.createObjectURL(blob);
    link.download = name;
    link.click();
    setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
  }

  /** A chart as a file for documents: with its title, on white. @param {Drawing} drawing @param {import("vega").View} shown @param {string} form */
  async function pictureOf({ title, spec, width }, shown, form) {
    const names = (spec.signals ?? []).filter((signal) => "bind" in signal).map(({ name }) => name);
    const lists = names.flatMap((name) => {
      const list = listOf(spec, name);
      const text = list?.labels?.[list.options.indexOf(shown.signal(name))] ?? shown.signal(name);
      return list === undefined ? [] : [`${list.name?.trim() ?? name}: ${text}`];
    });
    /** @type {import("vega").Title} */
    const named = { text: title, anchor: "start", frame: "group", aria: false };
    const titled = {
      ...spec,
      title: lists.length === 0 ? named : { ...named, subtitle: lists.join(" · ") },
      background: "#ffffff",
    };
    const expr = vega.expressionInterpreter;
    const runtime = vega.parse(titled, drawings.themes.light, { ast: true });
    const view = new vega.View(runtime, /** @type {any} */ ({ renderer: "none", expr }));
    try {
      // What sizes begin with is computed in the first run.
      await view.runAsync();
      view.signal("width", width).signal("room", width);
      for (const name of [...names, "protocols"]) {
        if (spec.signals?.some((signal) => signal.name === name)) view.signal(name, shown.signal(name));
      }
      if (form === "svg") return new Blob([await view.toSVG()], { type: "image/svg+xml" });
      const canvas = await view.toCanvas(2);
      return await new Promise((/** @type {BlobCallback} */ resolve) => canvas.toBlob(resolve, "image/png"));
    } finally {
      view.finalize();
    }
  }

  /** Paper is white and has no buttons: charts are drawn light for it, what is folded is opened, and both put back. */
  function readyForPrint() {
    /** @type {HTMLDetailsElement[]} */
    let folded = [];
    addEventListener("beforeprint", () => {
      // The answer is quoted with its scenario, and with what explains its tables.
      const parts = document.documentElement.dataset.print === "all" ? "body" : ":is(header, .columns, .ask-panel)";
      const closed = document.querySelectorAll(`${parts} details:not([open])`);
      folded = [.../** @type {NodeListOf<HTMLDetailsElement>} */ (closed)];
      for (const details of folded) details.open = true;
      isPrinting = true;
      for (const drawing of drawings.charts) if (isPrinted(drawing)) draw(drawing);
    });
    addEventListener("afterprint", () => {
      for (const details of folded) details.open = false;
      folded = [];
      isPrinting = false;
      drawAgain();
    });
  }

  /** What is beside the answer is printed on request only. @param {Drawing} drawing */
  function isPrinted(drawing) {
    return document.documentElement.dataset.print === "all" || !placeOf(drawing)?.closest(".rest");
  }

  tip.className = "tip";
  tip.hidden = true;
  document.body.append(tip);
  addEventListener("scroll", () => {
    tip.hidden = true;
  });
  for (const hidden of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("form, .save"))) {
    hidden.hidden = false;
  }
  controls?.addEventListener("change", ({ target }) => {
    if (target instanceof HTMLSelectElement) choose(target.name, drawings.choices[target.name]?.[target.selectedIndex]);
    else chooseProtocols();
  });
  themes?.addEventListener("change", ({ target }) => {
    if (!(target instanceof HTMLSelectElement)) return;
    document.documentElement.dataset[target.name] = target.value;
    if (target.name === "theme") drawAgain();
  });
  systemIsDark.addEventListener("change", drawAgain);
  document.addEventListener("click", ({ target }) => {
    if (!(target instanceof HTMLElement)) return;
    const { save: form, of } = target.dataset;
    if (form === undefined || of === undefined) return;
    const figure = target.closest("figure")?.querySelector(".paper svg");
    if (figure) saveFigure(figure, of, form);
    else save(of, form);
  });
  readyForPrint();
  chooseFirst();
  drawWhenReached();
  /** @type {any} */ (globalThis).startExplorer({ vega, showTip, download, element });
})();
