import { called } from "./call.ts";

/** The commands that a help text lists: one on each line with its description, or by name only in a group. */
export function listedCommands(help: string): string[] {
  const [described = "", more = ""] = (help.split("SUBCOMMANDS")[1] ?? "").split(/^MORE COMMANDS.*$/m);
  const names = Array.from(described.matchAll(/^ {2}([a-z-]+) /gm), ([, name]) => name);
  return [...names, ...(more.match(/(?<=[:,] )[a-z-]+/g) ?? [])];
}

/** The help text of every leaf command, with the command's name. */
export async function helpTexts(...words: readonly string[]): Promise<readonly (readonly [string, string])[]> {
  const { stdout } = await called(...words, "--help");
  const subcommands = listedCommands(stdout);
  const found: (readonly [string, string])[] = subcommands.length === 0 ? [[words.join(" "), stdout]] : [];
  for (const name of subcommands) found.push(...(await helpTexts(...words, name)));
  return found;
}
