/** Changelog of the model changes that affect results, for all commands that compare versions. */
import { VERSION } from "./version.ts";

/** Changes by version; versions that change no result are omitted. */
const CHANGES: { readonly [version: string]: readonly string[] } = {
  "0.2.0": [
    "A channel check costs what the board's data sheet says.",
    "Waking a sleeping radio costs what the board needs for it.",
    "The first metre loses 40.05 dB, as in free space at 2.4 GHz.",
    "A TCP segment holds up to 1220 bytes, which 6LoWPAN splits into frames.",
    "A sender starts 12.4 ms before the receiver's expected channel check, as Contiki's does.",
    "A sender forgets when a neighbour wakes after 16 missed acknowledgements or 30 s, not after the first.",
    "Frames queued for one neighbour leave in one burst while it is awake.",
    "The sender of a broadcast does not listen between its copies.",
    "IPv6 and UDP headers take 6 bytes over a single hop.",
    "A sleepy leaf asks again at once where more frames wait for it.",
    "Waits for polled frames, spacing, padding and retries of TCP are those of IEEE 802.15.4, Contiki and uIP.",
    "Batteries lose 1 % of their charge a year by themselves, and no life exceeds their shelf life.",
    "Seeds that differ only in accents give different runs.",
  ],
  "0.3.0": [
    "Readings arrive with seven digits instead of two decimals.",
    "Resonance forwards messages along a tree where only the gateway listens, unless `route` says otherwise.",
    "The published vibration data has a sample every 300 ms.",
    "An alarm that holds before and after a gap in a log is one.",
  ],
  "0.4.0": [
    "Readings that wait to travel together (`batch`) go at once with one that enters or leaves an alarm.",
    "A node sends a heartbeat after an hour without a message, whatever its protocol.",
    "CoAP nodes with a long `maxAge` confirm one notification a day, not each.",
    "MeshCore's repeaters are drawn among the nodes that relay, where others are leaves.",
    "Parents keep frames until their sleepy leaves fetch them, and leaves poll faster while they expect an answer.",
    "Nodes that relay for leaves are up before them.",
    "Leaves poll by their own clocks, and their polls are encrypted where all frames are (`security: link`).",
    "With low-power listening no frame is given up for a busy channel: it waits for the next channel checks, as Contiki's do.",
    "Frames of IEEE 802.15.4 are repeated up to 7 times with low-power listening and 15 times elsewhere, not 3 (`radio.retries`).",
    "Gateways with IEEE 802.15.4 queue 300 frames, as Linux does, not as few as a node (`radio.queue`).",
    "Where readings flicker about a limit, an alarm counts as detected when a reading of it arrives, even if the previous alarm has not cleared.",
    "CoAP nodes that renew their registration publish their value once, not for each request of the gateway.",
    "A sleepy leaf gives up a parent that does not answer four frames in a row, and then tries again ever less often.",
    "Batteries pay for turning a LoRa radio on at a boot, and for what nodes sent that go down during low-power listening's copies.",
    "Leaves that listen at agreed times (`csl`) give up a parent that does not answer, too.",
    "Clients of MQTT and MQTT-SN republish their last value after a lost connection; CoAP nodes do when their gateway has forgotten them.",
    "An MQTT client whose messages are not acknowledged connects again after two keep-alives without an answer.",
    "Signal-to-noise ratios from a file hold for the bandwidth at which they were measured, not for any preset's (`topology.snrBandwidth`).",
    "A single node on a line or a grid stands one spacing from its gateway, not on it.",
    "Elapsed time in a log that begins again after a restart goes on from the reading before.",
    "Phase-locking nodes adopt the phase of the oldest, and send fewer beacons where many are in reach.",
    "Sessions of `latent-stream` that are not sealed no longer begin again after 1,000 states.",
    "LoRaWAN devices send a confirmed message once, not up to eight times, unless `transmissions` says otherwise.",
    "In Europe LoRaWAN devices use eight channels, not three, and may spend an hour's share of time at once.",
    "LoRaWAN devices begin with the slowest data rate, and their network server changes it, their power and their repeats during the run.",
    "LoRaWAN devices that were without power join their network again (`joins`).",
    "LoRa nodes that were without power no longer know for how long they had sent, and may send at once.",
    "Frames that a LoRa node missed while it was sending count as such (`half-duplex`), not as missed asleep.",
    "LoRaWAN devices that have not joined lose what they would have sent, not a message for each reading.",
    "The Things Stack answers in the second window at spreading factor 9 in Europe, not 12.",
    "Lifetimes in LoRaWAN leave out what devices send before their data rate is the fastest that they get, not only the first message.",
    "Boards draw what was measured under the firmware of Meshtastic and MeshCore, which keep processors awake unless they save power (`powerSaving`).",
    "Nodes of LoRa meshes send with as much power as region and board allow, not with 14 dBm (`radio.txPower`).",
    "MeshCore's preamble has 32 symbols at spreading factors 7 and 8, and its nodes look for no frames before they send (`radio.access`).",
    "Nodes of Meshtastic send no state of their battery by themselves, and on the public channel raise intervals that are too short (`publicChannel`).",
    "A solar panel passes its current on to a battery of 3.7 V, not its power to the board's 3.3 V.",
    "Unless intervals are set, Meshtastic's sensors send a reading every 5 min (on the public channel every 30 min) and their battery's state each hour, and routers the latter twice a day.",
    "Meshtastic's routers keep the intervals that are set, unless they are too short for the public channel.",
    "In LoRa meshes protocols without a firmware of their own draw what Meshtastic's nodes do while they listen, whose processors stay awake; on a RAK4631 all draw the same.",
    "Routers and bases of Meshtastic use up no hop of what a favourite among them has passed on before (`favourites`).",
    "MeshCore's nodes at which people write have Bluetooth on for their phones, which takes more where that was measured.",
  ],
  "0.5.0": ["Link loss (`topology.link.loss`) applies to radios over a topology from a file too."],
};

const order = new Intl.Collator("en", { numeric: true });

/** Whether a version is newer than this one, so that its changes are unknown. */
export function isNewer(version: string): boolean {
  return order.compare(version, VERSION) > 0;
}

/** Result-affecting changes since a version; none for this or a newer one. */
export function changesSince(version: string): readonly string[] {
  return Object.entries(CHANGES).flatMap(([since, changes]) =>
    order.compare(version, since) < 0 && !isNewer(since) ? changes : [],
  );
}

/** A note on the version that wrote a file or folder; `undefined` if it is this version. */
export function versionSentence(what: string, writtenBy: string): string | undefined {
  if (writtenBy === VERSION) return undefined;
  const written = `${what} was written by resonance-sim ${writtenBy}`;
  if (isNewer(writtenBy)) return `${written}, which is newer than this one, ${VERSION}: results may differ.`;
  if (changesSince(writtenBy).length === 0)
    return `${written}; this is ${VERSION}, which should give the same results.`;
  return `${written}; this is ${VERSION}, which models some things differently: results may differ.`;
}
