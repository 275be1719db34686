import fc from "fast-check";
import { expect, it } from "vitest";
import { buildFaultTable } from "../../../src/views/faults/fault-table.ts";
import { faultNotes, faultSentences } from "../../../src/views/faults/fault-text.ts";

const harm = (more = {}) => ({
  ...{ strikes: 6, missed: 1, late: 2, heardAgainS: 137, unheard: 0, energyS: 22_900 },
  ...more,
});
const told = (gateway, rival, relayLoss) => ({
  protocols: [
    { id: "a", label: "MQTT", harms: gateway === undefined ? {} : { gateway } },
    { id: "b", label: "Resonance", harms: rival === undefined ? {} : { gateway: rival } },
  ],
  nodes: 8,
  gateways: 1,
  relayLoss,
});

it("says what the user asked, most important first", () => {
  expect(faultSentences(told(harm({ missed: 0 }), harm({ heardAgainS: 3100 })))).toEqual([
    "Gateway down for 1 h, 6 ×: MQTT hears 2 alarms late; all back in 3 min; 6 h of battery each.",
  ]);
  expect(faultSentences(told(harm({ energyS: 0 }), harm({ heardAgainS: 3100 })))).toEqual([
    "Gateway down for 1 h, 6 ×: MQTT misses 1 alarm, 2 late; all back in 3 min (Resonance: 52 min).",
  ]);
});

it("is no surer than it is", () => {
  expect(faultSentences(told())).toEqual([]);
  expect(faultNotes(told()).join(" ")).toMatch(/No fault was simulated: .* two hours.* --set "duration=1 d"/);
  expect(faultNotes(told(harm())).join(" ")).toContain("Not simulated if the gateway is down for 1 h: Resonance.");
  expect(faultNotes(told(harm(), harm())).join(" ")).not.toContain("Not simulated");
  expect(faultSentences(told(harm({ missed: 0, late: 0 })))[0]).toContain("perhaps as none occurred");
  expect(faultSentences(told(harm({ heardAgainS: undefined, unheard: 2 })))[0]).toContain("2 not heard again");
  const cut = (stranded) => faultSentences(told(undefined, undefined, { relays: 3, vital: 1, behind: 4, stranded }));
  expect(cut(4)[0]).toContain("no alternative route");
  expect(cut(1)[0]).toContain("4 of 8 need another route, 1 of which has none");
  const found = told(undefined, undefined, { relays: 3, vital: 0, behind: 4, stranded: 0, isRepaired: true });
  expect(faultSentences(found)[0]).toContain("4 of 8 need another route");
  expect(faultNotes(found).join(" ")).not.toContain("Routes do not change");
});

it("says that all gateways fail together", () => {
  const several = { ...told(harm()), gateways: 2 };
  expect(faultSentences(several)[0]).toContain("Gateways down for 1 h");
  expect(buildFaultTable(several).groups[0].heading).toContain("all gateways are down for 1 h");
});

it("has no row and no column of which nothing is known", () => {
  const late = ({ columns }) => columns.findIndex(({ title }) => title.includes("late"));
  const table = buildFaultTable(told(harm({ late: undefined })));
  expect(late(table)).toBe(-1);
  expect(table.groups.flatMap(({ rows }) => rows.map(({ label }) => label))).toEqual(["MQTT"]);
  const mixed = buildFaultTable(told(harm({ late: undefined }), harm()));
  expect(mixed.groups[0].rows.map(({ cells }) => cells[late(mixed)])).toEqual(["not known", "2"]);
});

it("takes a line for each fault", () => {
  const number = fc.option(fc.integer({ min: 0, max: 1e7 }), { nil: undefined });
  const any = fc.record({
    ...{ strikes: fc.integer({ min: 1, max: 120 }), missed: number, late: number },
    ...{ heardAgainS: number, unheard: number, energyS: number },
  });
  const lengths = (one, other) => faultSentences(told(one, other)).map(({ length }) => length);
  fc.assert(fc.property(any, any, (one, other) => lengths(one, other).every((length) => length <= 100)));
});
