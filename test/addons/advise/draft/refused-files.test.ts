import { describe, expect, it } from "vitest";
import { toLogText } from "../../../../models/data/table/sample.ts";
import { inspectLogText } from "../../../../src/addons/advise/draft/inspect-log.ts";
import { LogError } from "../../../../src/input/log/log-error.ts";

function refusal(text: string): LogError {
  try {
    inspectLogText(toLogText(text), "my.csv", {});
  } catch (error) {
    if (error instanceof LogError) return error;
    throw error;
  }
  throw new Error("The text was accepted.");
}

describe("an unsupported file type", () => {
  it.each([
    ["XML", '<network version="1">\n<node id="0"/>\n</network>\n'],
    ["pcap", Buffer.from("d4c3b2a102000400", "hex").toString()],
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
