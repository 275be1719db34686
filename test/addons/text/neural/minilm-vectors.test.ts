/** Downloads all-MiniLM-L6-v2 (91 MB) into Python's cache, unless it is there. */
import { afterAll, beforeAll, expect, it } from "vitest";
import { MINILM } from "../../../../models/encoder/text-network.ts";
import { fetchModel } from "../../../../src/addons/text/neural/hub/download.ts";
import { describeModel, isModelFile } from "../../../../src/addons/text/neural/sentence/model-folder.ts";
import { digestOf, textsUnlikePython } from "../../../support/sentence-references.ts";
import { SENTENCE_TEXTS } from "../../../support/sentence-texts.ts";
import { SentenceThread } from "../../../support/sentence-thread.ts";

const DIGEST = "a079f553d7b9eea1";
const TEXTS = Object.values(SENTENCE_TEXTS);

const [thread, withoutSimd] = [new SentenceThread(), new SentenceThread({ hasSimd: false })];
let folder: string;
beforeAll(async () => {
  ({ folder } = await fetchModel({ model: MINILM.model, revision: MINILM.commit }, { isWanted: isModelFile }));
}, 600_000);
afterAll(() => Promise.all([thread.close(), withoutSimd.close()]));

it("has the published size", () => {
  expect(describeModel(folder)).toMatchObject({ dimensions: 384, weightCount: 10_616_832 });
});

it("gives Python's vectors, with pinned bits", async () => {
  const encoded = await thread.encode(folder, [TEXTS]);
  expect(textsUnlikePython("minilm", encoded)).toEqual([]);
  expect(digestOf(encoded)).toBe(DIGEST);
});

it("gives the same bits for single texts without SIMD", async () => {
  const singly = TEXTS.map((text) => [text]);
  expect(digestOf(await withoutSimd.encode(folder, singly))).toBe(DIGEST);
});
