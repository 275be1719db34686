/** `machine-messages.yaml` runs offline on MiniLM's vectors. This test downloads the model, and with `--update` renews the table. */
import { join } from "node:path";
import { expect, it } from "vitest";
import { loadScenario } from "../../../../src/index.ts";
import { build } from "../../../../src/run/setup/build.ts";
import { root } from "../../../../src/tools/project.ts";

function encoderWith(...set: string[]) {
  const { scenario, text } = loadScenario(join(root, "scenarios/machine-messages.yaml"), { set });
  const { encoder } = build(scenario, text).protocols.find(({ name }) => name === "resonance-minilm")!.encoder!;
  return { encoder, texts: [...text.usedVectors.networks.values()].flatMap((one) => [...one.keys()]) };
}

it("the shipped table has MiniLM's ternary vectors, and its cost", { timeout: 600_000 }, async () => {
  const { encoder, texts } = encoderWith("protocols.resonance-minilm.encoder=minilm");
  const heading = ["text", ...Array.from({ length: encoder.dimensions }, (_, i) => `v${i}`)];
  const rows = texts.map((text, i) => [`"${text.replaceAll('"', '""')}"`, ...encoder.encode(i).components]);
  const table = [heading, ...rows].map((row) => `${row.join()}\n`).join("");
  await expect(table).toMatchFileSnapshot(join(root, "scenarios/data/machine-messages-minilm.csv"));
  const shipped = encoderWith().encoder;
  expect(shipped.work).toEqual(encoder.work);
  expect(texts.filter((_, i) => shipped.encode(i).components.join() !== encoder.encode(i).components.join())).toEqual(
    [],
  );
});
