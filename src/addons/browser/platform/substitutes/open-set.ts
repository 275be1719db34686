/** Browser stub for the importers' `sets/`: pages have no folders. */
import type * as description from "../../../importers/sets/describe-recordings.ts";
import type * as sets from "../../../importers/sets/open-set.ts";
import { Refusal } from "../refusal.ts";

function refuse(): never {
  throw new Refusal(["Pages cannot read sets of recordings. Run the scenario in a terminal: npx resonance run FILE"]);
}

/** Without it, the scenario reader takes each file for a single table. */
export const recordingSets: typeof sets.recordingSets | undefined = undefined;
export const describeRecordings: typeof description.describeRecordings = refuse;
