/** A result folder holds copies of the scenario's input files. `copyInputs(files, read)` returns their contents by path in the folder. */
import { describe, expect, it } from "vitest";
import { formatCommand } from "../../../src/platform/node/command.ts";
import { copyInputs } from "../../../src/platform/node/input-copies.ts";

const file = (absolute: string) => ({ path: ["sensor", "file"], written: absolute, absolute });

describe("copies of inputs", () => {
  it("disambiguate files with the same name, and copy each file once", () => {
    const files = ["/a/x.csv", "/b/x.csv", "/a/x.csv", "/b/y"].map(file);
    const { copies, copyOf } = copyInputs(files, (path) => `of ${path}`);
    expect(copies).toEqual({ "inputs/x.csv": "of /a/x.csv", "inputs/x-2.csv": "of /b/x.csv", "inputs/y": "of /b/y" });
    expect(files.map(copyOf)).toEqual(["inputs/x.csv", "inputs/x-2.csv", "inputs/x.csv", "inputs/y"]);
  });

  it("are named after the unpacked content, not the archive", () => {
    const files = ["/a/log.csv.gz", "/a/log.zip", "/a/book.xlsx#May", "/a/two.zip#in/x.csv", "/a/two.zip#y.csv"].map(
      file,
    );
    expect(Object.keys(copyInputs(files, () => "").copies)).toEqual([
      "inputs/log.csv",
      "inputs/log.zip.csv",
      "inputs/book.xlsx-May.csv",
      "inputs/x.csv",
      "inputs/y.csv",
    ]);
  });

  it("are all omitted if their total size exceeds the limit", () => {
    const files = ["/a/small.csv", "/a/large.csv"].map(file);
    // The limit is 5,000,000 bytes in total. The small file has one byte, and "é" takes two.
    const text = (bytes: number) => (path: string) => (path === "/a/small.csv" ? "1" : "é".repeat(bytes / 2));
    expect(Object.keys(copyInputs(files, text(4_999_998)).copies)).toHaveLength(2);
    const { copies, copyOf } = copyInputs(files, text(5_000_000));
    expect(copies).toEqual({});
    expect(files.map(copyOf)).toEqual([null, null]);
  });
});

describe("a command line", () => {
  it("is quoted for a shell", () => {
    const set = ["nodes.count=4", "audience={ who: all }", "title=it's"];
    expect(formatCommand({ file: "a b.yaml", seed: "$x", set })).toBe(
      `resonance run "a b.yaml" --seed '$x' --set nodes.count=4 --set "audience={ who: all }" --set "title=it's"`,
    );
  });
});
