/** The times, units and status lines of logs with further columns. */
import { describe, expect, it } from "vitest";
import { toLogText } from "../../../../models/data/table/sample.ts";
import { detectLog } from "../../../../src/addons/importers/log/detect-log.ts";
import { headingUnitWarnings } from "../../../../src/addons/recordings/models/sensor/csv/csv-warnings.ts";
import { textsOf } from "../../../support/diagnostics.ts";
import { lines, type Reading, understood } from "./support.ts";

const json = (make: (reading: Reading) => unknown) => lines((r) => JSON.stringify(make(r)));

describe("the only column besides the time", () => {
  it.each(["response time (ms)", "particle count", "count", "reading", "humid", "grid", "hopper", "distance", "rssi"])(
    "is read, even under the heading %s",
    (name) => {
      const log = understood(`time,${name}\n${lines((r) => `${r.iso},${r.value}`)}`);
      expect([log.value, textsOf(log)]).toEqual([name, []]);
    },
  );
});

describe("uplinks with a list of receivers", () => {
  const helium = json((r) => ({
    ...{ name: "probe", dev_eui: "0011223344556677", fcnt: r.i, reported_at: r.date.getTime() },
    hotspots: [{ id: `mast${r.i % 3}`, name: `mast-${r.i % 3}`, distance: 900 + (r.i % 3), rssi: -r.other }],
    decoded: { payload: { temperature: r.value } },
  }));

  it("belong to one device, whichever gateway received them", () => {
    const hints = { value: "temperature", node: "none", metric: "none" };
    expect(understood(helium, hints)).toMatchObject({ rows: 12, periodS: 600 });
    expect(detectLog(toLogText(helium), "my.json", hints).rows.likelyNodeColumn).toBeUndefined();
    expect(understood(helium, { ...hints, node: "id" }).nodes).toHaveLength(3);
  });

  it("use the server's timestamp, even if some gateways add their own", () => {
    const text = json((r) => ({
      deviceName: "probe",
      rxInfo: [0, 1].map((k) => ({ rssi: -r.other, ...(r.i > 0 && r.i % 2 === k && { time: `${r.iso}Z` }) })),
      publishedAt: `${r.iso}Z`,
      object: { temperature: r.value },
    }));
    expect(understood(text, { value: "temperature" })).toMatchObject({ rows: 12, time: "publishedAt" });
  });

  it("use the log's own timestamp beside a time of reception", () => {
    const rows = lines((r) => `${r.iso}Z,${r.date.getTime() / 1000 + 1},${-r.other}`);
    expect(understood(`timestamp,rx_time,rssi\n${rows}`, { value: "rssi" }).time).toBe("timestamp");
  });
});

describe("status and footer lines of a logger", () => {
  it("are not read as nodes or readings", () => {
    const rows = lines((r) => `Tank_T;${r.iso};${r.comma}\nHall_T;${r.iso};${r.comma}`);
    const text = `VarName;TimeString;VarValue\n${rows}$RT_OFF$;2026-03-14T15:00:00;0\n`;
    expect(understood(text, { node: "VarName" })).toMatchObject({ rows: 24, nodes: ["Tank_T", "Hall_T"], leftOut: 1 });
    expect(understood(text, { value: "VarValue", node: null, metric: null }).min).toBe(21.1);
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
    for (const value of ["Temp (°F)", "temp_degf", "A (°C) + B (°F)"])
      expect(headingUnitWarnings(value, "°C")).toHaveLength(1);
    for (const value of ["Temp (deg C)", "temp_c", "freezer_f", "tank_a", "Temp"])
      expect(headingUnitWarnings(value, "°C")).toEqual([]);
  });
});
