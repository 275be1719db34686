/** Messages that the tests of the engine (`test/sim`, except its protocols) look for. */
import { defineMessages } from "./catalogue.ts";

export const messages = defineMessages({
  unencrypted: "Nothing is encrypted",
  decisiveSetting: "{path} is {value}: {change}, which favours",
});
