/** `resonance advise --encoder`, with a tiny sentence model. The messages are model-written. */
import { existsSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { afterAll, expect, it, vi } from "vitest";
import { parse } from "yaml";
import { called } from "../../../cli/call.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";
import { sweepHere } from "../../../support/threads-here.ts";
import { writeTinyModel } from "../../../support/tiny-sentence-model.ts";

sweepHere();
const { folder, write, remove } = temporaryFolder();
afterAll(() => {
  vi.unstubAllEnvs();
  remove();
});

function writeLog(name: string, columns: string, cells: (at: number) => string): string {
  const rows = Array.from({ length: 20 }, (_, at) => `${1_767_225_600 + 60 * at},${cells(at)}`);
  return write(name, [`timestamp,${columns}`, ...rows].join("\n"));
}
const MESSAGES = writeLog("messages.csv", "text,event", (at) =>
  at % 10 === 5 ? "The pump is hot,heat" : "The valve is open,",
);

it("simulates Resonance with a model whose folder is relative to the working directory", async () => {
  vi.stubEnv("RESONANCE_CACHE", join(folder, "cache"));
  const [model, out] = ["tiny", "out"].map((name) => join(folder, name));
  writeTinyModel(model);
  const encoder = JSON.stringify({ kind: "sentence", folder: relative(".", model), form: "float" });
  const site = ["--nodes", "1", "--area", "5 m x 5 m", "--board", "nrf52840", "--sockets", "yes"];
  const { code, stderr } = await called("advise", MESSAGES, "--encoder", encoder, "--out", out, ...site);
  expect(code, stderr).toBe(0);
  expect(parse(readFileSync(join(out, "scenario.yaml"), "utf8"))).toMatchObject({
    encoder: { kind: "sentence", folder: "../tiny" },
    protocols: { resonance: { vector: "i8" } },
  });
});

it.each([
  ["an unknown kind", MESSAGES, "minilmm"],
  ["malformed YAML", MESSAGES, "{ kind"],
  ["a list", MESSAGES, "[minilm, minilm]"],
  ["a missing folder", MESSAGES, "{ kind: sentence, folder: absent }"],
  ["readings", writeLog("readings.csv", "temperature", (at) => `${20 + (at % 7)}`), "letter-grams"],
  ["a log without events", writeLog("plain.csv", "text", (at) => `The valve ${at % 3} is open`), "letter-grams"],
])("refuses %s, and writes nothing", async (_, log, encoder) => {
  const out = join(folder, "refused");
  const { code, stderr } = await called("advise", log, "--encoder", encoder, "--out", out);
  expect([code, existsSync(out)]).toEqual([2, false]);
  expect(stderr).toContain("--encoder");
});
