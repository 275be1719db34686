import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { called } from "../../../cli/call.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";
import { HAS_TSHARK, readFields } from "../../../support/tshark.ts";

const SCENARIO = `title: TSCH
seed: a
duration: 5 min
nodes: { count: 2, clockDrift: 40 ppm }
topology: { kind: line }
routing: rpl
radio: { kind: ieee802154, listening: { kind: tsch, start: cold, beaconInterval: 4 s, keepAlive: 3 s } }
sensor: { kind: vibration, every: 10 s }
encoder: { kind: level-hdc, dimensions: 16, range: [20 Hz, 80 Hz] }
protocols: { p: { kind: coap } }
`;
const FIELDS = [
  ...["_ws.malformed", "frame.protocols", "frame.time_epoch", "wpan-tap.ch_num", "wpan.version", "wpan.frame_type"],
  ...["wpan.fcs_ok", "wpan.tsch.asn", "wpan.tsch.slotframe_size", "wpan.header_ie.time_correction.value"],
];

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

it.runIf(HAS_TSHARK).each([
  ["orchestra", "none"],
  ["minimal", "none"],
  ["minimal", "link"],
])("tshark decodes TSCH with the schedule %s and security %s", async (schedule, security) => {
  const out = join(temporary.folder, schedule + security);
  const set = ["--set", `radio.listening.schedule=${schedule}`, "--set", `security=${security}`];
  const { code, stderr } = await called("run", temporary.write("a.yaml", SCENARIO), ...set, "--pcap", "--out", out);
  expect(code, stderr).toBe(0);
  const [, file, options] = /^ +wireshark -r (\S+) (.*)$/m.exec(stderr)!;
  const rows = readFields(file, FIELDS, options.replaceAll('"', "").split(" "));
  const valuesOf = (field: string) => new Set(rows.map((row) => row[field]).filter(Boolean));
  expect(rows.filter((row) => row["_ws.malformed"] || row["wpan.fcs_ok"] === "0")).toEqual([]);
  expect(valuesOf("wpan.version")).toEqual(new Set(["2"]));
  expect(valuesOf("wpan.frame_type")).toEqual(new Set(["0x0000", "0x0001", "0x0002"]));
  expect(valuesOf("wpan-tap.ch_num")).toEqual(new Set(["15", "20", "25", "26"]));
  expect(valuesOf("wpan.header_ie.time_correction.value").size).toBeGreaterThan(1);
  if (security === "link") return;
  expect([...valuesOf("frame.protocols")].some((names) => names!.includes("coap"))).toBe(true);
  expect([...valuesOf("wpan.tsch.slotframe_size")]).toEqual(schedule === "minimal" ? ["7"] : []);
  const beacons = rows.filter((row) => row["wpan.frame_type"] === "0x0000");
  const span = (field: string) => Number(beacons.at(-1)![field]) - Number(beacons[0][field]);
  expect(span("wpan.tsch.asn") / 100).toBeCloseTo(span("frame.time_epoch"), 1);
});
