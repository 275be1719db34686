import { FolderRunner } from "../../../../src/addons/advise/logs/folder-runner.ts";

/** Calls `recommendProtocol` or `rankRadios` on a drafted scenario, with a runner in `options.folder`. */
export async function inFolder(solve, drafted, options) {
  const runs = new FolderRunner(options);
  try {
    return await solve({ drafted, deployment: options.deployment, mayMiss: options.mayMiss, alike: [] }, runs, options);
  } finally {
    await runs.close();
  }
}
