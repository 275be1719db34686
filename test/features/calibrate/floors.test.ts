// Calibration of a building with three floors.
import { afterAll, expect, it } from "vitest";
import { normalFromUniforms } from "../../../models/base/maths.ts";
import { setupStream } from "../../../models/base/random.ts";
import { calibrate } from "../../../src/features/calibrate/index.ts";
import { temporaryFolder } from "../../cli/temporary.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const [FLOOR_LOSS_DB, FLOOR_HEIGHT_M] = [9, 3];
const random = setupStream("building", "placement");
const nodes = Array.from({ length: 24 }, (_, i) => ({
  name: `n${i}`,
  x: 20 * random(),
  y: 10 * random(),
  floor: i % 3,
}));
const links = nodes.flatMap((a, i) =>
  nodes.slice(0, i).map((b) => {
    const floors = Math.abs(a.floor - b.floor);
    const apartM = Math.max(1, Math.hypot(a.x - b.x, a.y - b.y, FLOOR_HEIGHT_M * floors));
    const shadowingDb = 3 * normalFromUniforms(1 - random(), random());
    return `${a.name},${b.name},${(-40 - 25 * Math.log10(apartM) - FLOOR_LOSS_DB * floors + shadowingDb).toFixed(1)}`;
  }),
);
const file = temporary.write("links.csv", ["from,to,rssi", ...links].join("\n"));

function calibrateWith(column, cellOf, set = []) {
  const rows = nodes.map(({ name, x, y, floor }) => [name, x, y, cellOf(floor)]);
  const places = temporary.write("places.csv", [`name,x,y,${column}`, ...rows].join("\n"));
  return calibrate(file, { places, set });
}

it.each([
  ["floor", (floor) => floor, []],
  ["z", (floor) => FLOOR_HEIGHT_M * floor, ["channel.pathLoss.floorHeight=3 m"]],
])("fits the loss per floor from the column %s", (...settings) => {
  const { channel, fragment } = calibrateWith(...settings);
  const { low, high } = channel.intervals.floorLossDb;
  expect([low < FLOOR_LOSS_DB, high > FLOOR_LOSS_DB, high - low < 2]).toEqual([true, true, true]);
  expect(channel.pathLoss.exponent).toBeCloseTo(2.5, 0);
  expect(fragment).toMatch(/floorHeight: 3 m.*floorLoss: [\d.]+ dB/s);
});

it("without floors, takes their loss for shadowing", () => {
  const { pathLoss } = calibrateWith("z", (floor) => FLOOR_HEIGHT_M * floor).channel;
  expect(pathLoss.floorLossDb).toBeUndefined();
  expect(pathLoss.shadowingDb).toBeGreaterThan(5);
});
