/** How closely a node's battery is followed. */

/** Tracking phases of a battery. `OFF`: a fault keeps the node down, with no discharge and no charging. */
export const OFF = -1;
/** Not yet booted. */
export const UNPOWERED = 0;
export const FAR = 1;
/** Near depletion: every load change is tracked. */
export const NEAR = 2;
/** Empty, and being charged by a panel. */
export const DOWN = 3;
/** Outlasts the run even at the maximum current, so it is evaluated only on demand. */
export const SAFE = 4;
