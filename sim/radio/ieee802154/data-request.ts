/** With what a leaf asks its parent for frames. */
import { LINK_SECURITY_BYTES } from "../../../models/security/security.ts";
import { DATA_REQUEST_COMMAND } from "./standard.ts";

/**
 * Creates the payload of a data request (poll). Receivers recognise it by object identity.
 * @param isSecured whether link-layer security is on
 */
export function dataRequest(isSecured = false): Uint8Array {
  const request = new Uint8Array(1 + (isSecured ? LINK_SECURITY_BYTES : 0));
  request[0] = DATA_REQUEST_COMMAND;
  return request;
}
