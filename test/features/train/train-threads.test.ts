/** Training in worker threads, on the back ends that are always installed. */
import { expect, it } from "vitest";
import { formatModelFile } from "../../../models/encoder/trained/model-file.ts";
import { planModel } from "../../../src/features/train/plan.ts";
import { fitInThreads } from "../../../src/features/train/train-threads.ts";
import { madeUpSensor, SETTINGS } from "../../support/made-up-models.ts";

/** Float weights show every difference in rounding. */
const plansOf = (seeds: number[], steps = 5) =>
  new Map(seeds.map((seed) => [`${seed}`, planModel({ ...SETTINGS, weights: "float", steps, seed }, madeUpSensor())]));

it("gives one file for each seed, whatever the number of threads", async () => {
  const textsWith = async (workers) => {
    const running = new Set();
    const fitted = await fitInThreads(plansOf([1, 2]), { backend: "wasm", workers }, (path, { network, done }) => {
      running[done < 1 ? "add" : "delete"](path + network);
      expect(running.size).toBeLessThanOrEqual(workers);
    });
    expect(fitted[0].file.networks).not.toEqual(fitted[1].file.networks);
    return fitted.map(({ file }) => formatModelFile(file));
  };
  expect(await textsWith(3)).toEqual(await textsWith(1));
});

it("gives the weights of plain JavaScript on WebAssembly, up to rounding", async () => {
  const weightsOn = async (backend) => {
    const [{ file }] = await fitInThreads(plansOf([1]), { backend, workers: 1 }, () => {});
    return file.networks.channels.layers.flatMap(({ weights }) => [...weights]);
  };
  const [js, wasm] = [await weightsOn("js"), await weightsOn("wasm")];
  const largest = Math.max(...js.map((weight, i) => Math.abs(weight - wasm[i])));
  // No difference at all would mean a fallback. One step moves a weight by up to 0.01.
  expect(largest).toBeGreaterThan(0);
  expect(largest).toBeLessThan(1e-4);
});

it("ends with the error of a progress callback", async () => {
  const error = new Error();
  const fail = () => {
    throw error;
  };
  await expect(fitInThreads(plansOf([1], 1e6), { backend: "wasm", workers: 2 }, fail)).rejects.toBe(error);
});
