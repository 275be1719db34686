/** `--watch`, in processes of its own. Each step waits for an output, never for a time. */
import { existsSync, mkdirSync, readFileSync, realpathSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, describe, expect, it, vi } from "vitest";
import { CommandProcess } from "../../src/tools/watched-command.ts";
import { called } from "./call.ts";
import { resonance } from "./launch.ts";
import { temporaryFolder } from "./temporary.ts";

const TIMEOUT_MS = 600_000;
const temporary = temporaryFolder();
afterAll(temporary.remove);

/** Creates a folder. `save` writes files into it as many editors do, by renaming; `null` removes one. */
function project(name: string, files: object) {
  // Messages name the real path.
  const folder = join(realpathSync(temporary.folder), name);
  const save = (changes: object) => {
    for (const [file, text] of Object.entries(changes)) {
      const path = join(folder, file);
      mkdirSync(dirname(path), { recursive: true });
      if (text === null) rmSync(path);
      else {
        writeFileSync(`${path}~`, text);
        renameSync(`${path}~`, path);
      }
    }
  };
  save(files);
  return { folder, save, watch: (...words: string[]) => new CommandProcess([...words, "--watch"], folder) };
}

const site = (count: number, file = "log.csv") => `duration: 10 min
warmup: 0 s
nodes: { count: ${count} }
include: links.yaml
sensor: { kind: csv, timestamp: timestamp, value: value, file: ${file} }
protocols: { send-all: {}, deadband: { delta: 2 } }
repeat: { seeds: 2 }
`;
const links = (latency: string) => `topology: { kind: line, link: { kind: ideal, latency: ${latency} } }\n`;
const log = (step: number) =>
  `timestamp,value\n${Array.from({ length: 60 }, (_, i) => `${1.7e9 + 10 * i},${(i * step) % 7}\n`).join("")}`;
const SITE = { "site.yaml": site(3), "links.yaml": links("1 ms"), "log.csv": log(1) };

const storedRuns = async (folder: string) => (await called("results", join(folder, "out"))).stdout;
/** Leaves out the watch's own lines, and the progress of a slow machine. */
const notesOf = (stderr: string) =>
  stderr.split("\n").filter((line) => !/^$|^Watching |^\S+ has changed\.$| left\b|^comparing /.test(line));

/**
 * The law: after each edit, a round prints and stores what a new command does, in a second folder with the same history.
 * @param inWatch gives the edit of the watched folder, which only the negative control changes
 */
async function expectRoundsLikeColdCommands(
  name: string,
  command: string,
  [files, ...edits]: object[],
  inWatch = (edit) => edit,
) {
  const [warm, cold] = [project(`${name}-warm`, files), project(`${name}-cold`, files)];
  const words = [command, "site.yaml", "--out", "out", "--workers", "1", "--json"];
  const outcome = async (folder: string, { stdout, stderr }) => ({
    document: JSON.parse(stdout.replaceAll(folder, "")),
    notes: notesOf(stderr.replaceAll(folder, "")),
    stored: command === "sweep" ? await storedRuns(folder) : readFileSync(join(folder, "out/result.json"), "utf8"),
  });
  await using watch = warm.watch(...words);
  const rounds = [];
  for (const edit of [{}, ...edits]) {
    warm.save(inWatch(edit));
    cold.save(edit);
    const round = await outcome(warm.folder, await watch.until());
    expect(round, JSON.stringify(edit)).toEqual(await outcome(cold.folder, resonance(words, { cwd: cold.folder })));
    // Otherwise, a round that repeated the one before would pass.
    expect(round.document).not.toEqual(rounds.at(-1)?.document);
    rounds.push(round);
  }
  return { rounds, refused: rounds.map(({ document }) => "error" in document), usage: await watch.usage() };
}

describe.each(["run", "sweep"])("each round of %s equals a cold command", { timeout: TIMEOUT_MS }, (command) => {
  it("after edits of the scenario, its fragment and its log, in one thread", async () => {
    const { rounds, refused, usage } = await expectRoundsLikeColdCommands(`${command}-files`, command, [
      SITE,
      { "log.csv": log(3) },
      { "links.yaml": links("9 ms") },
      { "site.yaml": site(4, "later/log.csv") },
      { "later/log.csv": log(2) },
      { "site.yaml": site(4, "later/log.csv").replace("seeds: 2", "seeds: 3").replace("delta: 2", "delta: 3") },
    ]);
    expect(refused).toEqual([false, false, false, true, false, false]);
    expect(usage.threadsStarted).toBe(1);
    if (command === "sweep") expect(rounds.at(-1).notes.join()).toMatch(/\b2 of 6\b/);
  });

  it("after edits of a module's import, and of data that it read when it was loaded", async () => {
    const module = `import { readFileSync } from "node:fs";
      import { defineSensor } from "resonance-sim/models";
      import { noise } from "./noise.ts";
      const factor = Number(readFileSync(import.meta.dirname + "/factor.txt", "utf8"));
      export default defineSensor({ summary: "Noise.", source: "made up", parameters: {},
        node: ({ normal }) => () => factor * noise * normal() });`;
    const text = site(2).replace(/sensor: .*/, "sensor: { from: ./noisy.ts, every: 10 s }");
    const { refused } = await expectRoundsLikeColdCommands(`${command}-module`, command, [
      { ...SITE, "site.yaml": text, "noisy.ts": module, "noise.ts": "export const noise = 1;", "factor.txt": "1" },
      { "noise.ts": "export const noise = ;" },
      { "noise.ts": "export const noise = 2;" },
      { "factor.txt": "3", "site.yaml": text },
    ]);
    expect(refused).toEqual([false, true, false, false]);
  });
});

it("a round with an earlier log differs from a cold command (negative control)", { timeout: TIMEOUT_MS }, async () => {
  const withStaleLog = (edit) => ("log.csv" in edit ? { ...edit, "log.csv": log(1) } : edit);
  const edit = { "site.yaml": site(4), "log.csv": log(3) };
  await expect(expectRoundsLikeColdCommands("stale", "run", [SITE, edit], withStaleLog)).rejects.toThrow("log.csv");
});

describe("a watch", { timeout: TIMEOUT_MS }, () => {
  it("follows the imports of a program, also while they do not compile", async () => {
    const { save, watch } = project("program", {
      ...SITE,
      "site.yaml": site(2).replace(/protocols: .*/, "protocols: { mine: { program: ./main.ts } }"),
      "main.ts": `import { word } from "./word.ts";\nconsole.log(word);`,
      "word.ts": "export const word = ;",
    });
    await using command = watch("run", "site.yaml", "--json", "--out", "out");
    expect(JSON.parse((await command.until()).stdout)).toHaveProperty("error");
    for (const word of ["first", "second"]) {
      save({ "word.ts": `export const word = "${word}";` });
      await command.until();
      expect(readFileSync(join(temporary.folder, "program/out/log.txt"), "utf8")).toContain(word);
    }
  });

  it("starts no further threads for two workers", async () => {
    const { save, watch } = project("threads", SITE);
    await using command = watch("sweep", "site.yaml", "--seeds", "4", "--workers", "2", "--shard", "1/1");
    for (let count = 4; count < 16; count++) {
      // Node warns of more than ten listeners for an event.
      expect((await command.until()).stderr).not.toContain("MaxListeners");
      expect((await command.usage()).threadsStarted).toBe(2);
      save({ "site.yaml": site(count) });
    }
  });

  it.each([
    ["sweep", 1],
    ["run", 0],
  ])("of %s lets the running job finish after a save, and discards the rest", async (name, storedCount) => {
    const { folder, save, watch } = project(`${name}-saved`, {
      ...SITE,
      "site.yaml": site(2).replace(/protocols: .*/, "protocols: { waiting: ./waiting.ts }"),
      "waiting.ts": `import { existsSync, writeFileSync } from "node:fs";
        import { defineProtocol } from "resonance-sim/protocol";
        export default defineProtocol({ summary: "Waits for a file.", parameters: {}, node() {
          writeFileSync("started", "");
          while (!existsSync("go")) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
          return {};
        } });`,
    });
    await using command = watch(name, "site.yaml", "--workers", "1", "--out", "out", "--json");
    await vi.waitUntil(() => existsSync(join(folder, "started")), { timeout: TIMEOUT_MS });
    save({ "site.yaml": null });
    await command.until(/site\.yaml has changed/);
    save({ go: "" });
    const documents = (await command.until()).stdout.trim().split("\n");
    expect(documents.map((line) => JSON.parse(line).error.code)).toEqual(["interrupted", "input"]);
    expect((await storedRuns(folder)).split("\r\n").slice(1, -1)).toHaveLength(storedCount);
    expect(existsSync(join(folder, "out/report.html"))).toBe(false);
    // The command is now in a second process, whose output would stay open if it outlived the first.
    command.child.kill(name === "sweep" ? "SIGINT" : "SIGKILL");
    expect((await command.ended()).code).toBe(name === "sweep" ? 130 : null);
  });

  it("ends at once if no edit can mend the failure", async () => {
    const { code, stdout } = await project("flags", SITE).watch("run", "site.yaml", "--trace", "--json").ended();
    expect([code, JSON.parse(stdout).error.code]).toEqual([2, "input"]);
  });
});
