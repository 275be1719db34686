/** An MQTT client's login at a real broker. */
import type { Login } from "../../../../sim/protocol/baseline/mqtt/packet.ts";
import { InputError } from "../../../run/input-error.ts";
import { type Endpoint, isLoopback } from "../transport/endpoint.ts";
import type { PlannedNode } from "./plan.ts";

/** A flag would show the password in process lists. */
export const PASSWORD_VARIABLE = "RESONANCE_MQTT_PASSWORD";

/** Our choice; both then fit one packet. */
const MAX_LOGIN_BYTES = 16_384;

/**
 * The login from `--username` and the environment; `undefined` without a user name.
 * @param broker `undefined`: on this machine
 * @throws InputError if the node is no MQTT client, or its password would leave the machine although the scenario asks for encryption
 */
export function resolveLogin(
  { isMqttClient, ignored }: Pick<PlannedNode, "isMqttClient" | "ignored">,
  { username, password }: { readonly username: string | undefined; readonly password: string | undefined },
  broker: Pick<Endpoint, "ip"> | undefined,
): Login | undefined {
  if (username === undefined) return undefined;
  if (!isMqttClient)
    throw new InputError(
      "--username is the login of an MQTT client; the gateway's broker checks none. Name a sensing node and an MQTT protocol (--protocol).",
    );
  if (username === "" || Buffer.byteLength(username + (password ?? "")) > MAX_LOGIN_BYTES)
    throw new InputError(`--username must not be empty, nor exceed ${MAX_LOGIN_BYTES} bytes with the password.`);
  if (password === undefined) return { username };
  if (ignored.includes("security") && broker !== undefined && !isLoopback(broker))
    throw new InputError(
      "The scenario sets security, but real sockets would send the password in plain text.",
      "Point --streams at a TLS tunnel on this machine, or add --set security=none.",
    );
  return { username, password };
}

const LOGIN_HINT = `Check --username and the password in ${PASSWORD_VARIABLE}.`;

/** CONNACK return codes (MQTT 3.1.1, clause 3.2.2.3), except 3, "server unavailable", which a retry may overcome. */
const REFUSALS: { readonly [returnCode: number]: string } = {
  1: "unacceptable protocol version. Use a broker that accepts MQTT 3.1.1.",
  2: "identifier rejected. The node's name is its client identifier: change nodes.prefix.",
  4: `bad user name or password. ${LOGIN_HINT}`,
  5: `not authorised. ${LOGIN_HINT}`,
};

/** The error for a CONNACK that refuses the client for good. */
export function refusalError(node: string, returnCode: number): InputError | undefined {
  const reason = REFUSALS[returnCode];
  return reason === undefined
    ? undefined
    : new InputError(`The broker refused ${node} (CONNACK ${returnCode}): ${reason}`);
}
