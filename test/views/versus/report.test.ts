/** The comparison of real runs, from the store to the page. */
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import type { StudyResult } from "../../../src/features/sweep/study-report.ts";
import { withComparison } from "../../../src/study/versus/versus.ts";
import { called } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { chromiumPath, launch, openPage } from "../../reports/page/browser.ts";
import { runText } from "../../support/scenarios.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();

const SITE = `duration: 15 min
warmup: 5 min
nodes: { count: 2, placement: { kind: grid, spacing: 5 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: lpl }
battery: li-ion-18650
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
sensor: { kind: vibration, every: 30 s }
protocols: { mqtt: {}, mqtt-sn: { delta: 6 Hz }, resonance: { threshold: 0.1, title: "<b>Ours</b>" } }
`;

const { folder, write, remove } = temporaryFolder();
const out = join(folder, "out");
let result: StudyResult;
beforeAll(async () => {
  const file = write(
    "site.yaml",
    `${SITE}sweep: { together: { radio: [{ kind: ieee802154, listening: lpl }, { kind: wifi, link: esp-now, sleep: deep }], nodes.board: [nrf52840, esp32] } }`,
  );
  result = JSON.parse((await called("sweep", file, "--seeds", "2", "--workers", "1", "--out", out, "--json")).stdout);
});
afterAll(remove);

it("names the links in each combination where they differ, for each rival", () => {
  const links = result.versus.pairs.map(({ sides, unlike }) => [sides.map(({ footing }) => footing.link), unlike]);
  const [same, unlike] = [
    [["ieee802154", "ieee802154"], []],
    [["esp-now", "access-point"], ["link"]],
  ];
  expect(links).toEqual([same, same, unlike, unlike]);
  expect(result.report.versus.differences.filter((line) => line.includes("ESP-NOW"))).toHaveLength(1);
});

it("finds the share of a cell that explains a lead beyond the currents", () => {
  const set = ["battery=cr2032", "nodes.accelerator=esp32-s3"];
  const pairOf = (...more) => withComparison(runText(SITE, [...set, ...more])).versus.pairs[1];
  const { sides, contrasts, unlike } = pairOf();
  const ratioOf = (name) => contrasts.find(({ aspect }) => aspect === name).ratio.mean;
  expect(unlike).toEqual(["usableShare"]);
  expect(ratioOf("lifetime") * ratioOf("current")).toBeCloseTo(
    sides[0].footing.usableShare / sides[1].footing.usableShare,
    1,
  );
  expect(pairOf("battery.buffered=true").unlike).toEqual([]);
});

it("takes the power of a node's group", () => {
  const { protocols } = runText(SITE, ["nodes.groups=[{ who: [node-1, node-2], txPower: 8 dBm }]"]);
  expect(protocols.mqtt.footing.txPowerDbm).toBe(8);
});

it("finds that only MQTT and MQTT-SN make handshakes", () => {
  const { pairs } = withComparison(runText(SITE, ["security=tls"])).versus;
  const sides = ["network-key", "handshake"].map((security) => ({ footing: { security } }));
  expect(pairs).toMatchObject([0, 1].map(() => ({ sides, unlike: ["security"] })));
});

it("knows that a LoRaWAN device of class A sleeps", () => {
  const set = ["radio=lora", "nodes.board=rak4631", "sensor.every=5 min", "protocols={ lorawan: {} }"];
  expect(runText(SITE, set).protocols.lorawan.footing).toMatchObject({ link: "lorawan", listening: "sleep" });
});

it("keeps the footing out of the exported columns", async () => {
  const { stdout: text } = await called("results", out, "--format", "csv");
  expect(text).toContain("bytesOnAir");
  expect(text).not.toContain("footing");
});

it("opens Markdown with the sentences, before any table", async () => {
  const { stdout: text } = await called("report", out, "--format", "markdown");
  const opening = text.slice(0, text.indexOf("\n|")).replaceAll("\\", "");
  expect(result.report.versus.lines.map((line) => opening.includes(line))).toEqual([true, true, true, true]);
});

it.skipIf(chromiumPath === undefined)(
  "opens the page with the sentences, which print on one sheet with the tables",
  async () => {
    const browser = await launch();
    onTestFinished(() => browser.close());
    // A4 without its margins, at 96 pixels to the inch.
    const viewport = { width: 718, height: 1047 };
    const { page } = await openPage(browser, join(out, "report.html"), "", { viewport });
    const lines = await page.locator(".headline span").allTextContents();
    expect(lines.map((line) => line.replace(/\s/gu, " ").trim())).toEqual(result.report.versus.lines);
    expect(await page.locator(".description:visible").count()).toBe(6);
    await page.emulateMedia({ media: "print" });
    const { y, height } = await page.locator(".head-to-head").last().boundingBox();
    expect(y + height).toBeLessThan(viewport.height);
  },
);
