import { expect, it } from "vitest";
import { projectNodes } from "../../../../../src/addons/browser/page/animation/map-projection.ts";

const node = (x: number, y: number) => ({ name: `${x} ${y}`, role: "node", isOnMains: false, x, y }) as const;

it("draws north at the top and east on the right", () => {
  const { x, y } = projectNodes([node(0, 0), node(100, 50)], 400, 300);
  expect(x[1]).toBeGreaterThan(x[0]!);
  expect(y[1]).toBeLessThan(y[0]!);
  expect(Math.min(...x, ...y)).toBeGreaterThan(0);
  expect(Math.max(...y)).toBeLessThan(300);
});
