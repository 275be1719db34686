/** Runs the commands of the README and the manual, compares the outputs that they quote, and checks their scenarios. */
import { copyFileSync, existsSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parse, stringify } from "yaml";
import { loadSweep } from "../../src/loader/sweep/load-sweep.ts";
import { checkScenario, problemLines } from "../../src/platform/node/scenario-file.ts";
import { projectFiles, read, root } from "../../src/tools/project.ts";
import { expectListedWarnings, LINES_IN_MANUAL } from "../cli/examples.ts";
import { expectFirstScreen } from "../cli/first-screen.ts";
import { type Ended, resonance } from "../cli/launch.ts";
import { type Temporary, temporaryFolder } from "../cli/temporary.ts";
import { PAGES_BESIDE_CODE } from "./pages-beside-code.ts";
import { codeBlocks, renewQuotations } from "./quotations.ts";
import { copyNames, savedName, writeReaderFiles } from "./reader-files.ts";

const blocksOf = (page: string, language: string) =>
  codeBlocks(read(page)).filter((block) => block.language === language);

const pages = [...projectFiles().filter((path) => /^(README|docs\/.*)\.md$/.test(path)), ...PAGES_BESIDE_CODE];
const guides = pages.filter(
  (path) => /^docs\/(tutorial|resonance|guides\/)/.test(path) || PAGES_BESIDE_CODE.includes(path),
);
/** Other pages run only if they quote an output, because the commands of the findings take hours. */
const pagesToRun = pages.filter((page) => guides.includes(page) || blocksOf(page, "text").length > 0);
const examples = guides
  .flatMap((page) => blocksOf(page, "yaml"))
  // The commands that follow such a fragment run it.
  .filter(({ before }) => copyNames(before) === undefined)
  .map(({ before, text }) => ({ name: savedName(before), text }));

const START = "npm ci && npm start";
/** The sweep of "Compare protocols", whose folder other pages read. */
const GRID = "npx resonance sweep scenarios/studies/filters.yaml --out out/filters";
/** These take long, and no page quotes them. */
const SKIPPED = ["npm ci && npm test", "npx resonance advise scenarios/data/town-links.csv"];
/** Quotations need the examples at their full size, which takes minutes on a busy machine. */
const TIMEOUT_MS = 1_200_000;

let temporary: Temporary;
beforeAll(() => {
  temporary = temporaryFolder();
  writeReaderFiles(temporary, pages);
});
afterAll(() => temporary.remove());

/** Runs a line in the temporary folder. A child process prints paths as a reader sees them, and sweeps on all cores. */
function execute(line: string): Ended {
  const silence = { code: 0, stdout: "", stderr: "" };
  if (SKIPPED.includes(line)) return silence;
  if (line === START)
    return execute(JSON.parse(read("package.json")).scripts.start.replace(/^node \S+/, "npx resonance"));
  const [program, ...words] = Array.from(line.matchAll(/"([^"]*)"|\S+/g), ([word, quoted]) => quoted ?? word);
  if (program === "cp") {
    copyFileSync(join(temporary.folder, words[0]), join(temporary.folder, words[1]));
    return silence;
  }
  expect([program, words[0]]).toEqual(["npx", "resonance"]);
  return resonance(words.slice(1), { cwd: temporary.folder, timeout: TIMEOUT_MS });
}

const outcomes = new Map<string, Ended>();

/** Runs a line once, however many pages show it, and checks that it works. */
function outcomeOf(line: string): Ended {
  // This lets a page be tested alone.
  if (line !== GRID && line.includes(" out/filters")) outcomeOf(GRID);
  if (!outcomes.has(line)) outcomes.set(line, execute(line));
  const ended = outcomes.get(line);
  expect(ended.code, `${line}\n${ended.stderr}`).toBe(expectedCode(line));
  const out = / --out (\S+)/.exec(line)?.[1];
  if (out !== undefined) expect(existsSync(join(temporary.folder, out)), line).toBe(true);
  return ended;
}

/** The manual shows one error, and a `diff` and a `hunt` that find something. */
function expectedCode(line: string): number {
  if (line === "npx resonance run --json") return 2;
  return / (diff|hunt) /.test(line) ? 1 : 0;
}

const renew = (page: string) =>
  renewQuotations(page, (line) => {
    const { stdout, stderr } = outcomeOf(line);
    // Progress, which depends on the clock, precedes the report's path. CSV has CRLF, which no page keeps.
    return stdout.replaceAll("\r\n", "\n") + stderr.replace(/^.*\n(?=Report: )/s, "");
  });

function problemsOf(text: string): readonly unknown[] {
  const checked = checkScenario({ file: temporary.write("checked.yaml", text), set: [], seed: undefined });
  if (!checked.ok) return problemLines(checked.problems);
  const sweep = "sweep" in parse(text) ? loadSweep(text, { file: "checked.yaml" }) : undefined;
  return sweep === undefined || sweep.ok ? [] : [sweep];
}

describe("the guides", { timeout: TIMEOUT_MS }, () => {
  it.each(pagesToRun)("%s has working commands and current quotations (if not: npm run docs)", async (page) => {
    await expect(renew(read(page))).toMatchFileSnapshot(join(root, page));
  });

  it.each(Object.entries(LINES_IN_MANUAL))(
    "run %s, which prints no warning unless that is its subject",
    (file, lines) => {
      expectListedWarnings(file, lines.map((line) => outcomeOf(line)).at(-1));
    },
  );

  it("would fail with a wrong command or figure (negative control)", () => {
    expect(() => outcomeOf("npx resonance run missing.yaml")).toThrow("missing.yaml");
    const current = renew(read("docs/guides/your-data.md"));
    const stale = current.replace(/^(Exponent +)\d/m, "$1-");
    expect(stale).not.toBe(current);
    expect(renew(stale)).toBe(current);
  });

  it("quote output only in text blocks, where it is compared", () => {
    const languages = ["text", "sh", "bash", "yaml", "yml", "csv", "ts", "js", "c", "python", "diagram"];
    for (const page of pages)
      for (const { language } of codeBlocks(read(page))) expect(languages, page).toContain(language);
  });

  it("quote the site and the first table of npm start, whose summary fits one screen", async () => {
    const ended = outcomeOf(START);
    const [site, table] = ended.stdout.split("\n\n");
    expect(renew(read("README.md"))).toContain(`${site}\n\n${table}\n`);
    // The scenario asks no question, so the count of its alarms stands in the reason's place.
    await expectFirstScreen(join(temporary.folder, "out/start"), ended, { hasReason: true });
  });

  it("show valid scenarios, and fragments that fit hall.yaml", () => {
    const hall = examples.find(({ name }) => name === "hall.yaml")!.text;
    // Traffic replaces the sensor, and all that depends on its readings.
    const { sensor, encoder, audience, ...site } = parse(hall);
    const baseOf = (text: string) => (/^traffic:/m.test(text) ? { ...site, protocols: { mqtt: null } } : parse(hall));
    for (const { name, text } of examples) {
      const scenario = name === undefined ? stringify({ ...baseOf(text), ...parse(text) }) : text;
      expect(problemsOf(scenario), text).toEqual([]);
    }
    expect(problemsOf(hall.replace("nodes", "nods"))).not.toEqual([]);
    expect(problemsOf(`${hall}sweep: { sensor.evry: [1 s, 2 s] }\n`)).not.toEqual([]);
  });
});
