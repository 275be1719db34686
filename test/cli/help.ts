/** The commands that a help text lists: one on each line with its description, or the add-ons' by name only. */
export function listedCommands(help: string): string[] {
  const [described = "", addons = ""] = (help.split("SUBCOMMANDS")[1] ?? "").split(/^ADD-ONS.*$/m);
  const names = Array.from(described.matchAll(/^ {2}([a-z-]+) /gm), ([, name]) => name);
  return [...names, ...(addons.match(/[a-z-]+/g) ?? [])];
}
