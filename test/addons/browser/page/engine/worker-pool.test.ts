import { expect, it, onTestFinished, vi } from "vitest";
import { WorkerPool } from "../../../../../src/addons/browser/page/engine/worker-pool.ts";

it.for([
  { isStopped: false, last: "refused", heard: ["settings", "refused"] },
  { isStopped: true, last: "done", heard: ["done"] },
  { isStopped: true, last: "refused", heard: ["done"] },
])(
  "passes on a worker's late responses only if the request was not stopped: %j",
  async ({ isStopped, last, heard }) => {
    const started = Promise.withResolvers<Worker>();
    vi.stubGlobal(
      "Worker",
      class {
        postMessage = () => started.resolve(this);
        terminate = () => {};
      },
    );
    const pool = new WorkerPool("", 1);
    onTestFinished(() => {
      pool.end();
      vi.unstubAllGlobals();
    });
    const kinds: string[] = [];
    const { stop } = pool.add({ kind: "settings", asked: { scenario: "" } }, ({ kind }) => kinds.push(kind));
    const worker = await started.promise;
    if (isStopped) stop();
    for (const kind of ["settings", last]) worker.onmessage({ data: { id: 1, kind } });
    expect(kinds).toEqual(heard);
  },
);
