import * as fc from "fast-check";
import { afterAll, expect, it } from "vitest";
import { RADIO_LAWS } from "./radio-laws.ts";
import { arbitrarySite } from "./radio-sites.ts";
import { removeFiles } from "./scenarios.ts";

afterAll(removeFiles);

it.each([
  ["a silent node far away changes no other's frames or energy", RADIO_LAWS.bystander, 40],
  ["every lost message has a counter", RADIO_LAWS.conservation, 40],
  ["the order of the nodes changes no total", RADIO_LAWS.reversedList, 12],
  ["a session loses no more than bare datagrams", RADIO_LAWS.sessions, 25],
])("on any radio site, %s", async (_, law, numRuns) => {
  const property = fc.property(arbitrarySite(), (site) => {
    const violations = law(site);
    fc.pre(violations !== undefined);
    expect(violations).toEqual([]);
  });
  await fc.assert(property, { numRuns });
});
