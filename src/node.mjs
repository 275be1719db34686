/** What `import "resonance-sim/node"` finds outside the simulator. */
import { required } from "./bundle/bundled.mjs";

export const {
  address,
  always,
  deliver,
  gateway,
  isGateway,
  latestSample,
  name,
  neighbours,
  onSample,
  published,
  sometimes,
  storage,
} = required("src/node.ts");
