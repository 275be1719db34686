// Commands that rebuild a run must give a protocol its own radio and routing again.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { calledIn } from "./call.ts";

const folder = mkdtempSync(join(tmpdir(), "overrides-"));
afterAll(() => rmSync(folder, { recursive: true }));

const COMMON =
  "title: t\nduration: 5 min\nnodes: { count: 3 }\ntopology: line\nsensor: { kind: vibration, every: 30 s }\n";
writeFileSync(
  join(folder, "own.yaml"),
  `${COMMON}radio: { kind: ieee802154, listening: lpl }\nprotocols: { send-all: , coap: { radio: { listening: { interval: 1 s } }, routing: rpl } }`,
);
writeFileSync(
  join(folder, "global.yaml"),
  `${COMMON}radio: { kind: ieee802154, listening: { interval: 1 s } }\nrouting: rpl\nprotocols: { coap: }`,
);

async function json(command: string) {
  const { code, stdout, stderr } = await calledIn(folder, ...command.split(" "), "--json");
  expect(code, stderr).toBe(0);
  return JSON.parse(stdout);
}
const digestOf = async (command: string) => (await json(command)).protocols.coap.digest;

it("stores, captures, replays and selects a protocol with overrides", async () => {
  const digest = await digestOf("run ./global.yaml --out ./global --pcap");
  expect(await digestOf("run ./own.yaml --out ./own --pcap")).toBe(digest);
  const capture = (name: string) => readFileSync(join(folder, name, "capture/coap.pcapng"));
  expect(capture("own").equals(capture("global"))).toBe(true);
  await json("replay ./own --verify");
  expect(await digestOf("run ./own.yaml --only coap")).toBe(digest);
});

it("overrides the power of a custom radio that --set names", async () => {
  const radio = "--set radio=scenarios/own/my-radio.ts";
  const own = await json(`run ./global.yaml ${radio} --set protocols.coap.radio.txPower=-12dBm --out ./custom`);
  expect(own.protocols).toEqual((await json(`run ./global.yaml ${radio} --set radio.txPower=-12dBm`)).protocols);
  expect(own.protocols).not.toEqual((await json(`run ./global.yaml ${radio}`)).protocols);
  await json("replay ./custom --verify --trust-code");
});

it("sweeps an override, and repeats a cell", async () => {
  await json(
    "sweep ./own.yaml --set protocols.coap.radio.listening.interval=250ms,1s --seeds 1 --workers 1 --out ./sweep",
  );
  expect(await digestOf("run ./sweep --cell 1 --seed 1")).toBe(await digestOf("run ./global.yaml"));
});
