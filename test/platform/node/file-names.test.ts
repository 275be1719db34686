import { afterAll, expect, it } from "vitest";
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
])("%s %s refuses names that differ only in case", async (verb, flag) => {
  const ended = await calledIn(folder, verb, "./s.yaml", flag, "--out", "./out");
  expect(ended).toMatchObject({ code: 2, stderr: expect.stringContaining("qos and QoS") });
});

it("accepts them where they name no file", async () => {
  expect((await calledIn(folder, "run", "./s.yaml", "--workers", "1")).code).toBe(0);
});
