import { expect, it } from "vitest";
import { builtInCatalogues } from "../../src/scenario/built-in-catalogues.ts";
import { isCode, projectFiles, read } from "../../src/tools/project.ts";
import { type Token, tokenise } from "./tokens.ts";

const KINDS = Object.keys(builtInCatalogues.protocols);
const EQUALS = ["===", "!==", "==", "!="];
const PROTOCOL_FOLDER = /^(sim\/protocol\/(baseline|resonance)\/|src\/addons\/[^/]+\/(protocol\/|kinds\.ts$))/;

/** Values that share a word with a kind of protocol: a radio's network, a file's format, a filter's rule, and so on. */
const HOMONYMS = ["network", "link", "payloadFormat", "measurements.kind", "system", "transport", "rule", "difference"];
/** These kinds are ordinary words too, so a list or a call with one of them alone proves nothing. */
const ORDINARY_WORDS = ["deadband", "lorawan"];
/** Functions that take the name of a command, or of a random stream. */
const NAME_TAKERS = ["make", "shellCommand", "complaintOfOldNode", "streamKey"];

/** These files may list kinds or key a table by them, but not compare a kind with a name. */
const LISTS: { readonly [prefix: string]: string } = {
  "src/loader/compare.ts": "the rows of compare",
  "src/scenario/describe-compare.ts": "the rows of compare",
  "src/scenario/json-schema.ts": "the rows of compare",
  "src/scenario/spelling.ts": "the display names, which the loader cannot import",
  "src/scenario/scenario-object.ts": "generated types",
  "src/run/result/result-changes.ts": "what earlier releases changed",
  "src/run/store/upgrade-run.ts": "what earlier releases stored",
  "src/features/break-even/message-cost.ts": "the rows of a scenario that it writes",
  "src/addons/advise/": "the rows of the scenarios that it writes",
  "models/board/": "the measured currents of each firmware",
};
/** Display names are the one thing that follows from a kind's name. */
const DISPLAY_NAMES = "reports/protocol-names.ts";

const namesKind = ({ kind, text }: Token) => kind === "string" && KINDS.includes(text);

/** The name that a token has, alone and with its owner. */
function operandsAt(tokens: readonly Token[], at: number): readonly string[] {
  const texts = (from: number) => tokens.slice(Math.max(0, from), at + 1).map(({ text }) => text);
  return [texts(at).join(""), texts(at - 2).join("")];
}

function isCompared(tokens: readonly Token[], i: number): boolean {
  const [before, after] = [i - 1, i + 1].map((at) => tokens[at]?.text ?? "");
  if (EQUALS.includes(before)) return !operandsAt(tokens, i - 2).some((operand) => HOMONYMS.includes(operand));
  const isSought = before === "(" && ["includes", "has", "startsWith", "endsWith"].includes(tokens[i - 2]?.text);
  return EQUALS.includes(after) || before === "case" || isSought;
}

/** A comparison with a row's name is none with a kind, where the file has written that row itself. */
const comparesRow = (tokens: readonly Token[], i: number) => ["protocol", "name"].includes(tokens[i - 2]?.text);

/** For each token, the index of the bracket that encloses it. */
function findEnclosing(tokens: readonly Token[]): readonly (number | undefined)[] {
  const open: number[] = [];
  return tokens.map(({ kind, text }, i) => {
    if (kind === "mark" && ")]}".includes(text)) open.pop();
    const enclosing = open.at(-1);
    if (kind === "mark" && "([{".includes(text)) open.push(i);
    return enclosing;
  });
}

/** Tokens that name a kind in a list, as an argument, in a pattern, or as one of a table's several keys. */
function findListed(tokens: readonly Token[]): readonly Token[] {
  const enclosing = findEnclosing(tokens);
  const isMark = (at: number, marks: string) => tokens[at]?.kind === "mark" && marks.includes(tokens[at].text);
  const isKey = (i: number) => KINDS.includes(tokens[i].text) && isMark(i - 1, "{,") && isMark(i + 1, ":");
  const keys = [...tokens.keys()].filter((i) => isKey(i) && isMark(enclosing[i]!, "{"));
  const pattern = new RegExp(`(^/\\^?|\\^\\((\\?:)?|\\|)(${KINDS.join("|")})(?!-sim)[-|/)$]`);
  return tokens.filter((token, i) => {
    if (token.kind === "regex") return pattern.test(token.text);
    if (keys.includes(i)) return keys.filter((key) => enclosing[key] === enclosing[i]).length > 1;
    if (!namesKind(token) || !isMark(i - 1, "([,") || !isMark(i + 1, ")],")) return false;
    const owner = tokens[enclosing[i]! - 1]?.text ?? "";
    const isTypeIndex = /^[A-Z][a-z]/.test(owner) && isMark(enclosing[i]!, "[");
    return !ORDINARY_WORDS.includes(token.text) && !NAME_TAKERS.includes(owner) && !isTypeIndex;
  });
}

/** Places at which code decides something by a protocol's name. */
function branches(path: string, source: string): readonly string[] {
  if (PROTOCOL_FOLDER.test(path) || path === DISPLAY_NAMES) return [];
  const tokens = tokenise(source);
  const mayList = Object.keys(LISTS).some((prefix) => path.startsWith(prefix));
  const compared = tokens.filter(
    (token, i) => namesKind(token) && isCompared(tokens, i) && !(mayList && comparesRow(tokens, i)),
  );
  return [...new Set([...compared, ...(mayList ? [] : findListed(tokens))])].map(
    ({ text, line }) => `${path}:${line} asks for the protocol ${text}: let its profile answer`,
  );
}

it("no code outside a protocol's folder branches on the kind of protocol", () => {
  // The tools are exempt, because they compare specific protocols with published values.
  const code = projectFiles().filter((path) => isCode(path) && /^(sim|models|src(?!\/tools)|reports)\//.test(path));
  expect(code.flatMap((path) => branches(path, read(path)))).toEqual([]);
});

it.each([
  `if (entry.kind === "por") lock();`,
  `const isPlain = "mqtt" !== arm.kind;`,
  `switch (kind) { case "coap": break; }`,
  `if (kind.startsWith("resonance")) convert();`,
  `const isOurs = /^resonance/.test(kind);`,
  `const BROKERS = ["mqtt-sn", "other"];`,
  `const plain = ofKind("send-all");`,
  `const CARRIERS = { coap: "UDP", "mqtt-sn": "UDP" };`,
])("the check detects a branch on the kind of protocol: %s", (source) => {
  for (const path of ["src/views/rows.ts", "src/addons/sockets/plan.ts", "sim/protocol/gossip/settings.ts"])
    expect(branches(path, source)).not.toEqual([]);
  expect(branches("src/views/rows.ts", source.replaceAll(/por|mqtt|coap|resonance|send/g, "x"))).toEqual([]);
  expect(branches("sim/protocol/baseline/catalogue.ts", source)).toEqual([]);
});

it("code may write a scenario, and a file that lists rows may still not compare a kind", () => {
  expect(branches("src/features/calibrate/link-test.ts", `open({ protocols: { p: { kind: "mqtt" } } });`)).toEqual([]);
  expect(branches("src/loader/compare.ts", `const ROWS = ["mqtt", "resonance"];`)).toEqual([]);
  expect(branches("src/loader/compare.ts", `if (kind === "resonance") fit();`)).toHaveLength(1);
});
