import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { HAS_TSHARK, readFields } from "../support/tshark.ts";
import { called, calledIn } from "./call.ts";
import { launcher } from "./launch.ts";
import { temporaryFolder } from "./temporary.ts";

const SCENARIO = `title: Three nodes in a line
seed: a
duration: 1 min
warmup: 0 s
nodes: { count: 3 }
topology: { kind: line }
radio: { kind: ieee802154, listening: lpl }
sensor: { kind: vibration, every: 10 s }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
protocols:
  a: { kind: mqtt, port: 4000 }
  b: { kind: coap }
  c: { kind: mqtt-sn }
  d: { kind: resonance, threshold: 0.35, framing: v-frame }
`;
const FILES = ["a.pcapng", "b.pcapng", "c.pcapng", "d.pcapng", "resonance.lua", "wireshark.json"];

const temporary = temporaryFolder();
const at = (...path: string[]) => join(temporary.folder, ...path);
const call = (...words: string[]) => calledIn(temporary.folder, ...words);
// Captures are written to a hidden draft folder first; none may be left behind.
const drafts = (folder = "") =>
  readdirSync(at(folder)).filter((name) => name.startsWith(".") && name !== ".resonance.json");
const captured = (folder: string) => FILES.map((name) => readFileSync(at(folder, "capture", name)));
const copyOfRun = (name: string) => cpSync(at("run"), at(name), { recursive: true });
/** The file and options of each printed command. */
const commandsIn = (stderr: string) =>
  [...stderr.matchAll(/^ +wireshark -r (\S+) (.*)$/gm)].map(([, file, rest]) => ({
    file,
    options: rest.replaceAll('"', "").split(" "),
  }));

let printed: string;
beforeAll(async () => {
  const { code, stderr } = await called("run", temporary.write("a.yaml", SCENARIO), "--pcap", "--out", at("run"));
  expect(code, stderr).toBe(0);
  printed = stderr;
});
afterAll(() => temporary.remove());

describe("run --pcap", () => {
  it("writes a capture per protocol without changing the digests", async () => {
    expect(readdirSync(at("run", "capture")).sort()).toEqual(FILES);
    expect(commandsIn(printed).map(({ file }) => file)).toEqual(FILES.slice(0, 4).map((f) => at("run", "capture", f)));
    expect((await call("replay", "./run", "--verify")).code).toBe(0);
  });

  it.runIf(HAS_TSHARK)("prints commands that decode the payloads on every hop, by kind and port", () => {
    const { protocols } = JSON.parse(readFileSync(at("run", "result.json"), "utf8"));
    for (const [i, { file, options }] of commandsIn(printed).entries()) {
      const fields = ["frame.protocols", "tcp.payload", "udp.payload", "ipv6.src", "ipv6.hlim", "_ws.malformed"];
      const checksum = i === 0 ? "tcp.checksum.status" : "udp.checksum.status";
      const checks = ["-o", "tcp.check_checksum:TRUE", "-o", "udp.check_checksum:TRUE"];
      const rows = readFields(file, [...fields, checksum], [...options, ...checks]);
      expect(rows).toHaveLength(protocols["abcd"[i]].metrics.framesOnAir);
      const loaded = rows.filter((row) => row["tcp.payload"] || row["udp.payload"]);
      const decoded = new Set(loaded.map((row) => /:(?:tcp|udp):(\w+)/.exec(row["frame.protocols"]!)?.[1]));
      expect([...decoded]).toEqual([["mqtt", "coap", "mqttsn", "resonance"][i]]);
      expect(loaded.filter((row) => !row["ipv6.src"]!.startsWith("2001:db8:") || row["_ws.malformed"])).toEqual([]);
      // Checksums verify only if the padding of low-power listening is left out.
      expect(rows.filter((row) => row["ipv6.src"] && row[checksum] !== "1")).toEqual([]);
      // A hop limit of 63 marks a packet that a relay has forwarded.
      if (i === 0) expect(loaded.some((row) => row["ipv6.hlim"] === "63")).toBe(true);
    }
  });

  it("replaces a folder with captures, unless the user has put a file among them", async () => {
    copyOfRun("again");
    writeFileSync(at("again", "capture", "mine.pcapng"), "mine");
    const words = ["run", "./a.yaml", "--only", "d", "--out", "./again"];
    expect((await call(...words)).code).toBe(2);
    expect((await call("replay", "./again", "--pcap")).code).toBe(2);
    rmSync(at("again", "capture", "mine.pcapng"));
    expect((await call(...words)).code).toBe(0);
    expect(readdirSync(at("again", "capture"))).toEqual([]);
  });

  it.each([
    ["--pcap", "run ./a.yaml --pcap"],
    ["--pcap-from", "run ./a.yaml --pcap-from 1s --out ./bad"],
    ["node-2", "run ./a.yaml --pcap --pcap-nodes gateway,Node-2 --out ./bad"],
    ["--pcap-nodes", "replay ./run --pcap --pcap-nodes ,"],
    ["--pcap-from", "replay ./run --pcap --pcap-from 60s"],
    ["--pcap-until", "replay ./run --pcap --pcap-from 9s --pcap-until 9s"],
    ["--until", "replay ./run --pcap --pcap-from 9s --until 5s"],
    ["--out", "replay ./a.yaml --pcap"],
    ["--pcap", "replay ./run --out ./bad"],
  ])("refuses bad input, names %s and writes nothing: %s", async (named, line) => {
    const before = captured("run");
    const { code, stdout, stderr } = await call(...line.split(" "));
    expect({ code, stdout, stderr }).toEqual({ code: 2, stdout: "", stderr: expect.stringContaining(named) });
    expect([existsSync(at("bad")), drafts(), drafts("run"), captured("run")]).toEqual([false, [], [], before]);
  });
});

describe("replay --pcap", () => {
  it("writes the same captures as run --pcap", async () => {
    copyOfRun("later");
    rmSync(at("later", "capture"), { recursive: true });
    expect((await call("replay", "./later", "--pcap", "--pcap-from", "0s")).code).toBe(0);
    expect((await call("replay", "./a.yaml", "--verify", "--pcap", "--out", "./beside")).code).toBe(0);
    expect([captured("later"), captured("beside")]).toEqual([captured("run"), captured("run")]);
  });

  it.runIf(HAS_TSHARK)("selects nodes and times, and decodes IP over LoRa", async () => {
    const file = temporary.write("lora.yaml", SCENARIO.replace(/^radio.*/m, "radio: { kind: lora }"));
    const selection = ["--pcap-nodes", "node-1", "--pcap-from", "20 s", "--pcap-until", "50 s"];
    const { stderr } = await called("replay", file, "--pcap", ...selection, "--out", at("lora"));
    const { file: capture, options } = commandsIn(stderr)[1];
    const rows = readFields(capture, ["frame.interface_name", "frame.time_epoch", "coap.mid", "_ws.short"], options);
    expect(rows.some((row) => row["coap.mid"])).toBe(true);
    for (const row of rows) {
      expect([row["frame.interface_name"], row["coap.mid"] && row["_ws.short"]]).toEqual(["node-1", ""]);
      // 35 ± 15 s is the selected range, 20 to 50 s.
      expect(Math.abs(Number(row["frame.time_epoch"]) - 35)).toBeLessThanOrEqual(15);
    }
  });

  it("keeps the earlier captures if the digests differ from the stored ones", async () => {
    copyOfRun("drifted");
    const manifest = JSON.parse(readFileSync(at("drifted", "manifest.json"), "utf8"));
    writeFileSync(at("drifted", "manifest.json"), JSON.stringify({ ...manifest, digests: { a: "0" } }));
    const { code, stderr } = await call("replay", "./drifted", "--pcap", "--pcap-until", "1 s");
    expect([code, commandsIn(stderr), drafts("drifted"), captured("drifted")]).toEqual([1, [], [], captured("run")]);
  });

  it.runIf(process.platform !== "win32")("reports a full disk as bad input, and keeps the earlier captures", () => {
    copyOfRun("full");
    const limited = ["-c", 'ulimit -f 8; exec "$@"', "sh", process.execPath, launcher, "replay", at("full"), "--pcap"];
    expect([spawnSync("sh", limited).status, drafts("full"), captured("full")]).toEqual([2, [], captured("run")]);
  });

  it.runIf(process.platform !== "win32")("keeps the earlier captures when it is interrupted", async () => {
    cpSync(at("run", "capture"), at("stopped", "capture"), { recursive: true });
    const file = temporary.write("long.yaml", SCENARIO.replace("1 min", "20 d"));
    const child = spawn(process.execPath, [launcher, "replay", file, "--pcap", "--out", at("stopped")]);
    try {
      const isWriting = () =>
        drafts("stopped").some((draft) => existsSync(at("stopped", draft, "capture", "a.pcapng")));
      await vi.waitUntil(isWriting, { timeout: 100_000 });
      child.kill("SIGINT");
      const [code] = await once(child, "close");
      expect([code, drafts("stopped"), captured("stopped")]).toEqual([130, [], captured("run")]);
    } finally {
      child.kill("SIGKILL");
    }
  });
});
