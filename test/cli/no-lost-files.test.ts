/**
 * No command replaces or removes a file that the user wrote or changed. Every command is listed here, as one that writes or as one that
 * does not. The user's file is planted before the command, while it works, and as an edit of each output. Each folder
 * keeps its identity, and each folder and file its mode.
 */
import { spawnSync } from "node:child_process";
import fs, {
  chmodSync,
  chownSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { hostname } from "node:os";
import { basename, dirname, join, relative } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { sha256Hex } from "../../src/run/store/sha256.ts";
import { sweepHere } from "../support/threads-here.ts";
import { calledIn } from "./call.ts";
import { helpTexts } from "./help.ts";
import { LINES, writeInputs } from "./json-examples.ts";
import { temporaryFolder } from "./temporary.ts";

interface Writer {
  /** All that it writes lies below `./o`. */
  line: string;
  /** What it needs there. */
  after?: string;
  /** The output at whose path the user's file appears. */
  main: string;
  /** The exit code of its normal work. */
  code?: number;
  /** Its output is the user's from the start, so a repetition is refused. */
  isOnce?: boolean;
}

const RUN = "run ./a.yaml --out ./o/run";
const SWEEP = "sweep ./a.yaml --seeds 2 --out ./o/sweep";

const WRITERS: readonly Writer[] = [
  { line: `${RUN} --trace --save-at 30s`, main: "run/scenario.yaml" },
  { line: "run ./radio.yaml --pcap --out ./o/run", main: "run/log.txt" },
  { line: "resume ./saved --out ./o/run", main: "run/result.json" },
  { line: "replay ./radio.yaml --pcap --out ./o", main: "capture/wireshark.json" },
  { line: "report ./o/run", after: RUN, main: "run/report.html" },
  { line: "report ./o/run --chart map", after: RUN, main: "run/figures/map.svg" },
  { line: SWEEP, main: "sweep/report.html" },
  { line: "report ./o/sweep", after: SWEEP, main: "sweep/report.html" },
  { line: "merge ./o/merged ./swept", main: "merged/report.html" },
  { line: "results ./swept --out ./o/all.csv", main: "all.csv" },
  { line: "break-even ./a.yaml --set sensor.every=1s --out ./o/index.html", main: "index.html" },
  { line: "calibrate ./links.csv --out ./o/channel.yaml", main: "channel-links.csv" },
  { line: "train ./waves.yaml --set encoder.steps=2 --set encoder.model=MODEL", main: "model.json" },
  { line: "train ./waves.yaml --inputs ./o/windows.csv", main: "windows.csv" },
  { line: "hunt ./failing.yaml --runs 1 --workers 1 --out ./o", main: "", code: 1 },
  { line: "new board ./o/my-board", main: "my-board/package.json", isOnce: true },
  { line: "new scenario ./o/site", main: "site.yaml", isOnce: true },
  { line: "init ./log.csv --out ./o/site.yaml", main: "site.yaml" },
  { line: "advise ./log.csv --alarm >5 --nodes 2 --sockets yes --out ./o", main: "report.html" },
  { line: "cluster --model llama-3-8b --machines mac-mini-m4 --out ./o", main: "report.html" },
  { line: "encoders --encoder letter-grams --out ./o", main: "report.html" },
  { line: "page ./o/index.html", main: "index.html" },
  { line: "frame encode ./frame.json --out ./o/frame.bin", main: "frame.bin" },
];

/** They have no output files. `worker` and `node` need a peer, and so are not run here. */
const READERS = [
  ...["validate", "list", "schema", "explain", "trace", "diff", "inspect"],
  ...["por chain", "por vectors", "por gain", "frame decode", "frame inspect", "worker", "node"],
];

/** A sweep adds its results to this database, and replaces no content of it. */
const isStore = (path: string) => basename(path) === "results.sqlite";

const LAUNCHER = join(import.meta.dirname, "../../src/cli/resonance.mjs");
const MINE = "my own work";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());
const out = join(temporary.folder, "o");
const call = (line: string) =>
  calledIn(temporary.folder, ...line.split(" ").map((word) => word.replace("MODEL", join(out, "model.json"))));
const isLineOf = (command: string) => (line: string) => `${line} `.startsWith(`${command} `);

beforeAll(async () => {
  writeInputs(temporary);
  const site = "duration: 1 min\nnodes: { count: 2, placement: { kind: line, spacing: 10 m } }\n";
  const radio = "radio: { kind: ieee802154, listening: lpl }\nchannel: { environment: office }\n";
  temporary.write("radio.yaml", `${site}${radio}sensor: { kind: vibration }\nprotocols: [send-all]\n`);
  temporary.write("failing.yaml", `${site}${radio}sensor: { kind: vibration }\nprotocols: { failing: ./failing.ts }\n`);
  temporary.write(
    "failing.ts",
    `import { defineProtocol } from "resonance-sim/protocol";
    export default defineProtocol({ summary: "Fails.", parameters: {}, node: (host) => ({ onSample: () => host.always("holds", false) }) });`,
  );
  for (const line of ["run ./a.yaml --save-at 30s --out ./saved", "sweep ./a.yaml --seeds 2 --out ./swept"])
    expect((await call(line)).code).toBe(0);
});

/** The hash of each file below a folder, by its relative path. */
function hashesIn(folder: string): Map<string, string> {
  const entries = existsSync(folder) ? readdirSync(folder, { recursive: true, withFileTypes: true }) : [];
  const files = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
  return new Map(files.map((file) => [relative(folder, file), sha256Hex(readFileSync(file))]));
}

function plant(path: string, content: string | Uint8Array = MINE): void {
  mkdirSync(dirname(join(out, path)), { recursive: true });
  writeFileSync(join(out, path), content);
}

const isKept = (path: string, content: string | Uint8Array = MINE) =>
  hashesIn(out).get(join(path)) === sha256Hex(content);

/** Runs a command, and acts when it first writes below `./o`, which is after its early checks. Returns whether it did. */
async function interrupt(line: string, act: () => void) {
  let hasActed = false;
  const actOnce = (file: unknown) => {
    if (hasActed || !String(file).startsWith(out) || String(file).includes(".resonance.json")) return;
    hasActed = true;
    act();
  };
  const spies = (
    [
      [fs, "writeFileSync"],
      [fs.promises, "open"],
    ] as const
  ).map(([owner, name]) => {
    const original = owner[name];
    return vi.spyOn(owner, name).mockImplementation((file, ...rest) => {
      actOnce(file);
      return original(file, ...rest);
    });
  });
  syncBuiltinESMExports();
  try {
    return { ...(await call(line)), hasActed };
  } finally {
    for (const spy of spies) spy.mockRestore();
    syncBuiltinESMExports();
  }
}

it("lists every command", async () => {
  const helps = await helpTexts();
  const unlisted = helps.filter(([command, help]) => {
    const isWriter = WRITERS.map(({ line }) => line).some(isLineOf(command));
    return !isWriter && (!READERS.includes(command) || /^ +--out /m.test(help));
  });
  expect(helps.length).toBeGreaterThan(READERS.length);
  expect(unlisted.map(([command]) => command)).toEqual([]);
});

it("a command that is listed as reading changes no file", async () => {
  for (const line of ["run ./a.yaml --out ./run --trace", "frame encode ./frame.json --out ./frame.bin"])
    await call(line);
  const before = hashesIn(temporary.folder);
  for (const line of LINES.filter((line) => READERS.some((command) => isLineOf(command)(line))))
    expect((await call(line)).code, line).toBe(0);
  expect(hashesIn(temporary.folder)).toEqual(before);
});

describe.each(WRITERS)("$line", ({ line, after, main, code = 0, isOnce = false }) => {
  const [prepared, finished] = ["prepared", "finished"].map((name) => join(temporary.folder, name));
  const restore = (state: string) => {
    rmSync(out, { recursive: true, force: true });
    cpSync(state, out, { recursive: true });
  };
  let outputs: string[] = [];
  let mainPath = main;

  beforeAll(async () => {
    for (const folder of [out, prepared, finished]) rmSync(folder, { recursive: true, force: true });
    mkdirSync(out);
    if (after !== undefined) await call(after);
    cpSync(out, prepared, { recursive: true });
    const ended = await call(line);
    expect(ended.code, ended.stderr).toBe(code);
    cpSync(out, finished, { recursive: true });
    outputs = [...hashesIn(out).keys()];
    mainPath ||= outputs[0];
  });

  it("can be repeated", async () => {
    restore(finished);
    const ended = await call(line);
    expect(ended.code, ended.stderr).toBe(isOnce ? 2 : code);
    expect([...hashesIn(out).keys()]).toEqual(outputs);
  });

  it.skipIf(isOnce || process.platform === "win32")("keeps the identity and mode of what it writes into", async () => {
    restore(finished);
    const paths = ["", ...readdirSync(out, { recursive: true })].map((path) => join(out, path));
    for (const path of paths) chmodSync(path, statSync(path).isDirectory() ? 0o2710 : 0o604);
    const describePath = (path) => {
      const stats = statSync(path);
      return [path, stats.mode, stats.isDirectory() && stats.ino];
    };
    const before = paths.map(describePath);
    expect((await call(line)).code).toBe(code);
    expect(paths.map(describePath)).toEqual(before);
  });

  // A thread has no working directory of its own, so this needs a process.
  it.runIf(/ \.\/o(\/run|\/sweep|\/merged)?( |$)/.test(line))("writes into the working directory as `.`", async () => {
    restore(prepared);
    const [target] = /\.\/o\S*/.exec(line)!;
    const cwd = join(temporary.folder, target);
    mkdirSync(cwd, { recursive: true });
    chmodSync(cwd, 0o700);
    const { ino, mode } = statSync(cwd);
    const words = line.split(" ").map((word) => (word === target ? "." : word.replace(/^\.(?=\/)/, temporary.folder)));
    const ended = spawnSync(process.execPath, [LAUNCHER, ...words], { cwd, encoding: "utf8" });
    expect(ended.status, ended.stderr).toBe(code);
    expect(statSync(cwd)).toMatchObject({ ino, mode });
    expect([...hashesIn(out).keys()]).toEqual(outputs);
  });

  it("keeps a file that was there before", async () => {
    for (const path of [mainPath, ...outputs.filter(isStore).slice(0, 1)]) {
      restore(prepared);
      plant(path);
      const before = hashesIn(out);
      const ended = await call(line);
      expect(isKept(path), path).toBe(true);
      // A finding takes another name. All other commands refuse, and do so before their work.
      if (code === 1 || isStore(path)) continue;
      expect(ended).toMatchObject({
        code: 2,
        stdout: "",
        stderr: expect.stringContaining(isOnce ? dirname(path) : basename(path)),
      });
      expect(hashesIn(out)).toEqual(before);
    }
  });

  it("keeps a file that appears while it works, and also its own result", async () => {
    restore(prepared);
    const { hasActed, stderr } = await interrupt(line, () => plant(mainPath));
    expect(hasActed).toBe(true);
    expect(isKept(mainPath)).toBe(true);
    if (isOnce) return;
    const kept = code === 1 ? mainPath.replace(".yaml", "-2.yaml") : /is kept in o[\\/](\S+)\.(\s|$)/.exec(stderr)?.[1];
    expect(kept, stderr).toBeDefined();
    expect([...hashesIn(out).keys()].some((path) => path.startsWith(kept!))).toBe(true);
  });

  it("keeps an edit of each output", async () => {
    const lost = [];
    // A damaged ledger counts as missing, and is written again.
    for (const path of outputs.filter((path) => !isStore(path) && !path.endsWith(".resonance.json"))) {
      restore(finished);
      const edited = Buffer.concat([readFileSync(join(out, path)), Buffer.from(`\n# ${MINE}\n`)]);
      plant(path, edited);
      const ended = await call(line);
      expect(ended.code, ended.stderr).toBeLessThanOrEqual(2);
      if (!isKept(path, edited)) lost.push(path);
    }
    expect(lost).toEqual([]);
  });
});

it("the checks notice a command that replaces a file", async () => {
  rmSync(out, { recursive: true, force: true });
  const line = "results ./swept --out ./o/all.csv";
  // This ledger lies: it calls the user's file an export.
  const plantWithLedger = () => {
    plant("all.csv");
    plant(".resonance.json", JSON.stringify({ about: "", results: { "all.csv": [sha256Hex(MINE)] } }));
  };
  expect((await interrupt(line, plantWithLedger)).hasActed).toBe(true);
  expect(isKept("all.csv")).toBe(false);
});

it("a run keeps a sweep that was written into its folder meanwhile", async () => {
  rmSync(out, { recursive: true, force: true });
  const copySweep = () => cpSync(join(temporary.folder, "swept"), join(out, "all/sweep"), { recursive: true });
  const { code, stdout } = await interrupt("run ./a.yaml --out ./o/all", copySweep);
  expect(hashesIn(join(out, "all/sweep"))).toEqual(hashesIn(join(temporary.folder, "swept")));
  expect({ code, stdout }).toEqual({ code: 0, stdout: (await call("run ./a.yaml")).stdout });
  expect((await call("replay ./o/all --verify")).code).toBe(0);
});

it.each([
  [RUN, "sweep ./a.yaml --out ./o/run"],
  [SWEEP, "run ./a.yaml --out ./o/sweep"],
  [SWEEP, "results ./swept --out ./o/sweep/scenario.yaml"],
  [SWEEP, "results ./o/sweep --out ./o/sweep/results.sqlite"],
  [SWEEP, "encoders --encoder letter-grams --out ./o/sweep"],
  [`${RUN} + results ./swept --out ./o/run/tables/all.csv`, RUN],
  ["init ./log.csv --out ./o/site.yaml", "results ./swept --out ./o/site.yaml"],
])("the output of `%s` is not replaced by `%s`", async (first, second) => {
  rmSync(out, { recursive: true, force: true });
  for (const line of first.split(" + ")) expect((await call(line)).code).toBe(0);
  const before = hashesIn(out);
  expect((await call(second)).code).toBe(2);
  expect(hashesIn(out)).toEqual(before);
});

it.each([
  ...["csv", "json", "parquet"].map((format) => `results ./swept --out ./o/all.${format}`),
  ...WRITERS.map(({ line }) => line).filter((line) =>
    /^(run|sweep|merge|advise|cluster|replay|break-even|page|encoders)|MODEL/.test(line),
  ),
])("`%s` can be repeated without the ledger, as on an earlier release's output, and loses no edit", async (line) => {
  rmSync(out, { recursive: true, force: true });
  await call(line);
  for (const path of hashesIn(out).keys()) if (path.endsWith(".resonance.json")) rmSync(join(out, path));
  const path = [...hashesIn(out).keys()].find((path) => /all\.|model\.json$|\.html$|\.lua$/.test(path))!;
  const edited = Buffer.concat([readFileSync(join(out, path)), Buffer.from(MINE)]);
  plant(path, edited);
  for (const _ of [1, 2]) {
    const { code, stderr } = await call(line);
    expect(code, stderr).toBe(0);
    expect([...hashesIn(out).values()]).toContain(sha256Hex(edited));
    expect(isKept(path, edited)).toBe(false);
  }
});

it("an empty file, as `mktemp` makes it, is replaced, and so are the temporary files of a killed command", async () => {
  rmSync(out, { recursive: true, force: true });
  plant("all.csv", "");
  plant(`.resonance-${hostname()}-${spawnSync(process.execPath, ["-e", ""]).pid}-abc123/all.csv`);
  expect((await call("results ./swept --out ./o/all.csv")).code).toBe(0);
  expect([...hashesIn(out).keys()]).toEqual([".resonance.json", "all.csv"]);
});

it.each([
  [RUN, "report ./o/run --chart map", `${RUN} --seed 2`],
  [SWEEP, "report ./o/sweep --metric pdr --format svg", `${SWEEP} --set duration=2min`],
  [SWEEP, "report ./o/sweep --chart map --format pdf", `${SWEEP} --set duration=2min`],
])("after `%s` and a damaged ledger, `%s` works, and its figure goes with its results", async (first, draw, second) => {
  rmSync(out, { recursive: true, force: true });
  await call(first);
  const figure = relative("o", (await call(draw)).stdout.trim());
  const mine = join(dirname(figure), "overview.svg");
  plant(mine);
  for (const line of [draw, second]) {
    plant(join(dirname(figure), "../.resonance.json"), "<<<<<<< HEAD");
    const { code, stderr } = await call(line);
    expect([code, hashesIn(out).has(figure), isKept(mine)], stderr).toEqual([0, line === draw, true]);
  }
});

describe.skipIf(process.platform === "win32")("with POSIX permissions and links", () => {
  const isRoot = process.getuid?.() === 0;
  const TEAM = 60_000;
  const modeOf = (path: string) => statSync(join(out, path)).mode & 0o7777;
  const reset = () => {
    rmSync(out, { recursive: true, force: true });
    mkdirSync(out);
  };
  /** Permissions do not bind root, so it runs the command as another user. */
  const callAs = (uid: number, umask: string, line: string, gid = TEAM) => {
    chmodSync(temporary.folder, 0o755);
    const words = ["-c", `umask ${umask} && exec "$@"`, "sh", process.execPath, LAUNCHER, ...line.split(" ")];
    return spawnSync("sh", words, { cwd: temporary.folder, encoding: "utf8", ...(isRoot && { uid, gid }) });
  };

  it.each([0o600, 0o640])("a changed sweep keeps each mode (%i), also if it stops before its page", async (mode) => {
    reset();
    await call(SWEEP);
    const paths = [...hashesIn(out).keys()];
    for (const path of paths) chmodSync(join(out, path), mode);
    const changed = `${SWEEP} --set duration=2min`;
    for (const line of [changed, `${SWEEP} --set duration=3min --shard 1/2`, SWEEP])
      expect((await call(line)).code).toBe(0);
    expect(paths.map(modeOf)).toEqual(paths.map(() => mode));
    expect([...hashesIn(out).keys()]).toEqual(paths);
  });

  it("a team's folder takes the runs of each member, and a sweep is as writable as the umask allows", () => {
    reset();
    if (isRoot) chownSync(out, 0, TEAM);
    chmodSync(out, 0o2775);
    const lines = [
      ["022", "run a.yaml --out o"],
      ["022", "run a.yaml --out o --seed 2"],
      ["002", "sweep a.yaml --seeds 1 --out o/sweep"],
      ["002", "sweep a.yaml --seeds 2 --out o/sweep"],
    ];
    for (const [i, [umask, line]] of lines.entries()) {
      const { status, stderr } = callAs(TEAM + i, umask, line);
      expect(status, stderr).toBe(0);
    }
    expect(["tables", "sweep/results.sqlite"].map(modeOf)).toEqual([0o2775, 0o664]);
  });

  it.runIf(isRoot)("a file whose group cannot be kept is not opened to another group", () => {
    reset();
    chownSync(out, TEAM, TEAM);
    const line = "frame encode frame.json --out o/frame.bin";
    callAs(TEAM, "022", line);
    chownSync(join(out, "frame.bin"), TEAM, TEAM + 1);
    chmodSync(join(out, "frame.bin"), 0o440);
    expect([callAs(TEAM, "022", line).status, modeOf("frame.bin")]).toEqual([0, 0o400]);
  });

  it.each([
    ["run a.yaml --out o", "tables"],
    ["sweep a.yaml --seeds 2 --out o", "charts"],
    ["replay radio.yaml --pcap --out o", "capture"],
  ])("`%s` refuses an unwritable %s/ before its work", (line, subfolder) => {
    reset();
    chmodSync(out, 0o777);
    mkdirSync(join(out, subfolder), { mode: 0o555 });
    const stderr = expect.stringContaining(join("o", subfolder));
    expect(callAs(TEAM, "022", line)).toMatchObject({ status: 2, stdout: "", stderr });
    expect(readdirSync(out)).toEqual([subfolder]);
  });

  it.runIf(existsSync("/dev/shm"))("a subfolder may be on another device, and gives its files its group", async () => {
    reset();
    const other = mkdtempSync("/dev/shm/resonance-test-");
    onTestFinished(() => rmSync(other, { recursive: true }));
    if (isRoot) chownSync(other, 0, TEAM);
    chmodSync(other, 0o2770);
    symlinkSync(other, join(out, "charts"));
    for (const seed of [1, 2]) {
      rmSync(join(out, ".resonance.json"), { force: true });
      const { code, stderr } = await call(`run ./a.yaml --out ./o --seed ${seed}`);
      expect(code, stderr).toBe(0);
    }
    expect(statSync(join(other, "map.svg")).gid).toBe(statSync(other).gid);
    expect(modeOf("earlier-files/charts")).toBe(0o2770);
  });

  it("a link in an output's place stays, and so does its target", async () => {
    reset();
    await call(RUN);
    fs.renameSync(join(out, "run/report.html"), join(out, "published.html"));
    symlinkSync("../published.html", join(out, "run/report.html"));
    const before = hashesIn(out);
    expect(await call(`${RUN} --seed 2`)).toMatchObject({ code: 2, stdout: "" });
    expect(hashesIn(out)).toEqual(before);
  });

  it("`..` after a link is refused with the real path, and nothing is created", async () => {
    reset();
    mkdirSync(join(out, "deep/inner"), { recursive: true });
    symlinkSync("deep/inner", join(out, "link"));
    const { code, stderr } = await call("run ./a.yaml --out ./o/link/../run");
    expect([code, stderr]).toEqual([2, expect.stringContaining("deep/run")]);
    expect([readdirSync(out), readdirSync(join(out, "deep"))]).toEqual([["deep", "link"], ["inner"]]);
  });
});
