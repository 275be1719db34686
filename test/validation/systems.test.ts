/** `npm run claims` has a numbered table of the features ("systems") that published documents describe, with a command to try each. */
import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import * as Effect from "effect/Effect";
import { afterAll, describe, expect, it } from "vitest";
import { runCommandLine } from "../../src/cli/command-line.ts";
import { loadScenario } from "../../src/platform/node/load-scenario.ts";
import { root } from "../../src/tools/project.ts";
import { systemChapters } from "../../src/tools/validation/claims/systems.ts";
import { freePort } from "../addons/sockets/transport/tcp/mosquitto.ts";
import { called, outcomeOf } from "../cli/call.ts";
import { temporaryFolder } from "../cli/temporary.ts";

const systems = systemChapters.flatMap((chapter) => chapter.systems);
const commands = [...new Set(systems.flatMap(({ command }) => command?.split(/ &&? /) ?? []))];
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

/** Arguments that name files which the command reads. */
const isInput = (word: string) => /\.[a-z]+$/.test(word) && !word.includes("=");
const argumentsOf = (command: string) =>
  command
    .split(" ")
    .slice(2)
    .map((word) => (isInput(word) ? join(root, word) : word));

/** The flags and files of a command that do not exist. */
async function unknownIn(command: string): Promise<readonly string[]> {
  const words = argumentsOf(command);
  const { stdout } = await called(...words.slice(0, ["frame", "por"].includes(words[0]!) ? 2 : 1), "--help");
  expect(stdout).toContain("USAGE");
  return words.filter((word) => (isInput(word) ? !existsSync(word) : word.startsWith("--") && !stdout.includes(word)));
}

/** Row numbers in the table. */
const ROW = { frames: 24, think: 25, cache: 26, zstd: 31, encryption: 32, streams: 41, edgeAndCloud: 51, porGain: 60 };

const commandOf = (row: number) => systems[row - 1]!.command!;

/** The JSON output of each of a row's commands. */
async function outputsOf(row: number) {
  const outputs = [];
  for (const command of commandOf(row).split(" && ")) {
    const { code, stdout } = await called(...argumentsOf(command).filter((word) => word !== "--full"), "--json");
    expect(code).toBe(0);
    outputs.push(JSON.parse(stdout));
  }
  return outputs;
}

/** The metrics of each protocol in a row's last command. */
async function metricsOf(row: number) {
  const { protocols } = (await outputsOf(row)).at(-1);
  return Object.fromEntries(Object.keys(protocols).map((name) => [name, protocols[name].metrics]));
}

describe("the table of systems", () => {
  it("has all 62, each with a command or a reason", () => {
    expect(systems.map(({ number }) => number)).toEqual(Array.from({ length: 62 }, (_, i) => i + 1));
    expect(systems.filter(({ command, note }) => command === undefined && note === undefined)).toEqual([]);
  });

  it.each(commands.filter((one) => one.startsWith("npm ")))("names a script that exists: %s", (command) => {
    const { scripts } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
    expect(scripts).toHaveProperty([command.replace(/^npm (run )?/, "").split(" ")[0]!]);
  });

  it.each(commands.filter((one) => !one.startsWith("npm ")))(
    "uses existing flags and files, and a valid scenario: %s",
    async (command) => {
      expect(command).toMatch(/^npx resonance /);
      expect(await unknownIn(command)).toEqual([]);
      const words = argumentsOf(command);
      if (!words[1]?.endsWith(".yaml")) return;
      const set = words.filter((_, i) => words[i - 1] === "--set");
      expect(() => loadScenario(words[1]!, { set })).not.toThrow();
    },
  );

  it("would fail with a missing file or flag (negative control)", async () => {
    expect(await unknownIn("npx resonance frame inspect frame.vf --nope")).toEqual([join(root, "frame.vf"), "--nope"]);
  });
});

describe("a row's command demonstrates its system", () => {
  it("frames", async () => {
    expect(await outputsOf(ROW.frames)).toMatchObject([{ problem: null }]);
    const [think, run] = await outputsOf(ROW.think);
    expect(think.typeName).toBe("Think");
    expect(run.protocols.plain.metrics.deliveryRatio).toBeGreaterThan(0.9);
    expect(await outputsOf(ROW.cache)).toMatchObject([{ typeName: "Cache" }]);
  });

  it("compression, sealing and concurrent streams", async () => {
    const [compressed, sealed, streams] = [
      await metricsOf(ROW.zstd),
      await metricsOf(ROW.encryption),
      await metricsOf(ROW.streams),
    ];
    expect(compressed.zstd.bytesOnAir).toBeLessThan(compressed.plain.bytesOnAir);
    expect(sealed.sealed.bytesOnAir).toBeGreaterThan(sealed.plain.bytesOnAir);
    expect(streams["four-streams"].deliveryRatio).toBeGreaterThan(1.2 * streams["one-stream"].deliveryRatio);
  });

  it("edge and cloud, and PoR-Gain", async () => {
    const { edge, hybrid } = await metricsOf(ROW.edgeAndCloud);
    expect(hybrid.tokensPerS).toBeGreaterThan(edge.tokensPerS);
    expect(await outputsOf(ROW.porGain)).toMatchObject([{ meanGain: expect.closeTo(0.1) }]);
  });

  it.each([
    { row: 9, feature: "Protobuf events over TCP", isDelivered: true },
    { row: 30, feature: "rejection of another embedding space", isDelivered: false },
    { row: 36, feature: "V-Frames over UDP", isDelivered: true },
    { row: 37, feature: "V-Frames over TCP", isDelivered: true },
  ])("two nodes on sockets: $feature", async ({ row, isDelivered }) => {
    const lines = commandOf(row).split(" & ").map(argumentsOf);
    // Free ports and a shorter run, so that tests neither collide nor wait.
    const shippedPeers = lines[0]![lines[0]!.indexOf("--peers") + 1]!;
    const [one, other] = await Promise.all([freePort(), freePort()]);
    const text = readFileSync(shippedPeers, "utf8").replace("4710", `${one}`).replace("4711", `${other}`);
    const peers = temporary.write(basename(shippedPeers), text);
    const nodes = lines.map((words) =>
      runCommandLine([
        ...words.map((word) => (word === shippedPeers ? peers : word)),
        "--json",
        "--set",
        "duration=1.5 s",
      ]),
    );
    const { code, stdout } = await outcomeOf(Effect.all(nodes, { concurrency: 2, discard: true }));
    const events = stdout
      .trimEnd()
      .split("\n")
      .map((line) => JSON.parse(line).event);
    expect(code).toBe(0);
    expect(events.includes("delivered")).toBe(isDelivered);
    // A "told" event is a notice about a peer, here about its embedding space.
    expect(events.includes("told")).toBe(!isDelivered);
  });
});
