import { expect, it, onTestFinished } from "vitest";
import { readMeasurements } from "../../src/features/calibrate/measurements.ts";
import { temporaryFolder } from "../cli/temporary.ts";
import { hasAddon } from "../support/kinds.ts";

it.skipIf(hasAddon("importers"))(
  "without the importers, calibration refuses an uplink log instead of reading it as a link table",
  () => {
    const temporary = temporaryFolder();
    onTestFinished(() => temporary.remove());
    const file = temporary.write("uplinks.csv", "device,gateway,fcnt,snr\na,g,1,5\na,g,3,5\n");
    expect(() => readMeasurements(file)).toThrow(/uplinks\.csv.*importers/);
  },
);
