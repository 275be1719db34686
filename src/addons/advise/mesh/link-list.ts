/** Recognises the list of links without a header that `topology: { kind: file }` reads. */

import { parseQuality } from "../../../../models/data/site/link-quality.ts";
import type { MeshLink } from "../../../../models/data/site/mesh.ts";
import { completeMesh } from "../../../../models/data/site/mesh-table.ts";
import { commentedLinkNotes } from "../../../../models/data/site/neighbour-table.ts";
import type { ParsedMesh } from "../../importers/api.ts";

const LINK = /^([\p{L}\p{N}_!.:-]+)(?:\s*,\s*|\s+)([\p{L}\p{N}_!.:-]+)(?:[\s,]+(.+))?$/u;

/** `undefined` if the text is no such list, or might be a log: its names are numbers, or its lines share none. */
export function parseLinkList(text: string): ParsedMesh | undefined {
  const links: MeshLink[] = [];
  let line = 0;
  for (const [, written] of text.matchAll(/([^\r\n]*)(?:\r\n?|\n|$)/g)) {
    const where = `line ${++line}`;
    const content = written.split(/(?:^|\s)#/u)[0].trim();
    if (content === "") continue;
    const [, receiver, heard, rest] = LINK.exec(content) ?? [];
    const quality = rest === undefined ? undefined : parseQuality(rest);
    if (receiver === heard || !/^[\p{L}_!]/u.test(receiver) || (rest !== undefined && quality === undefined))
      return undefined;
    links.push({ where, receiver, heard, quality });
  }
  const nodes = new Map(
    links.flatMap(({ where, receiver, heard }) => [receiver, heard].map((name) => [name, { name, where }])),
  );
  const hasNumbers = links.some(({ heard }) => !Number.isNaN(Number(heard)));
  if (hasNumbers || nodes.size === 2 * links.length) return undefined;
  return {
    kind: "a list of links",
    ...completeMesh({ nodes: [...nodes.values()], links, linkNotes: commentedLinkNotes(text) }),
  };
}
