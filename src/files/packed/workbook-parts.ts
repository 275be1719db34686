/** Workbook metadata: sheets, styles and shared strings (ECMA-376, part 1, chapter 18). */
import { findElements, type XmlElement, parseXml } from "../mesh/xml.ts";

/** A sheet's name and its path inside the workbook. */
export interface SheetEntry {
  readonly name: string;
  readonly path: string;
}

export interface WorkbookParts {
  readonly sheets: readonly SheetEntry[];
  readonly sharedTexts: readonly string[];
  /** By style index. */
  readonly isDateStyle: readonly boolean[];
  /** Whether days count from 1904, as in old Macintosh programs. */
  readonly isFrom1904: boolean;
}

/** IDs of built-in date and time formats: 18.8.30, plus the East Asian ones. */
const DATE_FORMATS: readonly (readonly [from: number, to: number])[] = [
  [14, 22],
  [27, 36],
  [45, 47],
  [50, 58],
];

/**
 * Parses the workbook metadata.
 * @param textOf returns a file of the workbook, or "" if missing
 */
export function workbookParts(textOf: (path: string) => string): WorkbookParts {
  const read = (path: string) => parseXml(textOf(path));
  const book = read("xl/workbook.xml");
  const targets = new Map(
    findElements(read("xl/_rels/workbook.xml.rels"), "Relationship")
      .filter(({ attributes }) => attributes.Type?.endsWith("/worksheet"))
      .map(({ attributes }) => [attributes.Id ?? "", attributes.Target ?? ""]),
  );
  const sheets = findElements(book, "sheet").flatMap(({ attributes }) => {
    const [, id] = Object.entries(attributes).find(([name]) => name.endsWith(":id")) ?? [];
    const target = targets.get(id ?? "");
    if (target === undefined) return []; // a chart
    return [{ name: attributes.name ?? "", path: target.startsWith("/") ? target.slice(1) : `xl/${target}` }];
  });
  const [about] = findElements(book, "workbookPr");
  return {
    sheets,
    sharedTexts: findElements(read("xl/sharedStrings.xml"), "si").map(sharedText),
    isDateStyle: dateStyles(read("xl/styles.xml")),
    isFrom1904: /^(?:1|true)$/.test(about?.attributes.date1904 ?? ""),
  };
}

/** Joins all runs, omitting Japanese phonetic guides. */
function sharedText({ children }: XmlElement): string {
  return children.map((child) => (child.name === "t" ? child.text : child.name === "r" ? sharedText(child) : "")).join("");
}

function dateStyles(styles: XmlElement | undefined): readonly boolean[] {
  const own = new Map(
    findElements(styles, "numFmt").map(({ attributes }) => [Number(attributes.numFmtId), attributes.formatCode ?? ""]),
  );
  const [cells] = findElements(styles, "cellXfs");
  return (cells?.children ?? []).map(({ attributes }) => {
    const format = Number(attributes.numFmtId);
    const code = own.get(format);
    return code === undefined ? DATE_FORMATS.some(([from, to]) => from <= format && format <= to) : isDateCode(code);
  });
}

/** Whether a format such as `[$-407]dd.mm.yyyy "Uhr"` has date or time letters outside literals, colours and locales. */
function isDateCode(code: string): boolean {
  const letters = code.replace(/"[^"]*"|\\.|_./g, "").replace(/\[(?![hms]+\])[^\]]*\]/gi, "");
  return /[dmyhs]/i.test(letters);
}
