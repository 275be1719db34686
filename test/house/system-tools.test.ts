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

describe.runIf(existsSync("/bin/bash"))(".ci/run with a tool missing", () => {
  it.each([
    { outcome: "fails", aptGet: "exit 100", status: 1 },
    { outcome: "succeeds without providing it", aptGet: "exit 0", status: 1 },
    { outcome: "installs it", aptGet: 'case "$*" in install*tshark) : > "$STUBS/missing";; esac', status: 0 },
  ])("exits with $status if apt-get $outcome", ({ aptGet, status }) => {
    const { folder, write, remove } = temporaryFolder();
    onTestFinished(remove);
    write("missing", "tshark");
    const stubs = { "apt-get": aptGet, npx: 'cat "$STUBS/missing"', npm: 'echo "$1" >> "$STUBS/calls"' };
    for (const [name, script] of Object.entries(stubs)) chmodSync(write(name, `#!/bin/sh\n${script}\n`), 0o755);
    const env = { STUBS: folder, PATH: [folder, "/usr/bin", "/bin"].join(delimiter) };
    expect(spawnSync("/bin/bash", [join(root, ".ci/run")], { env }).status).toBe(status);
    expect(readFileSync(join(folder, "calls"), "utf8").includes("test")).toBe(status === 0);
  });
});
