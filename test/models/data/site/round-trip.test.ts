/** Mesh tables parse identically in the CSV dialects of different spreadsheets and tools. */
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { neighbourMesh } from "../../../../models/data/site/neighbour-table.ts";
import { parsePositions } from "../../../../models/data/site/position-table.ts";

/** Names that cannot be mistaken for numbers, missing values or headers. */
const name = fc
  .stringMatching(/^[A-ZÄÖ][a-z]{3,8}( [a-z]{4,7})?$/)
  .filter((text) => !/^(?:null|none|node|name|error)/i.test(text));
const names = fc.uniqueArray(name, { minLength: 3, maxLength: 8, selector: (text) => text.toLowerCase() });

const spelling = fc.record({
  separator: fc.constantFrom(",", ";", "\t", "|"),
  hasDecimalCommas: fc.boolean(),
  end: fc.constantFrom("\n", "\r\n", "\r"),
  above: fc.constantFrom("", "\uFEFF", "# exported today", "sep=;", "Our mesh, all nodes"),
  change: fc.constantFrom(
    (text) => text,
    (text) => text.toUpperCase(),
    (text) => `"${text}"`,
    (text) => ` ${text} `,
  ),
});

function written(rows, { separator, hasDecimalCommas, end, above, change }) {
  const cell = (value) => {
    const text = typeof value !== "number" ? value : hasDecimalCommas ? String(value).replace(".", ",") : String(value);
    return text.includes(separator) ? `"${text}"` : text;
  };
  const [head, ...body] = rows;
  const lines = [head.map(change), ...body.map((row) => row.map(cell))].map((row) => row.join(separator));
  return (above === "\uFEFF" ? above : above === "" ? "" : above + end) + lines.join(end);
}

it("a neighbour table round-trips in every CSV dialect", async () => {
  const headings = fc.constantFrom(
    ["node", "neighbour", "snr"],
    ["Node ID", "Neighbor ID", "SNR (dB)"],
    ["rx", "tx", "mean_snr"],
  );
  const ratio = fc.integer({ min: -200, max: 100 }).map((tenths) => tenths / 8);
  await fc.assert(
    fc.property(
      names,
      headings,
      fc.array(ratio, { minLength: 8, maxLength: 8 }),
      spelling,
      (own, head, ratios, how) => {
        const links = own.map((receiver, i) => [receiver, own[(i + 1) % own.length], ratios[i]]);
        const read = neighbourMesh(written([head, ...links], how), "mesh.csv").links;
        expect(read.map(({ receiver, heard, quality }) => [receiver, heard, quality.value])).toEqual(links);
      },
    ),
  );
});

it("a list of positions round-trips in every CSV dialect", async () => {
  const degrees = fc.integer({ min: 0, max: 900 }).map((steps) => 48 + steps / 8192);
  const headings = fc.constantFrom(
    ["name", "latitude", "longitude"],
    ["Long name", "Lat", "Lng"],
    ["Node ID", "Latitude (deg)", "Longitude"],
  );
  await fc.assert(
    fc.property(
      names,
      headings,
      fc.array(degrees, { minLength: 16, maxLength: 16 }),
      spelling,
      (own, head, values, how) => {
        const places = own.map((one, i) => [one, values[2 * i], values[2 * i + 1]]);
        const read = parsePositions(written([head, ...places], how), "nodes.csv");
        expect(read.map((one) => [one.name, one.y, one.x])).toEqual(places);
      },
    ),
  );
});
