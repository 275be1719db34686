/** Reads an uploaded file, unpacking it in the engine if necessary. */
import { packedKind, SIGNATURE_BYTES } from "../../files/packed/kind.ts";
import { button, make } from "../dom.ts";
import type { Engine, GivenPacked, GivenText, Unpacked } from "../messages.ts";
import { type GivenFile, textOf } from "./given-files.ts";

/**
 * Reads a file. If it has several tables, the chosen one is appended to its name after "#", as on the command line.
 * @param place where to ask which table is meant
 * @throws Error with a message for the user
 */
export async function givenText(
  engine: Engine,
  place: HTMLElement,
  { name, content }: GivenFile,
  known?: string,
): Promise<GivenText> {
  const beginning = new Uint8Array(await content.slice(0, SIGNATURE_BYTES).arrayBuffer());
  if (packedKind(beginning) === undefined) return { name, text: await textOf({ content }) };
  for (let part = known; ; ) {
    const found = await unpackedBy(engine, { name, content, part });
    const whole = part === undefined ? name : `${name}#${part}`;
    if ("content" in found) return { name: whole, text: await textOf(found) };
    const chosen = await chosenOf(place, whole, found.parts);
    part = part === undefined ? chosen : `${part}#${chosen}`;
  }
}

function unpackedBy(engine: Engine, file: GivenPacked): Promise<Unpacked> {
  return new Promise((resolve, reject) => {
    engine.ask({ kind: "unpack", file }, (answer) => {
      if (answer.kind === "unpacked") resolve(answer);
      if (answer.kind === "refused") reject(new Error(answer.problems.join(" ")));
    });
  });
}

/** Restores the element's content afterwards. */
function chosenOf(place: HTMLElement, name: string, parts: readonly string[]): Promise<string> {
  const before = [...place.childNodes];
  return new Promise((resolve) => {
    const choose = (part: string) => {
      place.replaceChildren(...before);
      resolve(part);
    };
    const buttons = parts.map((part) => button(part, () => choose(part)));
    const words = make("p", { role: "status" }, `${name} holds several tables. Which one?`);
    place.replaceChildren(words, make("p", { class: "log-examples" }, ...buttons));
  });
}
