import mqtt from "mqtt-5.6.0";
import { runPeer } from "./peer.ts";

runPeer(mqtt);
