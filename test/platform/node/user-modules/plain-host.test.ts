/**
 * Users' own fake hosts (the API that a protocol calls) need not implement uptime and assertions. plain-host.ts has such a host, and a
 * protocol, `asserting`, that appends its uptime to `uptimesMs` on each timer.
 */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, it } from "vitest";
import { root } from "../../../../src/tools/project.ts";
import { asserting, plainHost, uptimesMs } from "./plain-host.ts";

it("a fake host without uptime and assertions compiles, and so does a protocol that calls them", () => {
  const options = "--ignoreConfig --noEmit --strict --skipLibCheck --allowImportingTsExtensions --module nodenext";
  const files = [join(import.meta.dirname, "plain-host.ts"), "models/base/stdlib-pow.d.ts"];
  const words = [join(root, "node_modules/typescript/bin/tsc"), ...options.split(" "), "--types", "node", ...files];
  expect(spawnSync(process.execPath, words, { cwd: root, encoding: "utf8" })).toMatchObject({ stdout: "", status: 0 });
}, 60_000);

it("such a protocol runs on the fake host, with an uptime that starts at its creation and wraps", () => {
  let nowUs = 5e12;
  const node = asserting.build({}, { nodes: 1 }).create(plainHost(() => nowUs));
  // The uptime is a 32-bit count of ms, so the second step wraps it to the same value.
  for (const stepMs of [1500, 2 ** 32]) {
    nowUs += stepMs * 1000;
    node.onTimer(0);
  }
  expect(uptimesMs).toEqual([1500, 1500]);
});
