/** Mistakes in the form of a log get a plain message, which names the field. */
import { expect, it } from "vitest";
import { parseAdviceInput } from "../../../../../src/addons/advise/page-api.ts";
import { DEPLOYMENT_FIELDS, optionsToFieldNames } from "../../../../../src/addons/browser/page/app/log-form.ts";

it.each([">9o", ">9O °C", "<1oo", ">9 o", "<5 or >9p", "1o in 15 min"])("refuses the alarm %s", (alarm) => {
  expect(() => parseAdviceInput({ alarm })).toThrow(/^--alarm/);
});

it.each([">90", ">9 oz", ">20oC", ">5l", ">400ppm", "<5 or >30", "10 in 15 min", ">1e3", ">7.1mm/s", ">9 r/min"])(
  "accepts the alarm %s",
  (alarm) => {
    expect(parseAdviceInput({ alarm }).alarm).toBeDefined();
  },
);

it.each(["eight", "2.5"])("refuses %s as a number of nodes or gateways", (text) => {
  expect(() => parseAdviceInput({ mains: Number(text) })).toThrow(/^--mains .*whole number/);
  expect(() => parseAdviceInput({ nodes: Number(text) })).toThrow(
    expect.toSatisfy(({ message }) =>
      optionsToFieldNames(message).includes(DEPLOYMENT_FIELDS.find(({ name }) => name === "nodes").label),
    ),
  );
});
