/** What `import "resonance-sim/node"` finds outside the simulator. */
import { required } from "./bundle/bundled.mjs";

export const { name, isGateway, address, gateway, neighbours, storage } = required("src/node.ts");
export const { onSample, published, deliver, always, sometimes } = required("src/node.ts");
export const { NO_SAMPLE, codec, record, position, batteryLeft } = required("src/node.ts");
