/** Reads K7 link traces from IEEE 802.15.4 testbeds (K. Brun-Laguna et al.): a JSON line followed by a table. */
import { SettingError } from "../../../../models/base/setting-error.ts";
import type { MeshLink } from "../../../../models/data/site/mesh.ts";
import type { MeshFormat } from "../mesh-format.ts";

const COLUMNS = /^datetime,src,dst,channels?,mean_rssi,pdr\b/u;

export const k7: MeshFormat = {
  name: "a K7 trace of links",
  matches: ({ text }) => text.startsWith("{") && COLUMNS.test(secondLine(text)),
  read({ text }) {
    const sums = new Map<string, { sum: number; count: number }>();
    const [, , ...rows] = text.split(/\r\n|\r|\n/u);
    for (const row of rows) {
      // Newer traces have a list of channels, which may hold commas.
      const [, heard, hearer, , , pdr] = row.replace(/\[[^\]]*\]/u, "all").split(",");
      if (pdr === undefined) continue;
      const ratio = Number(pdr);
      if (pdr === "" || !(ratio >= 0 && ratio <= 1)) throw pdrError(row);
      const key = `${hearer},${heard}`;
      const previous = sums.get(key) ?? { sum: 0, count: 0 };
      sums.set(key, { sum: previous.sum + ratio, count: previous.count + 1 });
    }
    // The mean PDR over all channels and times equals the PDR with channel hopping.
    const links = Array.from(sums, ([key, { sum, count }]): MeshLink => {
      const [hearer, heard] = key.split(",") as [string, string];
      return { where: `${heard} to ${hearer}`, hearer, heard, quality: { kind: "loss", value: 1 - sum / count } };
    });
    return { nodes: [], links: links.filter(({ quality }) => quality!.value < 1) };
  },
};

function secondLine(text: string): string {
  const start = text.indexOf("\n") + 1;
  return text.slice(start, start + 200);
}

function pdrError(row: string): SettingError {
  return new SettingError({
    path: "path",
    found: `the row ${JSON.stringify(row.slice(0, 80))}`,
    expected: "a frame delivery ratio from 0 to 1 in the pdr column",
  });
}
