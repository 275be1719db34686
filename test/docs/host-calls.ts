/** Reads the calls of a protocol's host, and a node's callbacks, from their TypeScript declarations. */

import { type ESTree, parseSync } from "rolldown/utils";

export interface DeclaredMember {
  readonly name: string;
  /** As declared, on one line. */
  readonly signature: string;
  /** Its docstring as Markdown; empty if it has none. */
  readonly doc: string;
}

/** The members of an exported interface, without inherited ones. */
export function declaredMembers(source: string, interfaceName: string): readonly DeclaredMember[] {
  const { program, comments } = parseSync("declarations.ts", source);
  const declared = program.body
    .map((statement) => (statement.type === "ExportNamedDeclaration" ? statement.declaration : undefined))
    .find(
      (one): one is ESTree.TSInterfaceDeclaration =>
        one?.type === "TSInterfaceDeclaration" && one.id.name === interfaceName,
    );
  if (declared === undefined) throw new Error(`no interface ${interfaceName} is exported`);
  return declared.body.body.map(({ start, end }) => {
    const signature = source
      .slice(start, end)
      .replaceAll(/\/\*\*.*?\*\/|\breadonly (?=\w+\??:)|;$/gs, "")
      .replaceAll(/\s+/g, " ")
      .replaceAll(/(?<=\() |,? (?=\))/g, "");
    const docstring = comments.find(
      (one) => one.value.startsWith("*") && one.end <= start && source.slice(one.end, start).trim() === "",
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
