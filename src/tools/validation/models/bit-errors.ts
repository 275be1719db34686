/** Bit errors of IEEE 802.15.4 radios in noise. */

import { exp, fromDecibel } from "../../../../models/base/maths.ts";
import { layer, logBitSuccess } from "../../../../sim/radio/ieee802154/phy.ts";
import { MAC_OVERHEAD_BYTES, PHY_OVERHEAD_BYTES } from "../../../../sim/radio/ieee802154/standard.ts";
import type { PublishedModel } from "../published.ts";

const NS3 = "ns-3, src/lr-wpan/test/lr-wpan-error-model-test.cc";

/** ns-3's log-distance path loss, dB: 46.6777 at 1 m, exponent 3; at 100 m. */
const LOSS_AT_100_M_DB = 46.6777 + 30 * 2;

export const bitErrors: PublishedModel = {
  name: "bit-errors",
  tags: { radio: "ieee802154" },
  title: "Radio: bit errors in noise",
  about:
    "The error model of O-QPSK at 2.4 GHz, and a receiver without noise of its own. ns-3's 977 of 1,000 is one draw, which chance alone moves by 5.",
  rows: [
    {
      row: "frames of 1,000 received at 100 m",
      published: "977",
      unit: "frames",
      source: `${NS3}, LrWpanErrorDistanceTestCase (0 dBm, 20 bytes)`,
      kind: "measured",
      ours: () => {
        const ratio = fromDecibel(0 - LOSS_AT_100_M_DB - layer.thermalNoiseDbm);
        return 1000 * exp((PHY_OVERHEAD_BYTES + 20 + MAC_OVERHEAD_BYTES) * 8 * logBitSuccess(ratio));
      },
    },
  ],
};
