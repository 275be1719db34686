/** Changelog of the model changes that affect results, for all commands that compare versions. */
import { VERSION } from "../version.ts";

/** A part of the models that only some scenarios use. `gateways` means several, `leaves` those that sleep beside relays with low-power listening, and `accelerator` also an encoder with a measured energy. */
export type ModelPart =
  | "radio"
  | "wifi"
  | "ble"
  | "lora"
  | "tsch"
  | "rpl"
  | "leaves"
  | "tcp"
  | "gateways"
  | "mobility"
  | "traffic"
  | "windows"
  | "tables"
  | "texts"
  | "text-networks"
  | "float32"
  | "counter"
  | "phase-lock"
  | "ftsp"
  | "lpl"
  | "csl"
  | "silent-nodes"
  | "logs"
  | "hidden-states"
  | "default-anchors"
  | "minimum-interval"
  | "link-files"
  | "faults"
  | "kibam"
  | "solar"
  | "accelerator"
  | "alignment"
  | "replaced-encoders"
  | "mesh-scope"
  | "mesh-reports"
  | "batches"
  | "uneven-readings"
  | "modules"
  | "jobs"
  | "meshcore"
  | "meshtastic"
  | "coap"
  | "trained-encoders"
  | "studies"
  | "mqtt-sn"
  | "nearby-subscribers";

/** A change that can affect any scenario, or only those that use all of some parts. */
export type ResultChange = string | { readonly text: string; readonly onlyWith: readonly ModelPart[] };

/** Changes by version; versions that change no result are omitted. Add only at the end, since the findings store their count. */
const CHANGES: { readonly [version: string]: readonly ResultChange[] } = {
  "0.2.0": [
    "Channel check costs follow the board's data sheet.",
    "The cost of waking a radio depends on the board.",
    "Path loss at 1 m is 40.05 dB, as in free space at 2.4 GHz.",
    "A TCP segment holds up to 1220 bytes, which 6LoWPAN splits into frames.",
    {
      onlyWith: ["lpl"],
      text: "A sender starts 12.4 ms before the receiver's expected channel check, as Contiki's does.",
    },
    {
      onlyWith: ["lpl"],
      text: "A sender discards a neighbour's wake-up phase after 16 missed acknowledgements or 30 s, not after one miss.",
    },
    { onlyWith: ["lpl"], text: "Frames queued for a neighbour are sent in one burst while it is awake." },
    { onlyWith: ["lpl"], text: "The sender of a broadcast does not listen between its copies." },
    "IPv6 and UDP headers take 6 bytes over a single hop.",
    "A sleepy leaf polls again immediately if more frames are pending.",
    "Waits for polled frames, spacing, padding and TCP retries follow IEEE 802.15.4, Contiki and uIP.",
    "Batteries self-discharge by 1 % a year, and lifetime is capped at their shelf life.",
    "Seeds that differ only in accents give different runs.",
  ],
  "0.3.0": [
    "Readings arrive with seven digits instead of two decimals.",
    "Resonance forwards messages along a tree if only the gateway subscribes, unless `route` overrides this.",
    "The published vibration data has a sample every 300 ms.",
    { onlyWith: ["logs"], text: "An alarm active before and after a gap in a log counts once." },
  ],
  "0.4.0": [
    {
      onlyWith: ["batches"],
      text: "Batched readings (`batch`) are sent immediately when a reading enters or leaves alarm.",
    },
    "A node sends a heartbeat after an hour without a message, whatever its protocol.",
    { onlyWith: ["coap"], text: "CoAP nodes with a long `maxAge` confirm one notification a day, not every one." },
    { onlyWith: ["meshcore"], text: "MeshCore repeaters are drawn from the relaying nodes if the others are leaves." },
    "Parents keep frames until their sleepy leaves fetch them, and leaves poll faster while they expect an answer.",
    "Nodes that relay for leaves boot before them.",
    "Leaves poll on their own clocks, and polls are encrypted if all frames are (`security: link`).",
    {
      onlyWith: ["lpl"],
      text: "With low-power listening, a busy channel never drops a frame: it waits for later channel checks, as in Contiki.",
    },
    "IEEE 802.15.4 frames are retried up to 7 times with low-power listening and 15 times otherwise, not 3 (`radio.retries`).",
    "IEEE 802.15.4 gateways queue 300 frames, as Linux does, instead of using a node's limit (`radio.queue`).",
    "If readings fluctuate around a limit, an alarm counts as detected when one of its readings arrives, even if the previous alarm has not cleared.",
    {
      onlyWith: ["coap"],
      text: "CoAP nodes that renew their registration publish their value once, not once per gateway request.",
    },
    "A sleepy leaf drops its parent after four consecutive unanswered frames, then retries with increasing back-off.",
    "Energy use includes powering up a LoRa radio at boot, and low-power listening copies sent by a node that goes down mid-transmission.",
    { onlyWith: ["csl"], text: "Leaves that listen on a schedule (`csl`) also drop an unresponsive parent." },
    "MQTT and MQTT-SN clients republish their last value after a lost connection; CoAP nodes do so when the gateway loses their registration.",
    "An MQTT client whose messages are not acknowledged reconnects after two unanswered keep-alives.",
    {
      onlyWith: ["lora"],
      text: "Signal-to-noise ratios from a file apply to the bandwidth they were measured at, not to every preset's (`topology.snrBandwidth`).",
    },
    "A single node on a line or grid is placed one spacing from its gateway, not on it.",
    {
      onlyWith: ["logs"],
      text: "When a log's elapsed time resets after a restart, it continues from the previous reading.",
    },
    {
      onlyWith: ["phase-lock"],
      text: "Phase-locking nodes adopt the oldest node's phase, and send fewer beacons when many are in range.",
    },
    { onlyWith: ["hidden-states"], text: "Unsealed `latent-stream` sessions no longer restart after 1,000 states." },
    {
      onlyWith: ["lora"],
      text: "LoRaWAN devices send a confirmed message once, not up to eight times, unless `transmissions` overrides this.",
    },
    {
      onlyWith: ["lora"],
      text: "In Europe, LoRaWAN devices use eight channels, not three, and may use an hour's airtime budget at once.",
    },
    {
      onlyWith: ["lora"],
      text: "LoRaWAN devices start at the slowest data rate; the network server adjusts their rate, power and repetitions during the run.",
    },
    { onlyWith: ["lora"], text: "LoRaWAN devices rejoin their network after a power loss (`joins`)." },
    {
      onlyWith: ["lora"],
      text: "LoRa nodes lose their record of used airtime in a power outage, and may send at once.",
    },
    {
      onlyWith: ["lora"],
      text: "Frames that a LoRa node missed while transmitting count as `half-duplex`, not as missed while asleep.",
    },
    {
      onlyWith: ["lora"],
      text: "LoRaWAN devices that have not joined lose what they would have sent, not a message for each reading.",
    },
    { onlyWith: ["lora"], text: "The Things Stack replies in the RX2 window at spreading factor 9 in Europe, not 12." },
    {
      onlyWith: ["lora"],
      text: "LoRaWAN lifetimes exclude all that devices send before reaching their fastest data rate, not only the first message.",
    },
    {
      onlyWith: ["lora"],
      text: "Boards draw the current measured with Meshtastic and MeshCore firmware, which keeps processors awake unless power saving is on (`powerSaving`).",
    },
    {
      onlyWith: ["lora"],
      text: "LoRa mesh nodes transmit at the highest power that the region and board allow, not at 14 dBm (`radio.txPower`).",
    },
    {
      onlyWith: ["meshcore"],
      text: "MeshCore's preamble has 32 symbols at spreading factors 7 and 8, and its nodes do not sense the channel before sending (`radio.access`).",
    },
    {
      onlyWith: ["meshtastic"],
      text: "Meshtastic nodes send no battery status by default, and on the public channel lengthen intervals that are too short (`publicChannel`).",
    },
    {
      onlyWith: ["solar"],
      text: "A solar panel delivers its current to a 3.7 V battery, not its power to the board's 3.3 V rail.",
    },
    {
      onlyWith: ["meshtastic"],
      text: "Unless intervals are set, Meshtastic sensors send a reading every 5 min (30 min on the public channel) and battery status hourly; routers send battery status twice a day.",
    },
    {
      onlyWith: ["meshtastic"],
      text: "Meshtastic routers keep the configured intervals, unless these are too short for the public channel.",
    },
    {
      onlyWith: ["lora"],
      text: "In LoRa meshes, protocols without their own firmware draw the same listening current as Meshtastic nodes (processor awake); on a RAK4631 all draw the same.",
    },
    {
      onlyWith: ["meshtastic"],
      text: "Meshtastic routers and bases do not decrement the hop limit of packets relayed by a favourite router or base (`favourites`).",
    },
    {
      onlyWith: ["meshcore"],
      text: "MeshCore nodes where users write messages keep Bluetooth on for phones, which draws more current where it was measured.",
    },
  ],
  "0.5.0": [
    "Programs' sockets match addresses as well as ports: multicast needs `addMembership`, broadcast needs `setBroadcast`, and options such as `localPort`, `signal` and `reuseAddr` take effect.",
    "The worst-case lifetime of ESP32 and ESP8266 modules includes a regulator, and for the ESP32 the slowest measured boot.",
    { onlyWith: ["link-files"], text: "A column `deviation` in a link table makes that link fade; it was ignored." },
    {
      onlyWith: ["studies"],
      text: "The example scenarios with positions, `init` and `advise` use a named environment, with more shadowing and with fading.",
    },
    "With fading, a leaf chooses its parent by the quality of its own link first.",
    "A site where half of the nodes have only weak links is simulated over those links instead of refused.",
    {
      onlyWith: ["link-files"],
      text: "Missing rows in a K7 trace of SmartMesh's neighbour reports no longer count as losses.",
    },
    "MQTT nodes count an undecodable payload as `malformed` only on the readings' topics.",
    {
      onlyWith: ["ble"],
      text: "The advertising interval of Bluetooth LE beacons runs from the start of an event, not from its end, about 1 ms later.",
    },
    {
      onlyWith: ["ble"],
      text: "Listing `bluetooth-mesh` no longer makes the nodes of other protocols scan (`radio.scan`).",
    },
    "An nRF52840 draws the transmit current of its `radio.txPower`, not that of the next of −40, 0 and +8 dBm.",
    {
      onlyWith: ["lora"],
      text: "The data rate of LoRaWAN devices follows `radio.spreadingFactor` without a LoRaWAN preset too.",
    },
    "A node whose TCP connection fails stops waiting for an answer, so a Wi-Fi device sleeps again; so does one that loses its access point.",
    {
      onlyWith: ["wifi"],
      text: "Joining a Wi-Fi network fails over a jammed link, and a device searches for 1.56 s instead of 60 s (`radio.joinTimeout`).",
    },
    {
      onlyWith: ["wifi"],
      text: "On Wi-Fi, IP packets need a direct link to a gateway, and mains-powered nodes never sleep.",
    },
    {
      onlyWith: ["wifi"],
      text: "A Wi-Fi station out of everyone's range searches for an access point too, and in deep sleep at most once per sample.",
    },
    { onlyWith: ["wifi"], text: "With `routing: rpl`, IP protocols on Wi-Fi choose only access points as parents." },
    {
      onlyWith: ["wifi"],
      text: "An ESP32 boots from deep sleep in 287 ms, not in the 70 ms of tuned firmware (`radio.boot`); boots count as processor energy, not as parts.",
    },
    {
      onlyWith: ["wifi"],
      text: "A TLS handshake keeps a Wi-Fi device awake for 1.2 s (`radio.tlsHandshake`), and `security: link` lengthens ESP-NOW frames.",
    },
    {
      onlyWith: ["wifi"],
      text: "The light-sleep current of a Wi-Fi device depends on `radio.beacons` and `nodes.currents.sleep`.",
    },
    {
      onlyWith: ["link-files"],
      text: "Link loss (`topology.link.loss`) applies to radios over a topology from a file too.",
    },
    {
      onlyWith: ["coap"],
      text: "CoAP nodes with a backlog confirm a notification to measure the round trip, instead of keeping a 3 s pause after a retransmitted registration.",
    },
    "Readings that CoAP, Bluetooth mesh and `latent-stream` nodes drop from their own full queue count as `droppedAtSource`.",
    {
      onlyWith: ["ble"],
      text: "Bluetooth mesh nodes cache 32 messages and have 32 relay buffers beside 6 for their own messages, which go first, as in Zephyr today.",
    },
    {
      onlyWith: ["lora"],
      text: "LoRaWAN class A devices keep their gateway with `routing: rpl`, also after a reboot, and send no RPL messages.",
    },
    {
      onlyWith: ["tables"],
      text: "Zip archives and workbooks with a wrong checksum or size, or with missing parts, are refused instead of being read.",
    },
    {
      onlyWith: ["logs"],
      text: "A log's times are in the unit of their heading even if they resemble dates, and WinCC's records such as `$RT_OFF$` are not readings.",
    },
    {
      onlyWith: ["logs"],
      text: "Log detection never takes a time, counter, id or receiver's field for the reading, nor a time, counter or receiver for the node.",
    },
    { onlyWith: ["rpl"], text: "RPL's link estimates count every transmission of a frame, as Contiki-NG's do." },
    {
      onlyWith: ["link-files"],
      text: "The gateway that a mesh file marks, such as a Zigbee coordinator, is the gateway of a run.",
    },
    {
      onlyWith: ["link-files"],
      text: "Cooja's edges and K7 links are directed, and Cooja's unit disk gives links. K7 bursts without a row count as lost, and losses refer to the trace's frame length.",
    },
    {
      onlyWith: ["link-files"],
      text: "In mesh files, an SNR of -32 dB is no link, units in the headings of positions apply, and degrees under x and y are not read as metres.",
    },
    {
      onlyWith: ["hidden-states"],
      text: "A `latent-stream` node starts a new session when its next hop changes; before, sealed streams to a former parent were lost for good.",
    },
    {
      onlyWith: ["hidden-states"],
      text: "A `latent-stream` gateway delivers a state once if it arrives through two neighbours.",
    },
    {
      onlyWith: ["faults"],
      text: "A corrupted direct message that lacks its send time counts as malformed instead of ending the run.",
    },
    {
      onlyWith: ["lora"],
      text: "A LoRaWAN network server ignores a Join-Request with an old DevNonce, so a replay no longer resets the frame counters.",
    },
    "Only frames to its parent decide whether a sleeping leaf detaches or ends its search.",
    {
      onlyWith: ["lora"],
      text: "A LoRa node that wakes or falls asleep during a transmission completes it, and sleeps again after a frame that it sends while asleep.",
    },
    { onlyWith: ["coap"], text: "A CoAP gateway no longer redelivers an old notification after a node re-registers." },
  ],
  "0.6.0": [
    {
      onlyWith: ["studies"],
      text: "A sweep simulates seeds with most nodes out of range or a disconnected topology, and its means include them (`outOfRange`); it exits with 0, not 1.",
    },
    {
      onlyWith: ["studies"],
      text: "A sweep with an invalid cell is bad input: `validate` exits with 2, not 0, and `sweep` with 2 before simulating, not with 1 afterwards.",
    },
    "Node names with #, +, /, % or a leading $ are percent-encoded in MQTT and MQTT-SN topics.",
    "Control messages of RPL and Plumtree, and MeshCore's adverts and paths, count as `routing` bytes, not as `application`.",
    "Sensors with several quantities have an `nrmse`.",
    {
      onlyWith: ["studies"],
      text: "The reliability target leaves out messages and events too young to have arrived, and passes a protocol with nothing to send after the warm-up.",
    },
    {
      onlyWith: ["studies"],
      text: "The interval of a counted share, such as the PDR, allows for the number of trials.",
    },
    {
      onlyWith: ["studies"],
      text: "Settings that `together` ties are compared within their cell, and a sweep with curves of error concludes at equal error.",
    },
    {
      onlyWith: ["lpl"],
      text: "A receiver that stays on for the next copy of a strobe no longer pays for a second wake-up.",
    },
    {
      onlyWith: ["lpl"],
      text: "A receiver that waits for the next copy of a strobe goes back to sleep if the strobe is cut short.",
    },
    {
      onlyWith: ["lpl"],
      text: "The receivers of a broadcast strobe's copy share its events: simultaneous events fire in another order, and an aborted reception resumes with the next copy.",
    },
    {
      onlyWith: ["wifi"],
      text: "Wi-Fi stations freeze their back-off while the channel is busy, defer for others' acknowledgements, and collide if they begin in the same slot.",
    },
    {
      onlyWith: ["wifi"],
      text: "ESP-NOW doubles its contention window with each retry, and retries 7 times, not 20 (`radio.retries`).",
    },
    "Gilbert-Elliott loss has the same distribution but other random draws, so a seed gives other bursts.",
    {
      onlyWith: ["studies"],
      text: "Calibration takes the RSSI where the SNR may be clipped, uses the rates, powers and distances of link tables, skips downlinks, and names the gateways in its fragment.",
    },
    {
      onlyWith: ["phase-lock"],
      text: "Phase locking learns clock rates from beacons that are 6 bytes longer, and strobes every fourth beacon for a whole interval.",
    },
    "On IEEE 802.15.4 with `always-on` or `lpl`, `restRadio` and `radio_sleep()` turn the receiver off. This includes Meshtastic's deep sleep and Bluetooth Mesh's Low Power nodes.",
    {
      onlyWith: ["studies"],
      text: "The command `calibrate` fits path loss, shadowing and fading together from counts, bounds omitted links at the table's cut-off, and uses only the levels if strong links lose many frames.",
    },
    {
      onlyWith: ["logs"],
      text: "A log's rows in no order are sorted by time, not placed 1 µs apart, and node names that differ only in the kind of space are one node.",
    },
    {
      onlyWith: ["logs"],
      text: "Log detection adds no duration to a date, and prefers a reading that fluctuates to a column that only rises or is constant for each node.",
    },
    "Raw UDP baselines do not forward a message whose TTL exceeds their own hop limit, as after a `corrupted` fault.",
    {
      onlyWith: ["tsch"],
      text: "A lasting clock drift that TSCH cannot follow no longer violates the invariant `recovery`.",
    },
    {
      onlyWith: ["faults"],
      text: "The invariant `recovery` does not expect messages that arrive in the control run only because they are replayed, or that a lasting one-way cut stops amid lasting partial loss.",
    },
    {
      onlyWith: ["faults"],
      text: "Two readings that share a timestamp because of a `clock` fault no longer violate the invariant `twice`.",
    },
    {
      onlyWith: ["studies"],
      text: "The command `calibrate` takes its intervals from the scatter between links, weights bursts of frames less, and reads omitted zeros and relayed uplinks in servers' logs correctly.",
    },
  ],
  "0.7.0": [
    {
      onlyWith: ["radio"],
      text: "Among equally good routes, a node takes the parent with the stronger signal, not the first in the list. This also changes which nodes relay.",
    },
    {
      onlyWith: ["gateways"],
      text: "Gateways form one IP network whether or not nodes move, so sessions survive a change of gateway.",
    },
    {
      onlyWith: ["rpl"],
      text: "With `routing: rpl`, only protocols that use multi-hop routes run it: standing floods and Wi-Fi stations no longer do.",
    },
    {
      onlyWith: ["rpl"],
      text: "RPL probes urgently, prefers fresh parents, repeats DAOs and accepts long detours, as Contiki-NG does.",
    },
    {
      onlyWith: ["rpl", "tsch"],
      text: "TSCH reports keep-alives and lost synchronisation to RPL, and sends beacons only with a rank, at Trickle's interval if that is shorter.",
    },
    {
      onlyWith: ["tsch"],
      text: "TSCH's scanning counts as idle listening, not as reception; total energy is unchanged.",
    },
    {
      onlyWith: ["tsch"],
      text: "TSCH counts the losses of unsynchronised nodes as `not-synchronised`, and those to a backlog as `cell-full`.",
    },
    { onlyWith: ["tcp"], text: "TCP ends its back-off at a new acknowledgement, as uIP and lwIP do." },
    {
      onlyWith: ["wifi"],
      text: "Standing Wi-Fi stations, and ESP-NOW senders with several gateways and no RPL, scan when their gateway fails them.",
    },
    {
      onlyWith: ["radio"],
      text: "Where no device relays, one that is out of range transmits in vain with every protocol, instead of finding no route.",
    },
    {
      onlyWith: ["lora"],
      text: "On LoRaWAN, every protocol starts at the slowest data rate and follows the server's ADR (`radio.adaptive`), with The Things Stack's RX2 rate.",
    },
    {
      onlyWith: ["lora", "gateways"],
      text: "Any LoRaWAN gateway receives any protocol's uplink, and the best one answers.",
    },
    { onlyWith: ["ble", "gateways"], text: "Any gateway receives a Bluetooth beacon, not only the one on its route." },
    { onlyWith: ["lora"], text: "LoRaWAN downlinks carry no payload CRC." },
    { onlyWith: ["lora"], text: "Only the protocols that fail at a fixed `radio.spreadingFactor` fall back to ADR." },
    {
      onlyWith: ["lora", "mobility"],
      text: "The payload limit of moving LoRaWAN devices follows their paths, not the slowest data rate.",
    },
    {
      onlyWith: ["radio"],
      text: "A protocol written as `name: kind` gives LoRa and Bluetooth radios the same defaults as `name: { kind }`.",
    },
    { onlyWith: ["mobility"], text: "A track file in which no node changes its position only places the nodes." },
    {
      onlyWith: ["traffic"],
      text: "Throughput and fairness count no more bytes than a node sent and its subscribers received.",
    },
    {
      onlyWith: ["windows"],
      text: "A signal's rate and gaps are judged for each recording. Those at another or a changing rate are resampled, or refused below a quarter of `rate`.",
    },
    {
      onlyWith: ["windows"],
      text: "A newly trained model has other weights, band energies among a waveform's features, and a scaling that ignores wild values. Existing model files keep their results.",
    },
    {
      onlyWith: ["windows"],
      text: "Overlapping exports of a signal are read once. A model that was trained on them must be trained again.",
    },
    {
      onlyWith: ["tables"],
      text: "Rows that repeat an earlier stretch of a table exactly are read once. A row of a node such as `#7` is data, and a damaged first row no longer hides the header.",
    },
    {
      onlyWith: ["tables"],
      text: "A rising column `T` can be a log's default reading, and a range test's packet number cannot.",
    },
    {
      onlyWith: ["tables", "mobility"],
      text: "In a table of tracks, Unix times count from the first fix, and coordinates headed as degrees are projected to metres.",
    },
    {
      onlyWith: ["rpl", "leaves"],
      text: "A sleepy leaf that seeks a parent among low-power listeners waits until its request has been strobed. With long check intervals it used to miss every response.",
    },
  ],
  "0.8.0": [
    "Samples and generated traffic follow each node's own clock (`nodes.clockDrift`), so nodes that collide once drift apart. Recorded time stamps stay.",
    {
      onlyWith: ["studies"],
      text: "A limit on latency in `verdict.require` must also hold for the updates, where any were delivered.",
    },
    {
      onlyWith: ["accelerator"],
      text: "Only work marked `forAccelerator` runs on the accelerator. The SVD, rotations and all other work use the board's processor, and draw its current.",
    },
    {
      onlyWith: ["alignment", "radio"],
      text: "At check intervals above 250 ms, anchors travel in unicast bursts after phase locking, and requests and the election of a space are paced by the interval.",
    },
    {
      onlyWith: ["alignment"],
      text: "A rejected solution counts as `alignment-rejected` instead of `drifted`, and the same anchors are not solved again.",
    },
    { onlyWith: ["mqtt-sn"], text: "With `sleep`, MQTT-SN's leaves turn their receivers off." },
    {
      onlyWith: ["mqtt-sn"],
      text: "An MQTT-SN client registers and subscribes again after a surplus CONNACK or a rejected topic ID, and topic IDs end with the session.",
    },
    { onlyWith: ["lora"], text: "LoRaWAN class A devices fetch queued downlinks with empty uplinks (FPending)." },
    {
      onlyWith: ["radio"],
      text: "A detached sleepy or CSL leaf only solicits parents, and drops its frames for the old parent, so it lasts longer but can return later.",
    },
    {
      onlyWith: ["faults"],
      text: "Lifetimes leave out nodes that faults keep down for over 90 % of the measured time, and the wait for a delayed first boot is no uptime.",
    },
    {
      onlyWith: ["radio", "tables"],
      text: "With links measured by channel, a MAC that does not hop uses those of its own channel, even the default one.",
    },
    {
      onlyWith: ["studies", "radio"],
      text: "Sweeps treat `radio.listening.phase: locked`, `check`, `spread` and TSCH's `start` as factors, each value with its own conclusion.",
    },
    { onlyWith: ["faults"], text: "The standard faults take the busiest relay from each protocol's own network." },
    {
      onlyWith: ["tables"],
      text: "Tables of links, labels and texts read the dates that logs do. A column of row numbers is no component of a table of vectors.",
    },
    {
      onlyWith: ["mobility"],
      text: "In a table of tracks, a column whose names never repeat yields to another as the node's, and unreadable dates are left out. Simultaneous GPX tracks of one name are separate nodes.",
    },
    {
      onlyWith: ["windows"],
      text: "A recording's `rate` overrides a guessed unit of time. Edge Impulse's `structured_labels` are read, and so are WAV files with a padded odd chunk.",
    },
    {
      onlyWith: ["lora"],
      text: "A LoRaWAN gateway's downlinks to class C devices count against the duty cycle of RX2's sub-band, not of the uplink channels.",
    },
    {
      onlyWith: ["replaced-encoders"],
      text: "With `alignment.with: gateway`, a sensor whose anchors stay unconfirmed for an hour starts a new session once its encoder is replaced.",
    },
    {
      onlyWith: ["meshcore"],
      text: "MeshCore's frames over the duty-cycle limit wait instead of being dropped, unless `radio.overLimit` is set.",
    },
  ],
  "0.9.0": [
    {
      onlyWith: ["radio"],
      text: "On IEEE 802.15.4, the default CCA threshold and its ladder start at the board's lowest: -92 dBm on the nRF52840, instead of -95 and -100 dBm.",
    },
    {
      onlyWith: ["radio", "tables"],
      text: "On IEEE 802.15.4, the links of a K7 trace have its RSSI, and their measured loss applies to frames of every length.",
    },
    {
      onlyWith: ["rpl"],
      text: "The quiet RPL presets of `tune` renew no routes, solicit less often, and have timers that Contiki-NG can express.",
    },
    {
      onlyWith: ["rpl"],
      text: "Sleeping leaves renew their RPL routes, with DAOs that are not acknowledged. Frames to a parent that has not booted yet do not count against its link.",
    },
    { onlyWith: ["rpl"], text: "A datagram that is dropped for lack of a route is counted as `not-routed`." },
    {
      onlyWith: ["tsch"],
      text: "An empty TSCH cell costs the CPU time of a channel check. `tune` also searches TSCH's receive window, Orchestra's root rule and longer slotframes.",
    },
    {
      onlyWith: ["faults"],
      text: "The drift of a `clock` fault does not make a phase-locked node's channel checks jump.",
    },
    {
      onlyWith: ["studies", "radio"],
      text: "The search of `tune` keeps a phase lock's beacon interval within 15 min, takes only CSL periods that OpenThread accepts, and leaves ESP-NOW's retries alone.",
    },
    { onlyWith: ["lora", "traffic"], text: "Downlinks to LoRaWAN class C devices are queued per device." },
    {
      onlyWith: ["wifi"],
      text: "A Wi-Fi station in light sleep stays awake until the packets that a beacon announced have been sent.",
    },
    {
      onlyWith: ["trained-encoders", "alignment"],
      text: "The three shipped bearing encoders are retrained, with a classifier of features. Other model files give the same results.",
    },
    {
      onlyWith: ["tables"],
      text: "A link that a file gives as lossless wakes a low-power listener at any CCA threshold.",
    },
    {
      onlyWith: ["tables"],
      text: "The root that a Cooja file or a position's `role` marks is the gateway. A placement file's gateways also apply beside `nodes.count` or a topology file.",
    },
    {
      onlyWith: ["mobility", "tables"],
      text: "Numbered tracks follow the order of the placement's file, gateways included.",
    },
    "A followed life ends each node at its own battery's shelf life.",
    {
      onlyWith: ["traffic"],
      text: "A written battery makes lifetime the default objective, unless the traffic is saturated.",
    },
    {
      onlyWith: ["studies"],
      text: "In a sweep, a protocol whose mean is beyond a limit neither wins nor ties. Under `tune`, a lead between 5 and 12 % is undecided.",
    },
    {
      onlyWith: ["studies"],
      text: "The search of `tune` divides the NRMSE by the confirmation's range, shares the conclusion's reliability target, and takes its margins from the variation between seeds.",
    },
    {
      onlyWith: ["studies"],
      text: "The search takes longer strides on fine ladders, keeps a ladder's lowest value under a tight limit, and drops candidates that cannot gain. Metrics declare whether they bound the error or the latency.",
    },
    { onlyWith: ["studies", "tables"], text: "The search does not lower the power on links of given strength." },
    {
      onlyWith: ["windows"],
      text: "For windows of a signal, the search covers smoothing, the vector's packing, and thresholds up to 0.99.",
    },
    {
      onlyWith: ["faults"],
      text: "A node that a fault destroys has no readings or alarms from then on, and does not hold up the start-up.",
    },
    {
      onlyWith: ["studies"],
      text: "A tuned sweep keeps faults at their place in the measured time, and judges limits on totals over the written time.",
    },
    { onlyWith: ["studies", "rpl"], text: "The search counts RPL's DIOs at their long-run rate." },
    {
      onlyWith: ["phase-lock"],
      text: "Phase-locked nodes adopt any faster clock rate, so static networks of hundreds of nodes keep their lock and last longer.",
    },
    {
      onlyWith: ["studies"],
      text: "With `audience.hops`, the search leaves the range alone, since that decides who subscribes. A flood over many hops starts from reliable forwarding.",
    },
    { onlyWith: ["studies", "tcp"], text: "The search covers MQTT's CONNACK timeout." },
    { onlyWith: ["leaves"], text: "A poll that reaches a sleepy leaf's former parent does not count as `malformed`." },
    {
      onlyWith: ["faults"],
      text: "A clock fault does not change the rounding of times before it starts, or on other nodes.",
    },
  ],
  "0.10.0": [
    {
      onlyWith: ["radio"],
      text: "An nRF52's channel checks, TSCH cells and Bluetooth events cost the 4.7 µC of processor time that its other wake-ups do.",
    },
    {
      onlyWith: ["radio"],
      text: "The CCA threshold limits only links to nodes that wake on a CCA. A sleeping leaf that can poll a gateway gets no battery relay, and with `listening: sleepy-leaf` no battery node relays.",
    },
    {
      onlyWith: ["phase-lock"],
      text: "Phase-locked nodes strobe a beacon for discovery every 6 h instead of every fourth beacon, and a clock rate that a passing change raised returns.",
    },
    { onlyWith: ["ble"], text: "A Bluetooth beacon's first advertising event has the standard's random delay too." },
    {
      onlyWith: ["lora", "faults"],
      text: "A LoRaWAN server does not answer an uplink whose receive windows have passed.",
    },
    { onlyWith: ["rpl"], text: "A sleeping leaf renews its route at half of the route lifetime." },
    {
      onlyWith: ["tables"],
      text: "A site's file supplies its gateways and mains-powered nodes, and a column `floor` adds a loss per floor. A word that all of a file's nodes share marks no gateway.",
    },
    {
      onlyWith: ["tables"],
      text: "An added gateway stands at the middle of the nodes' heights, and the parts on which a large site is tuned keep their heights.",
    },
    {
      onlyWith: ["studies"],
      text: "The search of `tune` races the combinations of modes, and can choose other settings. It confirms a question that depends on time on the written times, and tuned protocols within 12 % tie.",
    },
    {
      onlyWith: ["studies"],
      text: "A limit under a required condition is judged as any other limit, on the site as it was planned. A condition that no protocol meets leaves none eligible, and one that never took effect is not tested.",
    },
    {
      onlyWith: ["studies"],
      text: "Delivery ratios are compared by their losses, and lifetimes at the shelf life by their draw. A single protocol without settings to choose from is judged only by the written limits.",
    },
    { onlyWith: ["traffic"], text: "The age of information is measured for generated traffic." },
  ],
  "0.11.0": [
    {
      onlyWith: ["radio"],
      text: "A radio's wake-up to transmit and its transmitter's ramp-up count as transmit energy, not as receive energy. Total energy and lifetimes are the same.",
    },
    {
      onlyWith: ["studies"],
      text: "A grid and the search of `tune` give a better setting that is in doubt more seeds, and can choose it. Under `find`, each value also tries its neighbours' settings.",
    },
    "A limit on the PDR reads the settled PDR, in which a growing backlog counts as lost. A limit on current holds for every battery node, and `tune` does not sacrifice a node.",
    "Gateways boot at the start of the run, so they lose no first messages.",
    "A subscriber orders readings by the timestamp that it sees, or else by their arrival.",
    {
      onlyWith: ["faults"],
      text: "Recovery ends when every live subscriber has heard a node that it would hear without the fault. A destroyed node has no lifetime, and a lost gateway is tested like a lost relay.",
    },
    {
      onlyWith: ["tables"],
      text: "A file of positions supplies its routers, relays and leaves, and a JSON file also its floors and gateways.",
    },
    "A coin cell's charge ends at its node's peak current, unless it is `buffered`. A stated temperature no longer lengthens the worst case of a coin cell or an LS14500. A RuuviTag's wake-up costs 3.4 µC instead of 4.9.",
    "A module's `check` sees all nodes at one instant, and an `eventually` that is still false at the end is undecided. A run without samples or messages has no `unheardAfterFaults`.",
    {
      onlyWith: ["studies"],
      text: "The search of `tune` starts again if its choice misses a limit, and lets a flood near a gateway try sleeping nodes.",
    },
    { onlyWith: ["faults"], text: "An outage loses a node's memory if any of its overlapping faults does." },
    "A node's first heartbeat or keep-alive falls at a random point of its interval.",
    {
      onlyWith: ["radio"],
      text: "Several gateways follow the site's shape. Beacons and LoRaWAN devices send without a route. The Things Stack answers after 5 s, and receive windows last whole symbols. TSCH averages its last eight measurements of drift. A moving node that is the only one asleep does not strobe. A lost LoRaWAN uplink no longer adds to the latency of later ones with the same value.",
    },
  ],
  "0.12.0": [
    {
      onlyWith: ["studies"],
      text: "In every estimate, the PDR is the settled one, and latency is that of the updates. A seed that never aligns, locks, joins or recovers makes that mean infinite.",
    },
    {
      onlyWith: ["faults"],
      text: "Recovery awaits only the nodes that lost something to a fault, and takes no time if none did.",
    },
    { onlyWith: ["studies"], text: "Where its seeds disagree, `find` gives the quoted value four times the seeds." },
    "A payload without a timestamp is credited to the message that carried it. Where equal values were lost or repeated, that changes latency, age, PDR and the digest.",
    {
      onlyWith: ["phase-lock"],
      text: "Phase locking converts a beacon's age from its sender's clock, so queued beacons unlock no network; FTSP's beacons are 6 bytes longer. A search without progress backs off, a brief silence ends no lock, and a neighbour in phase gets its reply in a short strobe. Sleepy nodes take no part, and count in none of the lock's metrics.",
    },
    {
      onlyWith: ["alignment"],
      text: "Anchors travel in bursts at every check interval. A parent serves its sleepy children side by side, and with `with: gateway` they stay awake for replies. Unanswered requests back off further, and retries to the gateway have jitter. The time to align waits for all nodes that return from a power cut, and for none that is down throughout.",
    },
    {
      onlyWith: ["radio"],
      text: "Under low-power listening, `forward: counter` backs off for up to eight check intervals by default, and phase-locked nodes send their queued broadcasts in a burst.",
    },
    {
      onlyWith: ["studies"],
      text: "The search of `tune` skips the ladders of a MAC mode that no node uses, and does not lengthen the warm-up of a collapsed candidate.",
    },
    {
      onlyWith: ["link-files"],
      text: "The headings of an edge list are no nodes, and quotes are not part of its names.",
    },
  ],
  "0.13.0": [
    {
      onlyWith: ["text-networks"],
      text: "The encoders `use-lite` and `network` have float weights, which a ternary accelerator leaves to the board. `network` pays for loading them, and computes at the processor's rate for networks. Neither counts activations as memory traffic.",
    },
    {
      onlyWith: ["texts", "tables"],
      text: "Each text of a burst waits until the earlier ones are encoded, including those that are suppressed.",
    },
    {
      onlyWith: ["texts", "float32"],
      text: "With `vector: float32`, a protocol filters and sends a text encoder's floats instead of its trits, unless the encoder states a `form`.",
    },
    {
      onlyWith: ["minimum-interval"],
      text: "A change that comes within `reporting.apart` of the last report is sent when that interval ends, instead of being dropped.",
    },
    {
      onlyWith: ["texts", "tables"],
      text: "A log of messages has no period: it starts at the node's boot, its last messages are sent too, the default duration includes the grace, and an alarm lasts until the next message. Joined logs are sorted. Log lines keep repeated stretches and a first word that is no host, and more of their times and levels are recognised.",
    },
    {
      onlyWith: ["logs"],
      text: "Logs are read correctly with merged cells, Parquet durations, no heading above the times, or dates in several columns.",
    },
    {
      onlyWith: ["texts", "tables"],
      text: "An alarm that a receiver reads as another of the same severity is missed, and raises a false alarm.",
    },
    {
      onlyWith: ["default-anchors"],
      text: "For rotated copies of one encoder, `alignment.anchors` defaults to the dimensions plus 8, instead of 1,000.",
    },
    {
      onlyWith: ["texts", "alignment"],
      text: "Maps between text encoders are centred and scaled, take vectors before they are rounded to trits, and no residual rejects them by default. Anchors from the site's texts are drawn without replacement.",
    },
    {
      onlyWith: ["hidden-states"],
      text: "Hidden states in I8 have a scale for every 32 values, and grow by 6 %. Q4 has such scales at any length, and a header that is 4 bytes longer. `roundingError` is the mean over the tokens. Synthetic states no longer repeat within a long frame.",
    },
    {
      onlyWith: ["phase-lock"],
      text: "A locked node catches up with a small lead, and announces a new phase five times. The network counts as locked only once neighbours are within the guard time. With `coupling: root`, beacons are strobed briefly, and gateways elect one root.",
    },
    {
      onlyWith: ["csl"],
      text: "A detached CSL leaf widens no window, and widened windows are charged as they accrue.",
    },
    {
      onlyWith: ["silent-nodes"],
      text: "The error of several quantities or of texts is measured even if the first node has no sensor.",
    },
  ],
  "0.14.0": [
    {
      onlyWith: ["solar", "faults"],
      text: "The downtime of solar nodes counts only the time for which their batteries are empty. A fault that begins in that time takes the node's samples, as any other does. A node that is waiting for the sun when the run ends counts towards the recovery time.",
    },
    {
      onlyWith: ["solar"],
      text: "A node whose battery ran empty restarts with the state that its protocol keeps in flash, and still counts in the timeline's `aliveNodes`.",
    },
    {
      onlyWith: ["faults"],
      text: "A node takes no samples while a fault delays its first boot. One that is destroyed during an outage counts as dead, and its destruction excuses no earlier false report of its death. Only deaths lower the timeline's `aliveNodes`.",
    },
    {
      onlyWith: ["kibam", "solar"],
      text: "After charging, a KiBaM battery's time to empty allows for the charge that flows into its bound well.",
    },
    {
      onlyWith: ["mesh-scope"],
      text: "With `filter.scope: mesh`, a sample that is being encoded when a state arrives is judged against that state. Such updates were lost.",
    },
    {
      onlyWith: ["mesh-reports"],
      text: "In Bluetooth Mesh, Meshtastic and MeshCore, a report that falls due sends the reading that is being processed at that instant, not the next one. A heartbeat could be one sampling period late.",
    },
    {
      onlyWith: ["batches"],
      text: "When a full queue drops a batch, the node still takes the reading of that instant.",
    },
    {
      onlyWith: ["uneven-readings"],
      text: "A reading waits while the processor works on earlier ones, even if those are suppressed. Its processing draws its charge after that wait.",
    },
    {
      onlyWith: ["modules"],
      text: "A call of `rescanSamples` includes the sample that is being processed. A sample that follows a suppressed one comes after the node's timers of the same instant.",
    },
    {
      onlyWith: ["jobs"],
      text: "A battery that empties while a processor works on both a sample and another job, such as an alignment, is charged for both.",
    },
    {
      onlyWith: ["texts", "logs"],
      text: "With `eventValues`, a text that occurs in several states is sent and encoded with its state, and a line is urgent only by its own row. Under a severity or a flag, other words begin another alarm. Where the texts name their own alarms, a pause of over two hours begins another.",
    },
    {
      onlyWith: ["texts", "logs"],
      text: "Log lines keep their logger's name, RFC 5424's fields and logcat's IDs, so fewer of them count as repeats. Zephyr's lines after 99 hours, a journal's messages in bytes and levels before a comma or at the end of a long line are read. Colour codes that a terminal wrote out leave the texts, and a UTF-8 file with a few lines in another code page is read as UTF-8.",
    },
    {
      onlyWith: ["logs"],
      text: "A log whose times count from the boot keeps its order across reboots, instead of being sorted. A log without years advances its year at a step of up to three months across New Year.",
    },
    {
      onlyWith: ["texts", "logs"],
      text: "The list of a log's alarms, and the counts and intervals that follow from it, keep alarms of the same millisecond apart.",
    },
    {
      onlyWith: ["texts", "logs"],
      text: "In a table of messages, rows with more fields than headings are left out with a warning. They were read with a cut text and shifted fields.",
    },
    {
      onlyWith: ["text-networks"],
      text: "With `weights: ternary`, `minilm` and `sentence` compute with rounded weights. They had the float model's vectors, which result folders of 0.13.0 keep.",
    },
    {
      onlyWith: ["texts"],
      text: "A node pays the mean cost of the texts that it samples in the run, instead of the mean of the sensor's distinct texts.",
    },
    {
      onlyWith: ["alignment"],
      text: "Alignment computes at the processor's rate for floating-point matrices, instead of its peak rate.",
    },
    {
      onlyWith: ["texts", "logs"],
      text: "A dated log of messages whose clock restarts at each boot keeps its order, instead of being sorted. Lines that begin with an uptime, or with a month in another language, are read. A word in capitals within a sentence is a level only if most lines have one.",
    },
    {
      onlyWith: ["ftsp"],
      text: "With `coupling: root`, a node that hears of no root for five beacon intervals unlocks, and strobes whole intervals.",
    },
    {
      onlyWith: ["texts"],
      text: "The share of understood texts counts heartbeats and other repeats.",
    },
    {
      onlyWith: ["alignment", "lpl"],
      text: "A node stays awake, within a budget, for anchors from a source that is too weak to wake it. In a flood, a node without a route also asks the gateways for them.",
    },
  ],
  "0.15.0": [
    {
      onlyWith: ["lpl"],
      text: "A frame to an awake receiver is repeated at once, for the first half of its retries. A back-off by check intervals follows the receiver, the sender or its neighbours, not the longest interval of the network. So do a leaf's search for a parent and the protocols' own delays.",
    },
    {
      onlyWith: ["lpl"],
      text: "A low-power listener strobes a broadcast for at least its own interval, even if no sleeping node can hear it.",
    },
    {
      onlyWith: ["lpl"],
      text: "Independent channel checks drift with their node's clock and its faults, and a sender predicts them on its own clock. A node that goes down forgets its neighbours' phases.",
    },
    {
      onlyWith: ["tsch"],
      text: "Orchestra's cells are drawn from the seed and the node's name, instead of following the order of the nodes.",
    },
    {
      onlyWith: ["radio"],
      text: "Among frames that start in the same microsecond, a receiver locks on the strongest, and ties are drawn. It took the first in the order of the nodes.",
    },
    "Rounding no longer decides between precomputed routes of equal cost.",
    {
      onlyWith: ["radio"],
      text: "A gateway reassembles 6LoWPAN fragments within Linux's limits, instead of two packets and 0.5 s.",
    },
    "Packets that are lost in reassembly, with a session, with their node or at their hop limit have counters, which changes the digests of runs that have any.",
    {
      onlyWith: ["counter", "radio"],
      text: "Counter-based gossip withdraws a copy from the radio's queue until it is on the air. It decided for good at the end of its back-off. On TSCH, that back-off now follows the broadcast slotframe by default.",
    },
    {
      onlyWith: ["alignment"],
      text: "A duty-cycled source serves anchors to three requesters at once, and gives one up after three lost chunks. A requester asks for its next burst at once, and a sleepy leaf has a budget. A state that is replaced before its node is aligned counts as `replaced`, not `overflow`.",
    },
    {
      onlyWith: ["phase-lock"],
      text: "A round in which a locked node receives other frames is not silent. The defaults of `search` and `beacon` grow with a check interval above 2 and 12 s.",
    },
    {
      onlyWith: ["texts", "logs"],
      text: "An all-clear is urgent, numbers name devices where a log clears them separately, and most rows decide whether an event column holds severities. Stored folders keep their rule. A padded level leaves no bracket in its text.",
    },
    {
      onlyWith: ["logs"],
      text: "Rows of a clock that fell back by years keep their place in the file, and so do the boots of a table of messages. A date may follow its time.",
    },
    {
      onlyWith: ["texts"],
      text: "A node's cost for a text is the mean of those after the warm-up. A distilled table is charged for rounding its sum, and in a new one, an unknown character no longer erases its word.",
    },
  ],
  "0.16.0": [
    {
      onlyWith: ["phase-lock"],
      text: "While a close neighbour is overdue, a node strobes a beacon for a whole interval every 20 min, so groups with different phases find each other.",
    },
    {
      onlyWith: ["lpl"],
      text: "With `drift: fixed-guard`, a sender knows only which copy was acknowledged. Where nodes move, a broadcast covers the check intervals of the nodes that have been in range, and not of all nodes.",
    },
    { onlyWith: ["radio"], text: "A gateway gives up a fragmented packet after 60 s, even if no other packet starts." },
    {
      onlyWith: ["alignment"],
      text: "In the handshake with a gateway, a late confirmation no longer restores an earlier session.",
    },
    {
      onlyWith: ["tcp"],
      text: "An MQTT reading whose topic lies below that of a will is no longer taken for a status.",
    },
    {
      onlyWith: ["radio", "nearby-subscribers"],
      text: "With `audience.hops`, a protocol's own listening mode no longer changes who subscribes.",
    },
    {
      onlyWith: ["logs"],
      text: "A JSON record's batch of timed readings is read whole, a journal's all-clears take their own times, and `only: urgent` sends no routine row.",
    },
    {
      onlyWith: ["logs", "texts"],
      text: "Where `eventValues` lists texts of the log itself, the other texts are sent once, and their numbers can be masked.",
    },
  ],
  "0.17.0": [
    { onlyWith: ["texts"], text: "A deadband's `numbers: false` also masks a number's sign." },
    {
      onlyWith: ["studies"],
      text: "The search of `tune` repairs a mode before it gives it up, puts a price on a rare cut-off, tries its rivals' radio, and keeps to TSCH's slotframes that form a network. No winner is named while a loser's search was cut short.",
    },
    "A projected current leaves out what its node drew by chance, so the first death is no longer too early.",
    { onlyWith: ["logs"], text: "A deadband never sends a change that equals it. Rounding used to decide such a tie." },
    {
      onlyWith: ["logs"],
      text: "A file that is not UTF-8 is no longer read as ISO 8859-1, which changes its names and texts. Binary IDs in Parquet files no longer merge into one node.",
    },
    {
      onlyWith: ["tsch"],
      text: "With TSCH's root rule, a gateway's neighbours spend processor time on their unused sending cells, and drop those cells 2 h after its last beacon.",
    },
    {
      onlyWith: ["tsch"],
      text: "A TSCH acknowledgement corrects at most a quarter of the receive window, a node learns its drift anew from each time source, and the default first keep-alive is shorter where that needs it.",
    },
    { onlyWith: ["rpl"], text: "An RPL node advertises its rank only once the gateway has acknowledged its DAO." },
  ],
};

const order = new Intl.Collator("en", { numeric: true });

/** Whether a version is newer than this one, so that its changes are unknown. */
export function isNewer(version: string): boolean {
  return order.compare(version, VERSION) > 0;
}

/** Whether one version is older than another. */
export function precedes(version: string, later: string): boolean {
  return order.compare(version, later) < 0;
}

/** Result-affecting changes since a version; none for this or a newer one. */
export function scopedChangesSince(version: string): readonly ResultChange[] {
  return Object.entries(CHANGES).flatMap(([since, changes]) =>
    order.compare(version, since) < 0 && !isNewer(since) ? changes : [],
  );
}

/** The sentence that describes a change. */
export function changeText(change: ResultChange): string {
  return typeof change === "string" ? change : change.text;
}

/** The sentences of {@link scopedChangesSince}. */
export function changesSince(version: string): readonly string[] {
  return scopedChangesSince(version).map(changeText);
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
