/** Reads the settings' reference as a user would, and compares it with what `resonance list` can find. */
import { describe, expect, it } from "vitest";
import { catalogueNames } from "../../src/features/list/catalogue-names.ts";
import { type SettingRow, searchableRows } from "../../src/features/list/setting-rows.ts";
import { sectionCatalogue, settingBlocks } from "./settings-page.ts";

const PAGE = settingBlocks().join("\n\n");

const cellsOf = (line: string) => line.slice(2, -2).split(/(?<!\\) \| /);
const unescaped = (text: string) => text.replaceAll(/\\([<*~|])/g, "$1");

/** The text under a heading, up to the next one of its level. */
const under = (text: string, marks: string, heading: string) =>
  text.split(`\n${marks} `).find((part) => part.toLowerCase().startsWith(`${heading.toLowerCase()}\n`));

/** Whether a kind's part of a section names a setting with its default, or links to a section that does. */
function isShown(page: string, section: string, kind: string, row: SettingRow): boolean {
  const whole = under(page, "##", section) ?? "";
  const lines = unescaped(under(whole, "###", kind) ?? whole).split("\n");
  const [, parent, nestedKind] = /^(.+)\.kind = (.+)$/.exec(row.where ?? "") ?? [];
  const link = lines.find((line) => line.startsWith(`| \`${parent}\` | a kind from [`))?.match(/\(#(\w+)\)/)?.[1];
  if (link !== undefined)
    return isShown(page, link, nestedKind!, { ...row, path: row.path.slice(parent!.length + 1), where: "" });

  const key = `\`${row.path}\``;
  const value = `\`${typeof row.default === "string" ? row.default : JSON.stringify(row.default)}\``;
  const hasDefault = (text: string) => row.default === undefined || text.includes(value);
  const defaultByKind = () => {
    const [head, ...rows] = lines.slice(lines.findLastIndex((line) => line.startsWith("| Kind |"))).map(cellsOf);
    return rows.find(([first]) => first === `\`${kind}\``)?.[head!.indexOf(key)] ?? "";
  };
  const cells = lines.filter((line) => line.startsWith(`| ${key} |`)).map(cellsOf);
  if (cells.some(([, , given]) => hasDefault(given === "by kind" ? defaultByKind() : given!))) return true;

  return lines.some((line) => {
    if (!line.startsWith("As ") || !line.includes(key)) return false;
    const own = /^ \((?:with [^;)]*; )?default (`[^`]*`)/.exec(line.split(key).at(-1)!)?.[1];
    const isDescription = (other: string) => other.startsWith("| `") && other.includes(row.doc) && hasDefault(other);
    return own === undefined ? unescaped(page).split("\n").some(isDescription) : hasDefault(own);
  });
}

/** The settings whose key, default or meaning a page lacks. */
function missingSettings(page: string): readonly string[] {
  const plain = unescaped(page);
  return catalogueNames.flatMap((section) =>
    Object.entries(sectionCatalogue(section)).flatMap(([kind, { parameters = {} }]) =>
      searchableRows(parameters)
        .filter(({ expects }) => !expects.startsWith("settings (")) // a group stands for its members
        .filter((row) => !isShown(page, section, kind, row) || !row.doc.split(". ").every((one) => plain.includes(one)))
        .map(({ path }) => `${section} ${kind} ${path}`),
    ),
  );
}

/** The keys of the rows that repeat the name, value and meaning of an earlier row, under whatever path. */
function repeatedSettings(page: string): readonly string[] {
  const rows = page
    .split("\n\n")
    .filter((block) => block.startsWith("| Key |"))
    .flatMap((block) => block.split("\n").slice(2).map(cellsOf));
  const byContent = Map.groupBy(rows, ([key, value, , meaning]) =>
    [
      /\w+(?=`$)/.exec(key!),
      value!.replace(/ \(\w+\)$/, ""),
      meaning!.replace(/^With `.*?`: | Ladder: .*/g, ""),
    ].join(),
  );
  return [...byContent.values()].flatMap((same) => same.slice(1).map(([key]) => key!));
}

describe("the settings' reference", () => {
  it("has the key, default and meaning of every setting of every kind", () => {
    expect(missingSettings(PAGE)).toEqual([]);
  });

  it("describes no setting twice", () => {
    expect(repeatedSettings(PAGE)).toEqual([]);
  });

  it("would be reported for a missing row, a missing link or a wrong default (negative control)", () => {
    const broken = PAGE.replace(/^\| `title` .*\n/m, "")
      .replace("a kind from [placements](#placements)", "a placement")
      .replace("| `esp32-s3` | `70 ms`", "| `esp32-s3` | `7 ms`");
    expect(missingSettings(broken)).toEqual(
      expect.arrayContaining([
        "scenario scenario title",
        "nodes nodes placement.radius",
        "accelerators esp32-s3 wakeUp",
        "nodes nodes accelerator.wakeUp",
      ]),
    );
  });

  it("would be reported for a setting that is repeated under another path (negative control)", () => {
    const broken = PAGE.replace(/^\| `wakeUp`(.*)$/m, "$&\n| `accelerator.wakeUp`$1");
    expect(repeatedSettings(broken)).toEqual(["`accelerator.wakeUp`"]);
  });
});
