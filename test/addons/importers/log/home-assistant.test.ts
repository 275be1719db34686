/** Home Assistant histories, which have many entities in one column. */

import { describe, expect, it } from "vitest";
import { choicesOf, lines, READINGS, understood } from "./support.ts";

// An entity is [name, state for a reading]. Each gets 12 rows; `value` runs from 21.1 to 23.1 and `other` from 40 to 44.
const history = (entities) =>
  `entity_id,state,last_changed\n${lines((r) => entities.map(([name, state]) => `${name},${state(r)},${r.iso}Z`).join("\n"))}`;
const loft = ["sensor.loft", (r) => r.value];
const cellar = ["sensor.cellar", (r) => (r.i === 4 ? "unavailable" : r.value - 9)];
const door = (k) => [`binary_sensor.door_${k}`, (r) => ((r.i + k) % 3 === 0 ? "on" : "off")];

describe("a Home Assistant history", () => {
  it("uses the numeric entities and counts the rows of the others", () => {
    const log = understood(history([loft, door(1), cellar]), { node: "entity_id" });
    // 2 × 12 rows, less the cellar's "unavailable".
    expect(log).toMatchObject({ node: "entity_id", nodes: ["sensor.loft", "sensor.cellar"], rows: 23, max: 23.1 });
    expect([log.leftOut, log.empty]).toEqual([13, 1]);
  });

  it("gives one entity's numbers or states, whatever the others hold", () => {
    const text = history([loft, door(1), door(2)]);
    expect(understood(text, { metric: "sensor.loft" })).toMatchObject({ rows: 12, max: 23.1, leftOut: 0 });
    expect(understood(text, { metric: "binary_sensor.door_1" })).toMatchObject({ rows: 12, min: 0, max: 1 });
  });

  it("with different quantities asks whether they are nodes or quantities", () => {
    const text = history([
      ["sensor.loft_temperature", (r) => r.value],
      ["sensor.loft_humidity", (r) => r.other],
    ]);
    expect(choicesOf(text, { value: "state" })).toEqual({ node: ["entity_id", "none"], metric: ["entity_id", "none"] });
    expect(understood(text, { metric: "sensor.loft_humidity" })).toMatchObject({ rows: 12, min: 40, max: 44 });
  });

  it("with one quantity has one node per entity", () => {
    const text = history([
      ["sensor.loft_temperature", (r) => r.value],
      ["sensor.cellar_temperature", (r) => r.value - 9],
    ]);
    expect(understood(text, { node: "entity_id" }).nodes).toHaveLength(2);
  });

  it("may name an entity in its first state only", () => {
    const states = (entity_id, by) =>
      READINGS.map((r) => ({
        ...(r.i === 0 ? { entity_id, attributes: { unit_of_measurement: "°C" } } : {}),
        state: (r.value - by).toFixed(1),
        last_changed: `${r.iso}+00:00`,
      }));
    const log = understood(JSON.stringify([states("sensor.loft", 0), states("sensor.cellar", 9)]), {
      node: "entity_id",
    });
    expect(log).toMatchObject({ rows: 24, nodes: ["sensor.loft", "sensor.cellar"], min: 12.1 });
  });
});
