/** Reads OpenThread CLI output: neighbour and router tables, and `meshdiag topology`. */

import type { Quality } from "../../../../../models/data/site/link-quality.ts";
import type { MeshLink, MeshNode } from "../../../../../models/data/site/mesh.ts";
import { framedRows, type MeshFormat, type MeshText } from "../mesh-format.ts";

/** Fallback name of the node that ran the command. */
const SELF = "this node";

export const threadNeighbours: MeshFormat = {
  name: "an OpenThread neighbour or router table",
  matches: (file) => findRows(file).length > 0,
  read(file) {
    const allRows = findRows(file);
    // The router table includes the node itself, with path cost 0.
    const selfRow = allRows.find((row) => row["path cost"] === "0" && row.link === "0");
    const self = selfRow?.["extended mac"] ?? SELF;
    const rows = allRows.filter((row) => row !== selfRow);
    const nodes = rows.map((row): MeshNode => {
      const name = row["extended mac"];
      // The low nine bits of a child's RLOC16 are non-zero (Thread specification, 5.9.1).
      const isChild = row.role === "C" || (Number(row.rloc16) & 0x1ff) !== 0;
      return { name, ids: [row.rloc16], where: name, role: isChild ? "leaf" : "relay" };
    });
    const links = rows.flatMap((row): readonly MeshLink[] => {
      const heard = row["extended mac"];
      const rssi = Number(row["avg rssi"]);
      const quality: Quality | undefined = rssi < 0 ? { kind: "rssi", value: rssi } : linkMargin(row["lq in"]);
      if (quality === undefined) return [];
      const outQuality = rssi < 0 ? undefined : linkMargin(row["lq out"]);
      const inLink = { where: heard, receiver: self, heard, quality };
      return outQuality === undefined
        ? [inLink]
        : [inLink, { where: heard, receiver: heard, heard: self, quality: outQuality }];
    });
    return {
      nodes: [{ name: self, where: "the table", role: "gateway" }, ...nodes],
      links,
      linksOf: self,
      linkNotes: links.some(({ quality }) => quality?.kind === "snr") ? [MARGIN_NOTE] : [],
    };
  },
};

function findRows({ text }: MeshText): readonly { readonly [column: string]: string }[] {
  if (!/Extended MAC/iu.test(text)) return [];
  const rows = framedRows(text).filter((row) => /^[\da-f]{16}$/iu.test(row["extended mac"] ?? ""));
  // The address of a router that is no neighbour is not known.
  return rows.map((row) =>
    /^0+$/u.test(row["extended mac"]) && row.rloc16 ? { ...row, "extended mac": row.rloc16 } : row,
  );
}

/** Minimum SNR in dB for OpenThread link qualities 1, 2 and 3 (link margins in OPENTHREAD_CONFIG_LINK_QUALITY…). */
const MARGINS_DB = [undefined, 2, 10, 20] as const;
const MARGIN_NOTE = "Link qualities 1, 2 and 3 are read as their lowest SNR: 2, 10 and 20 dB.";

function linkMargin(quality: unknown): Quality | undefined {
  const value = MARGINS_DB[Number(quality)];
  return value === undefined ? undefined : { kind: "snr", value };
}

const ROUTER = /^\s*id:(\d+)\s+rloc16:(0x[\da-f]+)\s+ext-addr:([\da-f]{16})(.*)$/iu;
const CHILD = /^\s*rloc16:(0x[\da-f]+)\s+lq:(\d)(.*)$/iu;
const LINKS = /([123])-links:\{([^}]*)\}/gu;

export const threadTopology: MeshFormat = {
  name: "OpenThread's meshdiag topology",
  matches: ({ text }) => /^\s*id:\d+\s+rloc16:0x[\da-f]+\s+ext-addr:/imu.test(text),
  read({ text }) {
    const nodes: MeshNode[] = [];
    const links: MeshLink[] = [];
    let receiver: string | undefined;
    for (const line of text.split(/\r\n|\r|\n/u)) {
      const [, id, address, name, rest = ""] = ROUTER.exec(line) ?? [];
      if (name !== undefined) {
        const role = /\bbr\b/u.test(rest) ? "gateway" : "relay";
        nodes.push({ name, ids: [`router ${Number(id)}`, address], where: `router ${id}`, role });
      }
      receiver = name ?? receiver;
      if (receiver === undefined) continue;
      const [, child, childQuality, flags] = CHILD.exec(line) ?? [];
      if (child !== undefined) {
        nodes.push({ name: child, where: `child ${child}`, role: /\bbr\b/u.test(flags) ? "gateway" : "leaf" });
        // The quality is that of frames from the parent (OpenThread's otMeshDiagChildInfo).
        links.push({ where: child, receiver: child, heard: receiver, quality: linkMargin(childQuality) });
      }
      for (const [, quality, ids] of line.matchAll(LINKS)) {
        for (const heard of ids.trim().split(/\s+/u)) {
          if (heard === "") continue;
          links.push({ where: receiver, receiver, heard: `router ${Number(heard)}`, quality: linkMargin(quality) });
        }
      }
    }
    return { nodes, links, linkNotes: [MARGIN_NOTE] };
  },
};
