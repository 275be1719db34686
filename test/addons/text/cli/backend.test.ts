/**
 * `--backend` selects how TensorFlow.js runs neural text encoders, such as use-lite: as "wasm" or "native". The scenario's encoder is a
 * small neural network; letter-grams is not neural. `backendChanges` gives the `--set` overrides that the option stands for.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { backendChanges } from "../../../../src/features/run/backend.ts";
import { called } from "../../../cli/call.ts";
import { resonance } from "../../../cli/launch.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";
import { isInstalled } from "../../../support/installed.ts";
import { writeScenario } from "../neural/small-network.ts";

const { folder, remove } = temporaryFolder();
afterAll(remove);
const file = writeScenario(folder);
const LETTERS = "encoder=letter-grams";

describe("--backend", () => {
  it.each([
    ["file", [], ["encoder"]],
    ["run", [], ["encoder"]],
    ["file", ["protocols.resonance.encoder=use-lite"], ["encoder", "protocols.resonance.encoder"]],
    ["file", [LETTERS, "protocols.resonance.encoder=use-lite"], ["protocols.resonance.encoder"]],
    ["sweep", [LETTERS, "protocols.resonance.encoder=letter-grams,use-lite"], ["protocols.resonance.encoder"]],
  ] as const)("selects the back end of each neural encoder: %s %j", (kind, set, paths) => {
    expect(backendChanges("native", { file, set }, kind)).toEqual(paths.map((path) => `${path}.backend=native`));
  });

  it.each([
    ...["run", "sweep", "validate", "explain", "break-even"].map((name) => [name, file, "--set", LETTERS]),
    ["node", file, "--set", LETTERS, "--name", "node-1", "--peers", "-"],
    ["encoders", "--encoder", "letter-grams"],
  ])("is rejected by %s without a neural encoder", async (...words) => {
    const { code, stdout, stderr } = await called(...words, "--backend", "native");
    expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
    expect(stderr).toContain("--backend native");
  });

  it("is not a valid setting of other encoders", async () => {
    const { code, stdout } = await called(
      "validate",
      file,
      "--set",
      LETTERS,
      "--set",
      "encoder.backend=native",
      "--json",
    );
    expect(code).toBe(2);
    expect(JSON.parse(stdout).problems[0].path).toBe("encoder.backend");
  });
});

describe.skipIf(!isInstalled("@energetic-ai/core"))("a native back end that cannot be loaded", () => {
  const out = join(folder, "out");

  /** Runs a command in a process where loading the package fails with this code, whatever is installed. */
  function runWithLoadError(code: string, ...words: string[]) {
    const hook = `process.getBuiltinModule("module").registerHooks({ resolve(name, context, next) {
      if (name === "@tensorflow/tfjs-node") throw Object.assign(new Error("${code}"), { code: "${code}" });
      return next(name, context);
    } })`;
    const nodeOptions = ["--import", `data:text/javascript,${encodeURIComponent(hook)}`];
    return resonance(words, { nodeOptions, env: { RESONANCE_CACHE: join(folder, "cache") } });
  }

  it.each([
    ["MODULE_NOT_FOUND", "run", file, "--backend", "native"],
    ["ERR_DLOPEN_FAILED", "sweep", file, "--set", "encoder.backend=wasm,native", "--out", out],
    ["MODULE_NOT_FOUND", "encoders", "--backend", "native"],
  ])("(%s) stops %s with the command that installs it", (reason, ...words) => {
    const { code, stdout, stderr } = runWithLoadError(reason, ...words);
    expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
    expect(existsSync(out)).toBe(false);
    expect(stderr).toMatch(/npm install .*@tensorflow\/tfjs-node@4\.22\.0/);
  });

  it("is not needed by the default back end", () => {
    const { code, stdout } = runWithLoadError(
      "MODULE_NOT_FOUND",
      "encoders",
      "--encoder",
      `${folder}/model.json:8`,
      "--json",
    );
    expect(code).toBe(0);
    expect(JSON.parse(stdout).encoders[0].backend).toBe("wasm");
  });
});
