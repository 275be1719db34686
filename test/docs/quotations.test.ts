/** A page fails `guides.test.ts` if renewing changes it. These tests show when it does. */
import { expect, it } from "vitest";
import { renewQuotations } from "./quotations.ts";

const TABLE = "       years  PDR\nMQTT    1.64  100\nCoAP    1.71   99\n";
const ANSWER = "CoAP lasts 4 % longer.\n";
const OUTPUT = `Two protocols\n\n${TABLE}\n${ANSWER}`;

const block = (language: string, text: string) => `\`\`\`${language}\n${text}\`\`\`\n\n`;
const COMMANDS = block("sh", "validate\nrun\n");
const pageWith = (...quotations: string[]) =>
  `${COMMANDS}${quotations.map((text) => `It prints:\n\n${block("text", text)}`).join("")}The end.\n`;
const renew = (page: string) => renewQuotations(page, (command) => (command === "run" ? OUTPUT : "Valid\n"));

it("keeps a whole output and its excerpts", () => {
  const page = pageWith(OUTPUT, TABLE, ANSWER);
  expect(renew(page)).toBe(page);
});

it.each([
  ["one wrong digit", TABLE.replace("1.64", "1.65"), TABLE],
  ["only wrong figures", TABLE.replaceAll(/\d/g, "8"), TABLE],
  ["other spacing", TABLE.replaceAll(/ +/g, " "), TABLE],
  ["a missing row", TABLE.replace(/MQTT.*\n/, ""), TABLE],
  ["an extra row", `${TABLE}UDP     1.80   90\n`, TABLE],
  ["other wording", "CoAP lives\n4 % longer.\n", ANSWER],
  ["part of a line", "4 % longer.\n", ANSWER],
  ["an earlier command's output", "Valid\n", OUTPUT],
  ["no text", "", OUTPUT],
])("renews a quotation with %s", (_, stale, fresh) => {
  expect(renew(pageWith(stale, ANSWER, stale))).toBe(pageWith(fresh, ANSWER, fresh));
});

it.each([
  ["no command", ""],
  ["a command that is not run", COMMANDS + block("bash", "run\n")],
])("refuses a quotation after %s, unless it is marked as varying", (_, commands) => {
  const quotation = block("text", ANSWER);
  expect(() => renew(commands + quotation)).toThrow(ANSWER);
  const marked = `${commands}This output varies with the clock:\n\n${quotation}`;
  expect(renew(marked)).toBe(marked);
  expect(() => renew(marked + quotation)).toThrow(ANSWER);
});
