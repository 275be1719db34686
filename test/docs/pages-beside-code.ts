import { join } from "node:path/posix";
import { read } from "../../src/tools/project.ts";

const [, section] = read("docs/README.md").split("\n## Beside the code\n");

/** The pages outside `docs/` that the index counts as the manual. */
export const PAGES_BESIDE_CODE = section
  .match(/^- .*/gm)
  .flatMap((item) => Array.from(item.matchAll(/\]\(([^)]+)\)/g), ([, link]) => join("docs", link)));
