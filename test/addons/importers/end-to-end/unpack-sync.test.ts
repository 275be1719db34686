/** Packed inputs are gzip files, ZIP archives and Excel workbooks; `FILE#NAME` selects one table in them. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { readPackedTextSync } from "../../../../src/addons/importers/packed/unpack-sync.ts";
import { openLog } from "../../../../src/platform/node/open-log.ts";
import { checkScenario, readInputFile } from "../../../../src/platform/node/scenario-file.ts";
import { sha256Hex } from "../../../../src/run/store/sha256.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";
import { thrownBy } from "../../../input/support.ts";
import { archive, gzip, workbook } from "../packed/support.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

function write(name: string, bytes: Uint8Array): string {
  const path = join(temporary.folder, name);
  writeFileSync(path, bytes);
  return path;
}

const READINGS = Array.from(
  { length: 60 },
  (_, at) => [new Date(Date.UTC(2026, 2, 14, 13, at)), 20 + (at % 7)] as const,
);
const LOG = ["time,temp", ...READINGS.map(([time, temp]) => `${time.toISOString().slice(0, 19)},${temp}`), ""].join(
  "\n",
);
const TABLE = [["time", "temp"], ...READINGS];
const NEIGHBOURS = "node,neighbour,snr\nroof,a,9\na,roof,9\na,b,7\nb,a,7\n";

describe("a packed file", () => {
  it("is opened as its unpacked text, and hashed by its packed bytes", () => {
    const bytes = gzip(new TextEncoder().encode(LOG));
    const path = write("log.csv.gz", bytes);
    expect(openLog(path).slice(0, 1e6)).toBe(LOG);
    expect(readInputFile(path)).toEqual({ text: LOG, sha256: sha256Hex(bytes) });
    expect(readPackedTextSync(write("plain.csv", Buffer.from(LOG)))).toBeUndefined();
  });

  it("distinguishes its tables by name and by hash", () => {
    const path = write("two #1.xlsx", workbook({ May: TABLE, June: TABLE.slice(0, 30) }));
    expect(openLog(`${path}#May`).slice(0, 1e6)).toBe(LOG);
    const [may, june] = [readPackedTextSync(`${path}#May`), readPackedTextSync(`${path}#June`)];
    expect(may!.sha256).not.toBe(june!.sha256);
    const error = thrownBy(() => openLog(path));
    expect(error).toMatchObject({ name: "LogError", path: "file", found: expect.stringContaining("May, June") });
    expect(error.message).toMatch(/two #1\.xlsx .* 2 sheets/);
    expect(readInputFile(path)).toEqual({ reason: expect.stringContaining("May, June") });
    expect(readInputFile(`${path}.none#May`)).toEqual({ reason: "no such file or directory" });
  });

  it("is accepted wherever a scenario names a file", () => {
    write("sensor.xlsx", workbook({ Log: TABLE, Notes: [["by hand"]] }));
    write("mesh.zip", archive({ "site/neighbours.csv": NEIGHBOURS, "photo.jpg": new Uint8Array([255, 216, 255, 0]) }));
    const scenario = `title: Packed files
duration: 10 min
radio: lora
topology: { kind: file, path: mesh.zip, gatewayNodes: [roof] }
sensor: { kind: csv, file: sensor.xlsx, timestamp: time, value: temp }
protocols: { send-all: }
`;
    const checked = checkScenario({ file: temporary.write("packed.yaml", scenario), set: [] });
    expect(checked).toMatchObject({ ok: true, files: [{ written: "mesh.zip" }, { written: "sensor.xlsx" }] });
  });
});
