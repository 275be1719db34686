import { SetupError } from "./setup-error.ts";

/** At least half of the nodes have no route to a gateway. */
export class PartitionError extends SetupError {}
