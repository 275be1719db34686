/** Reads an uploaded file, unpacking it in the engine if necessary. */
import { packedKind, SIGNATURE_BYTES } from "../../../../input/packed-signatures.ts";
import { button, make } from "../dom.ts";
import { decodeUpload } from "../input-bytes.ts";
import type { Engine, UploadedText } from "../messages.ts";
import { fetchResponse } from "../requests.ts";
import type { UploadedFile } from "./uploads.ts";

/**
 * Reads a file. If it has several tables, the chosen one is appended to its name after "#", as on the command line.
 * @param place where to ask which table is meant
 * @throws Error with a message for the user
 */
export async function readUpload(
  engine: Engine,
  place: HTMLElement,
  { name, content }: UploadedFile,
  knownPart?: string,
): Promise<UploadedText> {
  const signature = new Uint8Array(await content.slice(0, SIGNATURE_BYTES).arrayBuffer());
  if (packedKind(signature) === undefined) return { name, text: await decodeUpload({ content }) };
  for (let part = knownPart; ;) {
    const unpacked = (await fetchResponse(engine, { kind: "unpack", file: { name, content, part } }, "unpacked"))!;
    const fullName = part === undefined ? name : `${name}#${part}`;
    if ("content" in unpacked) return { name: fullName, text: await decodeUpload(unpacked) };
    const chosen = await promptForPart(place, fullName, unpacked.parts);
    part = part === undefined ? chosen : `${part}#${chosen}`;
  }
}

/** Restores the element's content afterwards. */
function promptForPart(place: HTMLElement, name: string, parts: readonly string[]): Promise<string> {
  const before = [...place.childNodes];
  return new Promise((resolve) => {
    const choose = (part: string) => {
      place.replaceChildren(...before);
      resolve(part);
    };
    const buttons = parts.map((part) => button(part, () => choose(part)));
    const prompt = make("p", { role: "status" }, `${name} holds several tables. Which one?`);
    place.replaceChildren(prompt, make("p", { class: "log-examples" }, ...buttons));
  });
}
