/** Each control under "What if?" of a real report, against the command that the page offers, and against overrides that are written out here. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { deflateRawSync } from "node:zlib";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { cells } from "../../../../../models/battery/cells.ts";
import type { RunResult } from "../../../../../src/run/result/result.ts";
import { called } from "../../../../cli/call.ts";
import { temporaryFolder } from "../../../../cli/temporary.ts";
import { chromiumPath, launch, type OpenedPage, openPage } from "../../../../reports/page/browser.ts";
import { sweepHere } from "../../../../support/threads-here.ts";
import { expectRepeatedFigures } from "./saved-files.ts";

sweepHere();

const SITE = `duration: 3 min
battery: cr2032
sensor: { kind: vibration, every: 20 s }
`;
const NEAR = "nodes: { count: 2, placement: { kind: grid, spacing: 10 m } }\nchannel: { environment: ideal }";

/** A control's name, the position or label to choose, and the overrides that this means. */
type Move = readonly [control: string, step: number | string, ...set: string[]];

const CASES: readonly (readonly [name: string, scenario: string, moves: readonly Move[]])[] = [
  [
    "a protocol with its own listening interval",
    `${SITE}${NEAR}
radio: { kind: ieee802154, listening: lpl }
protocols: { send-all: , deadband: { delta: 2 Hz, radio: { listening: { interval: 1 s } } } }`,
    [
      ["listening interval", 0, "radio.listening.interval=30ms", "protocols.deadband.radio.listening.interval=240ms"],
      ["what is reported", 0, "protocols.deadband.delta=0.5Hz"],
      ["battery", "Saft LS14500", "battery=ls14500"],
      ["number of sensors", 0, "nodes.count=1"],
      ["losses by interference", 3, "channel.loss=30%"],
    ],
  ],
  [
    "relays",
    `${SITE}nodes: { count: 3 }
topology: { kind: line }
radio: { kind: ieee802154, listening: lpl }
protocols: { mqtt: }`,
    [["nodes that relay", "on mains power", "nodes.mains=relays", "radio.listening=always-on"]],
  ],
  [
    "LoRaWAN",
    `${SITE}${NEAR}
radio: { kind: lora, preset: DR5 }
protocols: { lorawan: }`,
    [["radio preset", "DR4", "radio.preset=DR4"]],
  ],
  [
    "a scenario to be tuned",
    `${SITE}${NEAR}
radio: { kind: ieee802154, listening: lpl }
audience: { who: sink, tolerance: 3 Hz }
protocols: { deadband: }
verdict: { require: [deliveryRatio > 90 %] }
tune: auto`,
    [],
  ],
  [
    "a cluster",
    readFileSync("src/tools/hunt/scenarios/inference.yaml", "utf8").split("sweep:")[0],
    [["network", "wifi", "topology.link.network=wifi"]],
  ],
];

describe.skipIf(chromiumPath === undefined).each(CASES)("What if? with %s", (_, scenario, moves) => {
  let temporary: ReturnType<typeof temporaryFolder>;
  let browser: Browser;
  let opened: OpenedPage;
  let baseline: RunResult;
  const run = async (...flags: string[]): Promise<RunResult> => {
    const { code, stdout, stderr } = await called(
      "run",
      temporary.write("scenario.yaml", scenario),
      "--json",
      ...flags,
    );
    expect(code, stderr).toBe(0);
    return JSON.parse(stdout);
  };

  beforeAll(async () => {
    temporary = temporaryFolder();
    baseline = await run("--out", join(temporary.folder, "out"));
    browser = await launch();
    opened = await openPage(browser, join(temporary.folder, "out/report.html"), "", { reducedMotion: "reduce" });
    await opened.page.click("[data-live=ask]");
    await opened.page.waitForSelector(".ask-setting:visible");
  });
  afterAll(async () => {
    await browser?.close();
    temporary.remove();
  });

  const expectFiguresOfCommand = () => expectRepeatedFigures(opened.page);

  if (scenario.includes("tune:"))
    it("offers a command that keeps the defaults of tune, and searches nothing", expectFiguresOfCommand);

  if (moves.some(([name]) => name === "battery"))
    it("names every battery", async () => {
      const names = await opened.page
        .locator(".ask-setting", { hasText: /^battery/ })
        .locator("option")
        .allTextContents();
      expect(new Set(names.filter((name) => /^\w/.test(name))).size).toBe(Object.keys(cells).length);
    });

  it.each(moves)("%s gives the command line's result", async (name, step, ...set) => {
    const { page, complaints } = opened;
    const control = page.locator(".ask-setting:visible", { hasText: new RegExp(`^${name}`) });
    if (typeof step === "number") await control.locator("input").fill(String(step));
    else if ((await control.locator("select").count()) > 0) await control.locator("select").selectOption(step);
    else await control.getByLabel(step).check();

    const expected = await run(...set.flatMap((one) => ["--set", one]));
    expect(expected.protocols).not.toEqual(baseline.protocols);
    const digests = Object.entries(expected.protocols).map(([protocol, { digest }]) => `${protocol}  ${digest}`);
    await expect
      .poll(() => page.textContent(".ask-along details details pre"), { timeout: 60_000 })
      .toBe(digests.join("\n"));
    // Digests cover neither lifetimes nor texts.
    const saved = await expectFiguresOfCommand();
    // The report's folder has no file of that name.
    expect(await page.textContent(".ask-along code")).toContain("sweep what-if-changed.yaml");
    const inPage = (...args: unknown[]) => page.evaluate<RunResult>(`resonance.run(...${JSON.stringify(args)})`);
    expect((await inPage(saved)).protocols).toEqual(expected.protocols);
    expect(await inPage(scenario, { set })).toEqual(expected);
    await page.getByText("Undo all changes").click();
    expect(complaints).toEqual([]);
  });

  if (moves.some(([name]) => name === "battery"))
    it("offers the command for moved nodes and an injected fault, from a link of version 0.13.0", async () => {
      const set = [
        "nodes.gateways=1",
        "nodes.placement={kind: points,nodes: [[0m,0m],[10m,20m]],gateways: [[12.5m,0m]]}",
        'faults=[{"kind":"down","who":["gateway"],"at":"30 s","for":"1 min"}]',
      ];
      const link = deflateRawSync(JSON.stringify({ scenario, set, moved: set.length })).toString("base64url");
      await opened.page.close();
      opened = await openPage(browser, join(temporary.folder, "out/report.html"), `#ask=${link}`, {
        reducedMotion: "reduce",
      });
      await opened.page.getByRole("button", { name: "Simulate it" }).click();
      await expect
        .poll(() => opened.page.locator(".ask-panel").allInnerTexts(), { timeout: 60_000 })
        .toEqual([expect.stringContaining(" →")]);
      expect(parse(await expectFiguresOfCommand())).toMatchObject({
        nodes: { placement: { kind: "points" } },
        faults: [{ kind: "down" }],
      });
    });
});
