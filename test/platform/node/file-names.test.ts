import { afterAll, expect, it } from "vitest";
import { requireDistinctFileNames } from "../../../src/platform/node/file-names.ts";
import { calledIn } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";

const { folder, write, remove } = temporaryFolder();
afterAll(remove);

const SITE = "duration: 10 s\nnodes: { count: 1 }\ntopology: { kind: line }\nsensor: { kind: vibration }\n";
write("s.yaml", `${SITE}protocols: { qos: { kind: mqtt }, QoS: { kind: mqtt, qos: 1 } }`);

it.each([
  ["run", "--trace"],
  ["run", "--pcap"],
  ["replay", "--pcap"],
])("%s %s accepts names that differ only in case on Linux alone", async (verb, flag) => {
  const ended = await calledIn(folder, verb, "./s.yaml", flag, "--out", `./${verb}${flag}`);
  expect(ended.stderr.includes("qos and QoS differ")).toBe(process.platform !== "linux");
});

it.each(["darwin", "win32"])("refuses such names on %s", (platform) => {
  expect(() => requireDistinctFileNames(["qos", "QoS"], platform)).toThrow("qos and QoS");
});

it("accepts them where they name no file", async () => {
  expect((await calledIn(folder, "run", "./s.yaml", "--workers", "1")).code).toBe(0);
});
