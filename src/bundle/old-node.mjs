/** Checks the version of Node, in syntax that old versions parse. */

/** The first version that runs TypeScript and everything that the libraries need. */
const OLDEST = [22, 19];

/** The error message if Node is too old for the program `name`, else `undefined`. */
export function complaintOfOldNode(name) {
  const [major, minor] = process.versions.node.split(".").map(Number);
  if (major > OLDEST[0] || (major === OLDEST[0] && minor >= OLDEST[1])) return undefined;
  return `${name} needs Node ${OLDEST.join(".")} or newer; this is ${process.versions.node}.`;
}
