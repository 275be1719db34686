// Which files are sites, and which are logs.
import { expect, it } from "vitest";
import { parseMeshFile } from "../../../../src/addons/advise/mesh/parse-mesh.ts";

it("an accelerometer's log with spaces between date, time and axes is no site", () => {
  const log = "time node x y z\n2024-01-01 10:00:00 a 0.1 0.2 9.8\n2024-01-01 10:00:01 a 0.2 0.2 9.7\n";
  expect(parseMeshFile(log, "log.txt")).toBeUndefined();
});
