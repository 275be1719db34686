/**
 * The unmodified npm packages MQTT.js and Aedes run on simulated nodes, and give the same digests (hashes of a run's events) in this
 * thread, after other simulations, as in a fresh process. `called` runs the command line here, and `resonance` in a child process.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { RESULTS_FILE } from "../../src/study/store/store-file.ts";
import { fileOfShipped } from "../support/scenarios.ts";
import { sweepHere } from "../support/threads-here.ts";
import { HAS_TSHARK, readFields } from "../support/tshark.ts";
import { called } from "./call.ts";
import { resonance } from "./launch.ts";
import { temporaryFolder } from "./temporary.ts";

const FAULTS = [
  "{ who: node-1, at: 20 s, for: 10 s }",
  "{ who: node-2, at: 25 s, for: 10 s, memory: kept }",
  "{ who: gateways, at: 50 s, for: 15 s }",
];
const SETTINGS = ["duration=2 min", "nodes.count=3", "routing=known", `faults=[${FAULTS.join(", ")}]`];
const SHORT_RUN = [fileOfShipped("programs/mqtt-js"), ...SETTINGS.flatMap((one) => ["--set", one]), "--json"];
/** Results and logs must not depend on the host's environment. */
const OTHER_ENVIRONMENT = { env: { TZ: "Asia/Kolkata", LC_ALL: "de_DE.UTF-8", QOS: "2", DEBUG: "*" } };

const temporary = temporaryFolder();
const at = (...path: string[]) => join(temporary.folder, ...path);
const digestIn = ({ stdout }) => JSON.parse(stdout).protocols["mqtt-js"].digest;
sweepHere();
afterAll(() => temporary.remove());

describe("a run of programs with faults", () => {
  let here: Awaited<ReturnType<typeof called>>;
  beforeAll(async () => {
    here = await called("run", ...SHORT_RUN, "--pcap", "--save-at", "40 s", "--out", at("here"));
    expect(here.code, here.stderr).toBe(0);
  });

  it("is the same in another process without a capture, but not with another seed", async () => {
    const there = resonance(["run", ...SHORT_RUN, "--workers", "2", "--out", at("there")], OTHER_ENVIRONMENT);
    expect(digestIn(there)).toBe(digestIn(here));
    const log = readFileSync(at("here", "log.txt"), "utf8");
    expect(readFileSync(at("there", "log.txt"), "utf8")).toBe(log);
    // At the start, after its own outage, and after the gateway's.
    expect(log.match(/node-1: connected/g)).toHaveLength(3);
    expect(digestIn(await called("run", ...SHORT_RUN, "--seed", "other"))).not.toBe(digestIn(here));
  });

  it("is replayed from a folder without packages, with the same capture", async () => {
    const { code, stderr } = await called(
      "replay",
      at("here"),
      "--verify",
      "--trust-code",
      "--pcap",
      "--out",
      at("again"),
    );
    expect(code, stderr).toBe(0);
    const [first, again] = ["here", "again"].map((folder) => readFileSync(at(folder, "capture", "mqtt-js.pcapng")));
    expect(again.equals(first)).toBe(true);
  });

  it("is resumed, but not forked with other settings", async () => {
    const resume = (...words: string[]) => called("resume", at("here"), "--trust-code", "--json", ...words);
    expect(digestIn(await resume())).toBe(digestIn(here));
    const forked = await resume("--set", "protocols.mqtt-js.env.QOS=0");
    expect(forked.code).toBe(2);
    expect(JSON.parse(forked.stdout).error.code).toBe("input");
  });

  it.skipIf(!HAS_TSHARK)("has a capture in which Wireshark finds MQTT", () => {
    // Message type 3 is PUBLISH.
    const packets = readFields(at("here", "capture", "mqtt-js.pcapng"), ["mqtt.topic"], ["-Y", "mqtt.msgtype == 3"]);
    const topics = new Set(packets.flatMap((packet) => packet["mqtt.topic"].split("|")));
    expect([...topics].sort()).toEqual(["sensors/node-1", "sensors/node-2", "sensors/node-3"]);
  });
});

it("a sweep of programs is the same with one worker and with two", async () => {
  const sweep = ["sweep", ...SHORT_RUN, "--set", "protocols.mqtt-js.env.QOS=0,1", "--seeds", "2"];
  const digestsIn = (folder: string) => {
    const db = new DatabaseSync(at(folder, RESULTS_FILE), { readOnly: true });
    const query = `SELECT digest FROM results r JOIN arms a ON a.id = r.arm JOIN seeds s ON s.id = r.seed
      WHERE protocol = 'mqtt-js' ORDER BY a.key, s.seed`;
    const digests = db.prepare(query).all();
    db.close();
    return digests.map(({ digest }) => digest);
  };
  const one = await called(...sweep, "--workers", "1", "--out", at("one"));
  const two = resonance([...sweep, "--workers", "2", "--out", at("two")], OTHER_ENVIRONMENT);
  expect([one.code, two.code], one.stderr + two.stderr).toEqual([0, 0]);
  // Two QoS levels × two seeds.
  expect(new Set(digestsIn("one")).size).toBe(4);
  expect(digestsIn("two")).toEqual(digestsIn("one"));
});
