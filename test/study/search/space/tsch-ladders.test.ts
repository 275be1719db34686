// TSCH's and RPL's ladders offer only values with which a network forms.
import { describe, expect, it } from "vitest";
import { parametersOf, runAt, settingsAt, spaceOf } from "./support.ts";

const TSCH = ["radio.listening=tsch", "routing=rpl"];
const schedule = (setting: string) => `radio.listening.schedule.${setting}`;
const ROOT = schedule("rootSlotframe");

it("the broadcast slotframe ends at 2,459 slots, however long the run", () => {
  expect(parametersOf([...TSCH, "duration=24 h"])[schedule("broadcastSlotframe")].values.at(-1)).toBe(2459);
});

it.each(["2 h", "24 h"])("the slow presets keep routes for 254 min in a run of %s", (duration) => {
  const { patches } = parametersOf([...TSCH, `duration=${duration}`]).rpl;
  expect(patches.map((patch) => patch["rpl.routeLifetime"])).toEqual([undefined, "254 min", "254 min"]);
});

describe("the root rule's slotframe", () => {
  it("is searched within the latency limit", () => {
    expect(parametersOf(TSCH)[ROOT].values).toEqual([3, 7, 17, 43, 97]);
    expect(parametersOf(TSCH, {}, 0.2e6)[ROOT].values).toEqual([3, 7, 17]);
  });

  it("is set only with the rule", () => {
    const { parameters } = spaceOf(TSCH);
    const rule = parameters.find(({ name }) => name === schedule("rootRule"))!;
    const isSet = (index: number) => `protocols.p.${ROOT}` in settingsAt(parameters, new Map([[rule, index]]));
    expect([isSet(0), isSet(1)]).toEqual([false, true]);
  });

  it("omits a length that divides a written one", () => {
    expect(parametersOf([...TSCH, `${schedule("broadcastSlotframe")}=129`])[ROOT].values).toEqual([7, 17, 97]);
  });

  it("trades current against latency", () => {
    const set = [...TSCH, "nodes.count=2", "duration=2 h", "protocols.p={ kind: send-all, route: tree }"];
    const start = settingsAt(spaceOf(set).parameters);
    const [short, long] = [3, 97].map((slots) => runAt(set, { ...start, [`protocols.p.${ROOT}`]: slots }));
    expect(short.highestCurrentA!).toBeGreaterThan(long.highestCurrentA! + 4e-6);
    expect(short.latencyS!.mean).toBeLessThan(long.latencyS!.mean);
  });
});
