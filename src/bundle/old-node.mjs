/** Checks the version of Node, in syntax that old versions parse. */

const OLDEST_MAJOR = 26;

/** The error message if Node is too old for the program `name`, else `undefined`. */
export function complaintOfOldNode(name) {
  if (Number.parseInt(process.versions.node, 10) >= OLDEST_MAJOR) return undefined;
  return `${name} needs Node ${OLDEST_MAJOR} or newer; this is ${process.versions.node}.`;
}
