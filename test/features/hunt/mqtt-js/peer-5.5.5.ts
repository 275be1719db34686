import mqtt from "mqtt-5.5.5";
import { runPeer } from "./peer.ts";

runPeer(mqtt);
