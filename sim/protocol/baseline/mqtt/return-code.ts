/** CONNACK return codes (clause 3.2.2.3). */
import { type ConnectPacket, PROTOCOL_LEVEL } from "./packet.ts";

export const ACCEPTED = 0;
const UNACCEPTABLE_PROTOCOL = 1;
const IDENTIFIER_REJECTED = 2;

export function connackReturnCode(packet: ConnectPacket): number {
  if (packet.protocolLevel !== PROTOCOL_LEVEL) return UNACCEPTABLE_PROTOCOL;
  return packet.clientId === "" && !packet.cleanSession ? IDENTIFIER_REJECTED : ACCEPTED;
}
