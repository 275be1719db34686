import { spawnSync } from "node:child_process";
import { chmodSync, existsSync, readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { root } from "../../src/tools/project.ts";
import { temporaryFolder } from "../cli/temporary.ts";
import { teardown } from "../support/skip-notice.ts";

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

it("a test run without tools and data sets names them in one line", () => {
  vi.stubEnv("PATH", "");
  vi.stubEnv("RESONANCE_LOGS", undefined);
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  teardown();
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/^.* mosquitto-clients texlive-.*RESONANCE_LOGS.*$/)]]);
});

describe.runIf(process.platform !== "win32" && existsSync("/bin/bash"))(".ci/run", () => {
  const INSTALLS = 'case "$*" in *install*tshark) : > "$STUBS/missing";; esac';

  function runWithStubs(aptGet: string, variables: object, ...words: string[]) {
    const { folder, write, remove } = temporaryFolder();
    onTestFinished(remove);
    write("calls", "");
    write("missing", "tshark");
    const stubs = {
      "apt-get": `echo apt-get >> "$STUBS/calls"; ${aptGet}`,
      sudo: '"$@"',
      npx: 'cat "$STUBS/missing"',
      npm: '[ ! -L "$TMPDIR" ] || echo "linked: $*"; echo "$*" >> "$STUBS/calls"; [ "$*" != "$FAILS" ]',
    };
    for (const [name, script] of Object.entries(stubs)) chmodSync(write(name, `#!/bin/sh\n${script}\n`), 0o755);
    const env = { ...variables, STUBS: folder, PATH: [folder, "/usr/bin", "/bin"].join(delimiter) };
    const ended = spawnSync("/bin/bash", [join(root, ".ci/run"), ...words], { env, encoding: "utf8" });
    return { ...ended, calls: readFileSync(join(folder, "calls"), "utf8").trim().split("\n") };
  }

  const failuresOf = ({ stdout }) => stdout.match(/(?<=^ {2})\S.*(?= \(exit code)/gm) ?? [];

  it("runs the steps after a failed one, and lists it at the end", () => {
    const ended = runWithStubs(INSTALLS, { CI: "true", FAILS: "test" });
    expect([ended.status, failuresOf(ended), ended.calls.at(-1)]).toEqual([1, ["npm test"], "run test:determinism"]);
  });

  it("gives both suites a temporary folder behind a symbolic link", () => {
    expect(runWithStubs(INSTALLS, {}).stdout.match(/(?<=^linked: ).*/gm)).toEqual(["test", "run test:slow"]);
  });

  it("runs the checks, the quick suite and the guides for `smoke`, and nothing for an unknown mode", () => {
    expect(runWithStubs(INSTALLS, {}, "smoke").calls).toEqual([
      "ci",
      "run check",
      "test",
      "run test:slow -- test/docs/",
    ]);
    expect(runWithStubs(INSTALLS, {}, "smok")).toMatchObject({ status: 2, calls: [""] });
  });

  it("ends if the packages cannot be installed", () => {
    expect(runWithStubs(INSTALLS, { CI: "true", FAILS: "ci" })).toMatchObject({ status: 1, calls: ["ci"] });
  });

  it.each([
    { outcome: "fails", aptGet: "exit 100", status: 1 },
    { outcome: "succeeds without providing it", aptGet: "exit 0", status: 1 },
    { outcome: "installs it", aptGet: INSTALLS, status: 0 },
  ])("exits with $status where CI is set and apt-get $outcome", ({ aptGet, status }) => {
    const ended = runWithStubs(aptGet, { CI: "true" });
    expect(ended.status).toBe(status);
    expect(failuresOf(ended)).toEqual(status === 0 ? [] : ["require_system_packages"]);
  });

  it("names the package and installs nothing where CI is not set", () => {
    expect(runWithStubs(INSTALLS, {})).toMatchObject({
      status: 1,
      calls: expect.not.arrayContaining(["apt-get"]),
      stderr: expect.stringContaining("tshark"),
    });
  });
});
