/** Reads the calls of a protocol's host, and a node's callbacks, from their TypeScript declarations. */

import { type ESTree, parseSync } from "rolldown/utils";

export interface DeclaredMember {
  readonly name: string;
  /** As declared, on one line. */
  readonly signature: string;
  /** Its docstring as Markdown; empty if it has none. */
  readonly doc: string;
}

/** The members of an exported interface, after those that it inherits from interfaces of the same source. */
export function declaredMembers(source: string, interfaceName: string): readonly DeclaredMember[] {
  const { program, comments } = parseSync("declarations.ts", source);
  const interfaces = program.body
    .map((statement) => (statement.type === "ExportNamedDeclaration" ? statement.declaration : undefined))
    .filter((declaration) => declaration?.type === "TSInterfaceDeclaration");
  const find = (name: string) => interfaces.find(({ id }) => id.name === name);
  const membersOf = (declaration: ESTree.TSInterfaceDeclaration): ESTree.TSSignature[] => [
    ...declaration.extends.flatMap(({ start, end }) => find(source.slice(start, end)) ?? []).flatMap(membersOf),
    ...declaration.body.body,
  ];
  const declared = find(interfaceName);
  if (declared === undefined) throw new Error(`no interface ${interfaceName} is exported`);
  return membersOf(declared).map(({ start, end }) => {
    const signature = source
      .slice(start, end)
      .replaceAll(/\/\*\*.*?\*\/|\breadonly (?=\w+\??:)|;$/gs, "")
      .replaceAll(/\s+/g, " ")
      .replaceAll(/(?<=\() |,? (?=\))/g, "");
    const docstring = comments.find(
      (comment) =>
        comment.value.startsWith("*") && comment.end <= start && source.slice(comment.end, start).trim() === "",
    );
    return { name: /^\w+/.exec(signature)![0], signature, doc: toMarkdown(docstring?.value ?? "") };
  });
}

function toMarkdown(docstring: string): string {
  const parts = docstring
    .replaceAll(/^\s*\*/gm, "")
    .replaceAll(/\s+/g, " ")
    .replaceAll(/\{@link (?:(?:Host|ProtocolNode|Phy)\.)?([\w.]+)\}/g, "`$1`")
    .split(/(?=@(?:param|returns|throws) )/)
    .map((part) =>
      part
        .trim()
        .replace(/^@param (\w+)/, "`$1`:")
        .replace("@returns", "Returns")
        .replace("@throws", "Throws"),
    );
  return parts.flatMap((part) => (part === "" ? [] : part.endsWith(".") ? part : `${part}.`)).join(" ");
}
