import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, expect, it } from "vitest";
import { parse } from "yaml";
import { SettingError } from "../../../models/base/setting-error.ts";
import { calibrate } from "../../../src/features/calibrate/index.ts";
import { readMeasurements } from "../../../src/features/calibrate/measurements.ts";

const folder = mkdtempSync(join(tmpdir(), "measurements-"));
afterAll(() => rmSync(folder, { recursive: true }));

function file(name, content) {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

const links = file("links.csv.gz", gzipSync("from,to,pdr\na,b,1\na,c,0\n"));

it("computes link distances, and warns of nodes without a position", () => {
  const measured = readMeasurements(links, file("places.csv", "name,x,y,z\na,0,0,0\nb,3,4,12\n"));
  // √(3² + 4² + 12²) = 13, and c has no position.
  expect(measured.links.map(({ distanceM }) => distanceM)).toEqual([13, undefined]);
  expect(measured.diagnostics.map(({ code }) => code)).toEqual(["left-out"]);
  expect(readMeasurements(links).diagnostics).toEqual([]);
});

it("fits path loss to a range test without names", () => {
  const rows = [2, 5, 10, 20, 50].map((m) => `${-40 - 27 * Math.log10(m)};${m / 1000}`);
  const { channel, fragment } = calibrate(file("walk.csv", `RSSI;Distance (km)\n${rows.join("\n")}`));
  expect(channel.pathLoss.exponent).toBeCloseTo(2.7, 1);
  expect(Object.keys(parse(fragment))).toEqual(["channel"]);
  expect(parse(fragment).channel.pathLoss.exponent).toBeCloseTo(2.7, 1);
});

it("takes each row of many frames as a link, and pools single frames by their distance", () => {
  const distancesOf = (table) => readMeasurements(file("stops.csv", table)).links.map(({ distanceM }) => distanceM);
  const rows = [20, 20, 20.4, 50];
  expect(distancesOf(`distance,sent,received\n${rows.map((m) => `${m},50,40`).join("\n")}`)).toEqual(rows);
  expect(distancesOf(`distance,rssi\n${rows.map((m) => `${m},-80`).join("\n")}`)).toEqual([20, 50]);
});

it("takes the radio from a table's rates, and names its gateways in the fragment", () => {
  const table = file("lora.csv", "device,gateway,sf,rssi\na,north,12,-121\na,south,12,-110\n");
  const { channel, fragment } = calibrate(table, { set: ["radio.spreadingFactor=12"] });
  // 14 dBm less the RSSI.
  expect(channel.links.map(({ pathLossDb }) => Math.round(pathLossDb))).toEqual([135, 124]);
  expect(parse(fragment).topology.gatewayNodes).toEqual(["north", "south"]);
});

it.each([
  [9.5, ["clipped-snr"]],
  [3, []],
  [25, []],
])("warns of an SNR of %d dB without RSSI only if it may be clipped", (snrDb, codes) => {
  const { diagnostics } = readMeasurements(file("snr.csv", `from,to,snr\na,b,${snrDb}\n`));
  expect(diagnostics.map(({ code }) => code)).toEqual(codes);
});

it("fits path loss to stated distances, and keeps it out of a topology", () => {
  const rows = [2, 5, 10, 20, 50].map((m) => `d${m},g,${m},${-40 - 27 * Math.log10(m)},1`);
  const { channel, fragment } = calibrate(file("star.csv", `from,to,distance,rssi,pdr\n${rows.join("\n")}`));
  expect(channel.pathLoss.exponent).toBeCloseTo(2.7, 1);
  expect(parse(fragment).topology.kind).toBe("file");
  expect(parse(fragment).channel.pathLoss).toBeUndefined();
});

it("refuses positions of other nodes, and missing files", () => {
  expect(() => readMeasurements(links, file("others.csv", "name,x,y\np,0,0\nq,1,1\n"))).toThrow(SettingError);
  expect(() => readMeasurements(join(folder, "none.csv"))).toThrow(SettingError);
});

const walk = [2, 5, 10, 20, 50].map((m, i) => `${-40 - 27 * Math.log10(m) + (i % 2)},${m}`);
const walkWith = (name, ...rows) => calibrate(file(name, ["rssi,distance", ...rows, ...walk].join("\n")));

it("leaves a distance of 0 out of the fit, and notes one below 1 m", () => {
  const codesOf = ({ diagnostics }) => diagnostics.map(({ code }) => code);
  const plain = walkWith("plain.csv");
  const unknown = walkWith("zero.csv", "-95,0");
  expect(unknown.channel.pathLoss).toEqual(plain.channel.pathLoss);
  expect(codesOf(unknown)).toEqual(["left-out", ...codesOf(plain)]);
  expect(codesOf(walkWith("near.csv", "-35,0.5"))).toEqual(["near-links", ...codesOf(plain)]);
});

it("fits no path loss to nodes at one position", () => {
  const { links: read, diagnostics } = readMeasurements(links, file("same.csv", "name,x,y\na,0,0\nb,0,0\nc,3,4\n"));
  expect(read.map(({ distanceM }) => distanceM)).toEqual([undefined, 5]);
  expect(diagnostics.map(({ code }) => code)).toEqual(["left-out"]);
});

it.each([
  ["rssi,range", /lacks a column "distance".*"range"/],
  ["signal strength,distance", /lacks a column "pdr", "rssi" or "snr".*"signal strength"/],
])("names the column that a table with the headings %s lacks", (headings, cause) => {
  expect(() => calibrate(file("lacking.csv", [headings, ...walk].join("\n")))).toThrow(cause);
});
