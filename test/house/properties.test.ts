/** The project's generators reach their stated lengths, and its properties prove that they reach their cases. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { projectFiles, read } from "../../src/tools/project.ts";
import { damaged } from "../support/damaged-bytes.ts";
import { assertProperty, reach } from "../support/properties.ts";

it("a generator reaches its `maxLength`", async () => {
  const lengths = (await fc.sample(fc.array(fc.nat(), { maxLength: 60 }), { numRuns: 2000, seed: 1 })).map(
    ({ length }) => length,
  );
  expect(Math.max(...lengths)).toBe(60);
});

it("each property of the five parts, the kernel, MQTT and MQTT-SN counts its cases", () => {
  const folders = /^test\/sim\/(kernel|protocol\/(semantic-filter|gossip|resonance|baseline\/mqtt(-sn)?))\//;
  const files = projectFiles().filter((path) => folders.test(path));
  const filesWith = (call: string) => files.filter((path) => read(path).includes(call));
  expect(filesWith("fc.assert(")).toEqual([]);
  expect(filesWith("assertProperty(").length).toBeGreaterThan(30);
});

describe("assertProperty", () => {
  /** Runs 100 cases, of which the first `count` reach the situation, each of them twice. */
  async function assertWith(count: number, situations: [string, ...string[]] = ["early"]) {
    let index = 0;
    const property = fc.property(fc.nat(), () => {
      reach("early", index < count);
      reach("early", index++ < count);
    });
    await assertProperty(situations, property, { numRuns: 100 });
  }

  it("passes if 5 of 100 cases reach the situation, and fails if 4 do", async () => {
    await assertWith(5);
    await expect(() => assertWith(4)).rejects.toThrow("4 of 100");
  });

  it("fails if a second situation is never reported", async () => {
    await expect(() => assertWith(100, ["early", "late"])).rejects.toThrow("0 of 100");
  });

  it("fails if the property is false, although every case reaches the situation", async () => {
    const property = fc.property(fc.nat(), () => {
      reach("any");
      return false;
    });
    await expect(() => assertProperty(["any"], property)).rejects.toThrow("Counterexample");
  });
});

it("damaged bytes are shorter, longer or altered copies, and the original stays as it was", async () => {
  const original = Uint8Array.of(10, 20, 30, 40, 50, 60);
  await assertProperty(
    ["shorter", "longer", "altered"],
    fc.property(damaged(fc.constant(original)), (bytes) => {
      reach("shorter", bytes.length < 6);
      reach("longer", bytes.length > 6);
      reach("altered", bytes.length === 6 && bytes.some((byte, i) => byte !== original[i]));
      expect([...original]).toEqual([10, 20, 30, 40, 50, 60]);
    }),
    { numRuns: 500 },
  );
});
