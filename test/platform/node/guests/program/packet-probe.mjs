// A program that logs a packet of mqtt-packet, and whether the library keeps its table of numbers.
import { generate, writeToStream } from "mqtt-packet";

console.log(generate({ cmd: "puback", messageId: 258 }).toString("hex"), writeToStream.cacheNumbers);
