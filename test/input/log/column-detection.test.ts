/** Columns excluded as value or node, guessed value columns, and unsupported file types. */
import { describe, expect, it } from "vitest";
import { toLogText } from "../../../models/data/table/sample.ts";
import { headingUnitWarnings } from "../../../models/sensor/csv/csv-warnings.ts";
import { inspectLogText } from "../../../src/addons/advise/draft/inspect-log.ts";
import { detectLog } from "../../../src/input/log/detect-log.ts";
import { LogError } from "../../../src/input/log/log-error.ts";
import { lines, type Reading, understood } from "./support.ts";

function refusal(text: string): LogError {
  try {
    inspectLogText(toLogText(text), "my.csv", {});
  } catch (error) {
    if (error instanceof LogError) return error;
    throw error;
  }
  throw new Error("The text was accepted.");
}

const json = (make: (reading: Reading) => unknown) => lines((r) => JSON.stringify(make(r)));

describe("a time, counter, ID or receiver column", () => {
  it.each<[string, (reading: Reading) => number]>([
    ["Epoch_UTC", (r) => r.date.getTime() / 1000],
    ["stored", (r) => r.date.getTime()],
    ["run time (s)", (r) => 600 * r.i],
    ["fCntUp", (r) => 3 * r.i],
    ["msg_count", (r) => 3 * r.i],
    ["n", (r) => r.i],
    ["messageId", (r) => 7919 * r.i],
    ["gateway_lat", (r) => r.value],
    ["rxInfo.0.rssi", (r) => -r.other],
  ])("%s is used as the value column only on request", (name, cell) => {
    expect(understood(`time,${name},Loft\n${lines((r) => `${r.iso},${cell(r)},${r.value}`)}`)).toMatchObject({
      value: "Loft",
      warnings: [],
    });
    const alone = `time,${name}\n${lines((r) => `${r.iso},${cell(r)}`)}`;
    expect(refusal(alone)).toMatchObject({ path: "value", expected: expect.stringContaining(name) });
    expect(understood(alone, { value: name }).rows).toBe(12);
  });

  it.each(["response time (ms)", "particle count", "count", "reading", "humid", "grid", "hopper", "distance", "rssi"])(
    "is not detected in %s, whose values rise and fall",
    (name) => {
      const log = understood(`time,${name}\n${lines((r) => `${r.iso},${r.value}`)}`);
      expect([log.value, log.warnings]).toEqual([name, []]);
    },
  );

  it.each([
    ["who", "who"],
    ["gateway_id", null],
    ["seq", null],
    ["fPort", null],
  ])("is not used as the node column, even if it explains repeated timestamps: %s", (name, node) => {
    const log = understood(`time,${name},temp\n${lines((r) => `${r.iso},1,${r.value}\n${r.iso},2,${r.value}`)}`);
    expect(log.node).toBe(node);
  });
});

describe("uplinks with a list of receivers", () => {
  const helium = json((r) => ({
    ...{ name: "probe", dev_eui: "0011223344556677", fcnt: r.i, reported_at: r.date.getTime() },
    hotspots: [{ id: `mast${r.i % 3}`, name: `mast-${r.i % 3}`, distance: 900 + (r.i % 3), rssi: -r.other }],
    decoded: { payload: { temperature: r.value } },
  }));

  it("belong to one device, whichever gateway received them", () => {
    expect(understood(helium)).toMatchObject({ value: "temperature", node: "dev_eui", periodS: 600, otherValues: [] });
    expect(detectLog(toLogText(helium), "my.json", { node: null }).rows.likelyNodeColumn).toBeUndefined();
    expect(understood(helium, { node: "id" }).nodes).toHaveLength(3);
  });

  it("use the server's timestamp, even if some gateways add their own", () => {
    const text = json((r) => ({
      deviceName: "probe",
      rxInfo: [0, 1].map((k) => ({ rssi: -r.other, ...(r.i > 0 && r.i % 2 === k && { time: `${r.iso}Z` }) })),
      publishedAt: `${r.iso}Z`,
      object: { temperature: r.value },
    }));
    expect(understood(text)).toMatchObject({ rows: 12, time: "publishedAt", value: "temperature", nodes: ["probe"] });
  });
});

describe("a guessed value column", () => {
  it("produces a warning that lists the candidates, unless it was requested", () => {
    const text = `time,field1,field2\n${lines((r) => `${r.iso},${r.value},${r.other}`)}`;
    expect(understood(text).warnings).toEqual([expect.stringMatching(/--value .*field1, field2/)]);
    expect(understood(text, { value: "field1" }).warnings).toEqual([]);
  });

  it("is not a distance column next to a gateway ID", () => {
    const rows = lines((r) => `${r.iso},gw${r.i % 3},${1000 + r.other},${r.value}`);
    expect(understood(`time,gateway_id,distance,ch A\n${rows}`).value).toBe("ch A");
  });

  it("can be the RSSI next to a gateway column, with the log's own timestamp", () => {
    const rows = lines((r) => `${r.iso}Z,${r.date.getTime() / 1000 + 1},gw${r.i % 3},${-r.other}`);
    const text = `timestamp,rx_time,gateway,rssi\n${rows}`;
    const warnings = [expect.stringContaining("--value")];
    expect(understood(text)).toMatchObject({ time: "timestamp", value: "rssi", warnings });
    expect(understood(text, { value: "rssi" }).warnings).toEqual([]);
  });

  it("is not the distance to the receiver", () => {
    const rows = lines((r) => `${r.iso},${48 + r.i / 1e3},${r.value},${45 * r.i}`);
    const log = understood(`time,rx lat,rx snr,distance(m)\n${rows}`);
    expect([log.value, log.warnings]).toEqual(["rx snr", [expect.stringContaining("distance(m)")]]);
  });
});

describe("status and footer lines of a logger", () => {
  it("are not read as nodes or readings", () => {
    const rows = lines((r) => `Tank_T;${r.iso};${r.comma}\nHall_T;${r.iso};${r.comma}`);
    const text = `VarName;TimeString;VarValue\n${rows}$RT_OFF$;2026-03-14T15:00:00;0\n`;
    expect(understood(text)).toMatchObject({ rows: 24, nodes: ["Tank_T", "Hall_T"], leftOut: 1 });
    expect(understood(text, { node: null }).min).toBe(21.1);
  });

  it("do not prevent date detection in a short table", () => {
    const footer = ["Created with an app", "Please rate it", "Thank you", "Made in Cologne"].join(";;\n");
    const log = understood(`Datum;Zeit;Stand\n${lines((r) => `14.03.26;${r.clock};${r.comma}`)}${footer};;`);
    expect([log.rows, log.first.time]).toEqual([12, "2026-03-14T13:00:00Z"]);
  });
});

describe("the unit in a column header", () => {
  it.each([
    ["Time (ms)", 40_000, 1],
    ["time_us", 1.7e9, 0.001],
    ["time (s)", 1.7e12, 1],
  ])("%s decides between elapsed time and a date", (name, start, periodS) => {
    expect(understood(`${name},T\n${lines((r) => `${start + 1000 * r.i},${r.value}`)}`).periodS).toBe(periodS);
  });

  it.each([
    ["Temp °F", "°F"],
    ["Druck in hPa", "hPa"],
    ["Humidity %", "%"],
    ["Temp in loft", null],
  ])("%s gives the unit of the readings", (name, unit) => {
    expect(understood(`time,${name}\n${lines((r) => `${r.iso},${r.value}`)}`).unit).toBe(unit);
  });

  it("is checked against the scenario's unit", () => {
    for (const value of ["Temp (°F)", "temp_f", "A (°C) + B (°F)"])
      expect(headingUnitWarnings(value, "°C")).toHaveLength(1);
    for (const value of ["Temp (deg C)", "temp_c", "tank_a", "Temp"])
      expect(headingUnitWarnings(value, "°C")).toEqual([]);
  });
});

describe("an unsupported file type", () => {
  it.each([
    ["Graphviz", 'digraph G {\n  "a" -> "b" [label="112"]\n}\n'],
    ["GraphML", '<?xml version="1.0"?>\n<graphml xmlns="x">\n<node id="0"/>\n</graphml>\n'],
    ["XML", '<network version="1">\n<node id="0"/>\n</network>\n'],
    ["pcap", "\xd4\xc3\xb2\xa1\x02\0\x04\0"],
    ["INI", "[General]\n**.numberOfNodes = 2\n**.x = 120m\n"],
    ["YAML", "nodes:\n  - id: 1\n    pos: [100, 100, 0]\n  - id: 2\n    pos: [200, 120, 0]\n"],
    ["4 unnamed columns", "gain\t0\t1\t-71.5\ngain\t1\t0\t-73.25\ngain\t1\t2\t-80.5\n"],
    ["x_location", "moteid x_location y_location\n1 2.5 3\n2 8.5 4\n3 14.5 9\n"],
    ["text", "Dear all,\nno numbers here\n"],
  ])("is identified (%s) in an error that lists the accepted formats", (kind, text) => {
    const { found, expected } = refusal(text);
    expect(found).toContain(kind);
    for (const header of ["time,value", "node,neighbour,snr", "name,x,y"]) expect(expected).toContain(header);
  });
});
