/** The explorer of a sweep's page: fills its layouts with the chosen metric. A plain script, started by client.mjs. */
// @ts-check

/**
 * @typedef {import("../explorer.ts").ExplorerMetric} Metric
 * @typedef {import("../explorer.ts").ExplorerView} Layout
 * @typedef {{ arm: number, [field: string]: any }} Mark
 */

/**
 * @param {object} page
 * @param {typeof import("vega") & { expressionInterpreter: unknown }} page.vega
 * @param {(handler: null, event: Event, item: null, value: unknown) => void} page.showTip
 * @param {(blob: Blob | null, name: string) => void} page.download
 * @param {(name: string, text: string) => HTMLElement} page.element
 */
function startExplorer({ vega, showTip, download, element }) {
  const controls = document.forms.namedItem("explorer");
  if (controls === null) return;
  /** @type {import("../explorer.ts").Explorer & { placeholder: string, xPlaceholder: string, dataName: string, panelsShown: number }} */
  const data = JSON.parse(document.getElementById("explorer-data")?.textContent ?? "");
  /** Figures are laid out in points, for paper; a screen shows them larger. */
  const ZOOM = 1.8;
  const isPhone = matchMedia("(max-width: 40rem)");
  const metricAt = (/** @type {string} */ path) => data.metrics.find((metric) => metric.path === path);
  const missed = metricAt("missedAlarms");

  /** Gives a list its options, keeps its choice if that is among them, and returns it. @param {HTMLSelectElement} list @param {string[]} options */
  function offer(list, options) {
    const chosen = Math.max(0, options.indexOf(list.value));
    list.replaceChildren(...options.map((text) => new Option(text, text)));
    list.selectedIndex = chosen;
    /** @type {HTMLElement} */ (list.parentElement).hidden = options.length < 2;
    return chosen;
  }

  /** @param {Layout} layout @param {Metric} metric @param {Metric | undefined} xMetric @param {number} page @returns {Mark[]} */
  function marksOf({ places, panels, lines }, metric, xMetric, page) {
    return places.flatMap(([arm, rank, line, x, y]) => {
      if (Math.floor(rank / data.panelsShown) !== page) return [];
      const place = { arm, rank, panel: panels[rank], line: lines[line], x, y };
      const [mean, low, high] = metric.estimates[arm];
      const mark = { ...place, mean, low, high, metric: metric.path };
      if (xMetric === undefined) return /** @type {Mark[]} */ ([mark]);
      const [xMean, xLow, xHigh] = xMetric.estimates[arm];
      return [{ ...mark, x: xMean, xLow, xHigh }];
    });
  }

  /** The legend's entries that have a mark, moved up into the first places. @param {{ line: string, left: number, top: number }[]} keys @param {Mark[]} marks */
  function drawnKeys(keys, marks) {
    const drawn = keys.filter((key) => marks.some(({ line }) => line === key.line));
    return drawn.map((key, i) => ({ ...key, left: keys[i].left, top: keys[i].top }));
  }

  /** Fills the string literals of an expression, such as a mark's accessible label. @param {string} expression @param {Map<string, string>} titles */
  function withTitles(expression, titles) {
    return [...titles].reduce(
      (text, [placeholder, title]) => text.replaceAll(placeholder, () => JSON.stringify(title).slice(1, -1)),
      expression,
    );
  }

  /** The layout's specification with the metric's title, scale and values. @param {Layout} layout @param {Metric} metric @param {Metric | undefined} xMetric @param {Mark[]} marks @param {boolean} isLog */
  function specOf(layout, metric, xMetric, marks, isLog) {
    const { spec, notes } = (isPhone.matches && layout.narrow) || layout;
    const methods = [...new Set([metric.method, xMetric?.method ?? metric.method])].sort().join(" ");
    const titled = { ...spec, title: { .../** @type {object} */ (spec.title), text: notes[methods] } };
    const scale = layout.kind === "heat" ? /^fill$/ : /(^|_)y$/;
    const titles = new Map([
      [data.placeholder, isLog ? `${metric.title}, log scale` : metric.title],
      [data.xPlaceholder, xMetric?.title ?? ""],
    ]);
    return JSON.parse(JSON.stringify(titled), (key, value) => {
      if (titles.has(value)) return titles.get(value);
      if (key === "signal" && typeof value === "string") return withTitles(value, titles);
      if (value?.name === data.dataName) return { ...value, values: marks };
      if (Array.isArray(value) && value[0]?.hasDash !== undefined) return drawnKeys(value, marks);
      return isLog && value?.type === "linear" && scale.test(value.name) ? { ...value, type: "log" } : value;
    });
  }

  /** @param {Metric} metric @param {number} arm */
  function estimateText({ estimates }, arm) {
    const [mean, low, high] = estimates[arm];
    return low === undefined ? `${mean ?? "not defined"}` : `${mean} [${low}, ${high}]`;
  }

  /** A row for each drawn arm, with its estimates. @param {Mark[]} marks @param {Metric} metric @param {Metric | undefined} xMetric */
  function csvOf(marks, metric, xMetric) {
    const shown = xMetric === undefined ? [metric] : [metric, xMetric];
    const rows = [...new Set(marks.map(({ arm }) => arm))].map((arm) => [
      data.arms[arm].csv,
      ...shown.flatMap(({ path, estimates, perBase, qualifiers, qualifierOf }) => {
        const figures = [0, 1, 2].map((i) => estimates[arm][i] && Number((estimates[arm][i] / perBase).toPrecision(5)));
        return [path, ...figures, qualifiers[qualifierOf?.[arm] ?? 0]];
      }),
    ]);
    const head = [data.csvHead, ...data.csvColumns.slice(0, shown.length)];
    return [head, ...rows].map((row) => `${row.join(",")}\r\n`).join("");
  }

  /** A command for each run of a mark, with the run's value where the page holds it. @param {Mark} mark */
  function runsOf({ arm, metric }) {
    const { label, cell, gaps } = data.arms[arm];
    if (cell === undefined) return [];
    const { title, bySeed } = /** @type {Metric} */ (metricAt(metric));
    const folder = document.querySelector(".explorer [data-file]")?.textContent;
    const commands = data.seeds.flatMap((seed, i) => {
      const value = bySeed?.[arm][i] ?? null;
      const comment = value === null ? "" : `  # ${value}`;
      return gaps.includes(i) ? [] : [`npx resonance run ${folder} --cell ${cell} --seed ${seed}${comment}`];
    });
    const list = element("pre", commands.join("\n"));
    list.tabIndex = 0;
    return [element("p", `Runs of ${label}${bySeed === undefined ? "" : `, each with its ${title}`}:`), list];
  }

  /** @param {HTMLElement} card @param {HTMLFormElement} shared */
  function setUp(card, shared) {
    const kind = card.dataset.view;
    const own = /** @type {HTMLFormElement} */ (card.querySelector("form"));
    const [plot, caption, runs] = [".plot", "figcaption", ".runs"].map(
      (selector) => /** @type {HTMLElement} */ (card.querySelector(selector)),
    );
    const chooser = kind === "trade-off" ? own : shared;
    /** @type {import("vega").View | undefined} */
    let view;
    let name = "";
    let csv = "";

    /** The metric on the card's x axis, if it has one. */
    function chosenXMetric() {
      if (kind === "trade-off") return missed;
      // In the list, the metrics follow the parameters.
      const index = shared.by.selectedIndex - shared.by.firstElementChild.childElementCount;
      return kind === "lines" && index >= 0 ? data.metrics[index] : undefined;
    }

    async function draw() {
      const by = data.axes[shared.by.selectedIndex]?.path;
      const xMetric = chosenXMetric();
      const layoutKind = xMetric === undefined ? kind : "trade-off";
      const layouts = data.views.filter((candidate) => candidate.kind === layoutKind && (candidate.by ?? by) === by);
      const variants = layouts.map(({ variant }) => variant);
      const layout = layouts[offer(own.variant, variants)];
      card.hidden = layout === undefined;
      if (layout === undefined) return;
      const count = layout.panels.length;
      const shown = data.panelsShown;
      const pages = Array.from(
        { length: Math.ceil(count / shown) },
        (_, i) => `panels ${i * shown + 1} to ${Math.min(count, (i + 1) * shown)} of ${count}`,
      );
      const metric = data.metrics[chooser.metric.selectedIndex];
      const all = marksOf(layout, metric, xMetric, offer(own.page, pages));
      const known = all.filter(({ mean, x }) => mean !== undefined && x !== undefined);
      const wantsLog = chooser.log.checked;
      const isLog = wantsLog && known.every(({ mean }) => mean > 0);
      const isCut = (/** @type {Mark} */ { low }) => isLog && low <= 0;
      const marks = known.map((mark) => (isCut(mark) ? { ...mark, low: undefined, high: undefined } : mark));
      caption.textContent = [
        known.length < all.length ? "Infinite and undefined values are not drawn. " : "",
        ...[...new Set([metric, xMetric])].map((shown) => (shown?.note ? `${shown.note} ` : "")),
        wantsLog && !isLog ? "The scale stays linear, because some values are zero." : "",
        known.some(isCut) ? "Intervals that reach zero are not drawn on a log scale." : "",
      ].join("");
      runs.replaceChildren();
      name = xMetric === undefined ? `${kind}-${metric.path}` : `${metric.path}-by-${xMetric.path}`;
      // A value that cannot be drawn, such as a lost alarm's delay, keeps its row.
      csv = csvOf(all, metric, xMetric);
      view?.finalize();
      const runtime = vega.parse(specOf(layout, metric, xMetric, marks, isLog), undefined, { ast: true });
      view = new vega.View(
        runtime,
        /** @type {any} */ ({ renderer: "svg", expr: vega.expressionInterpreter, container: plot }),
      );
      // A line or a band stands for several arms.
      const markOf = (/** @type {any} */ item) =>
        item?.datum?.arm === undefined || ["line", "area"].includes(item.mark.marktype) ? undefined : item.datum;
      view.addEventListener("click", (_, item) => markOf(item) && runs.replaceChildren(...runsOf(markOf(item))));
      view.addEventListener("pointermove", (event, item) => {
        const mark = markOf(item);
        const values = [metricAt(mark?.metric), xMetric].flatMap((shown) =>
          mark && shown ? [[shown.title, estimateText(shown, mark.arm)]] : [],
        );
        showTip(null, event, null, mark && Object.fromEntries([["protocol", data.arms[mark.arm].label], ...values]));
      });
      await view.runAsync();
      const svg = plot.querySelector("svg");
      const width = Number(svg?.getAttribute("width"));
      if (svg !== null) svg.style.width = `${ZOOM * width}px`;
    }

    own.addEventListener("change", draw);
    isPhone.addEventListener("change", draw);
    if (kind === "lines" || kind === "heat") shared.addEventListener("change", draw);
    plot.addEventListener("pointerleave", (event) => showTip(null, event, null, null));
    card.querySelector(".save")?.addEventListener("click", async ({ target }) => {
      if (!(target instanceof HTMLButtonElement) || view === undefined) return;
      if (target.value === "csv") download(new Blob([csv], { type: "text/csv" }), `${name}.csv`);
      else if (target.value === "svg")
        download(new Blob([await view.toSVG()], { type: "image/svg+xml" }), `${name}.svg`);
      else (await view.toCanvas(4)).toBlob((blob) => download(blob, `${name}.png`));
    });
    draw();
  }

  for (const card of document.querySelectorAll("[data-view]")) setUp(/** @type {HTMLElement} */ (card), controls);
}

Object.assign(globalThis, { startExplorer });
