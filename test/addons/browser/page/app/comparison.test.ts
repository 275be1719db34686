import { expect, it } from "vitest";
import { simpleTable } from "../../../../../reports/answer/answer.ts";
import { alignColumns } from "../../../../../src/addons/browser/page/app/advice-session.ts";

const table = (lifetimes: { readonly [protocol: string]: string }) =>
  simpleTable("protocols", ["", ...Object.keys(lifetimes)], [["lifetime", ...Object.values(lifetimes)]]);

it("keeps columns in their earlier order, each with its own figures", () => {
  const before = table({ MQTT: "3 years", CoAP: "4 years", Resonance: "5 years" });
  const now = table({ Resonance: "6 years", "MQTT-SN": "4.5 years", MQTT: "3 years" });
  expect(alignColumns(now, before)).toEqual(table({ MQTT: "3 years", Resonance: "6 years", "MQTT-SN": "4.5 years" }));
  expect(alignColumns(now, undefined)).toEqual(now);
});
