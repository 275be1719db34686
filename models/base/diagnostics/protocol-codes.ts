import type { CodeTable } from "./definition.ts";

export const PROTOCOL_CODES = {
  "module-warning": {
    level: "warning",
    cause: "A protocol module returned this text from `warnings`.",
    remedy: "Follow the text.",
  },
  "nondeterministic-code": {
    level: "warning",
    cause: "A module uses the real clock or unseeded randomness.",
    remedy: "Use the simulator's clock and randomness.",
  },
  "nothing-delivered": {
    level: "warning",
    cause: "A module or guest published, but delivered nothing.",
    remedy: "Call `deliver` with the sender's timestamp.",
  },
  "wrong-receiver": {
    level: "warning",
    cause: "Messages were delivered at other nodes than their destinations, or only at nodes that do not subscribe.",
    remedy: "Name each message's destination in `published`, and deliver it only there.",
  },
  "nothing-published": {
    level: "warning",
    cause: "No guest reported a message as sent.",
    remedy: "Call `published()`, or `report_published()` in firmware.",
  },
  "unknown-origin": {
    level: "warning",
    cause: "A guest delivered a message whose origin is no node.",
    remedy: "Pass the sender's name.",
  },
  "guest-crashed": {
    level: "warning",
    cause: "A guest crashed and was rebooted.",
    remedy: "Fix the error that the text quotes.",
  },
  "no-tcp-server": {
    level: "warning",
    cause: "Guests connect to a port on which no node listens.",
    remedy: "Run the server as `gatewayProgram`.",
  },
  "codec-bypassed": {
    level: "warning",
    cause: "Receivers used values that they had not decoded.",
    remedy: "Encode and decode with `host.codec`.",
  },
  "short-payload": {
    level: "warning",
    cause: "Frames carry fewer bytes than `traffic.size`.",
    remedy: "Pad each message.",
  },
  "event-samples-discarded": {
    level: "warning",
    cause: "A sample of an event waited for the minimum interval between reports, and a newer sample replaced it.",
    remedy: "Shorten `reporting.apart`, or write `0 s`.",
  },
  "rule-not-called": {
    level: "warning",
    cause: "No node had an event to forward, so a module's `shouldForward` had no effect.",
    remedy: "Use a network with relays and several hops.",
  },
  "radio-stays-on": {
    level: "warning",
    cause: "This MAC ignores `restRadio`, which MQTT-SN's `sleep` also uses.",
    remedy: "Use LoRa, or the MAC modes `always-on` or `lpl`.",
  },
  "saves-no-power": {
    level: "warning",
    cause: "A power-saving setting cannot act on these nodes, boards or radios.",
    remedy: "Turn it off, or meet the condition that the text gives.",
  },
  "radio-not-driven": {
    level: "warning",
    cause: "This radio ignores `drivesRadio`.",
    remedy: "Declare `usesPhy`, and use `host.phy`.",
  },
  "radio-refusals": {
    level: "warning",
    cause: "The transceiver refused calls of a protocol's own MAC.",
    remedy: "Follow the remedy that the text gives for each call.",
  },
  "bypassed-by-own-mac": {
    level: "warning",
    cause: "A protocol's own MAC bypasses written settings.",
    remedy: "Remove them, or move them to the protocols that use them.",
  },
  "region-breach": {
    level: "warning",
    cause: "A protocol's own MAC broke a regional limit.",
    remedy: "Keep to the limit, or set `radio.region: none`.",
  },
  "deaf-subscribers": {
    level: "warning",
    cause: "Subscribers sleep through their messages.",
    remedy: "Keep their receivers on, or write `audience: sink`.",
  },
  "ttl-too-low": {
    level: "warning",
    cause: "A flood reaches its hop limit before it reaches all subscribers or destinations.",
    remedy: "Raise `ttl`.",
  },
  "wide-flood": {
    level: "note",
    cause:
      "The written `ttl` makes at least twice as many nodes relay a message as its subscribers need. Or at most 5 % of the nodes (`nodes`) are so far from a gateway that the common `ttl` adds half as many relays again for all.",
    remedy:
      "Leave out `ttl`, so that it is derived from the site. For far nodes, add a gateway near them; a lower `ttl` would lose their messages.",
  },
  "queued-requests": {
    level: "warning",
    cause: "CoAP retransmits requests that wait for a class A receive window.",
    remedy: "Write `radio.listening: always-on`.",
  },
  "fragmented-messages": {
    level: "warning",
    cause: "A message needs several frames of a slow radio.",
    remedy: "Send shorter messages, or use a faster `radio.preset`.",
  },
  "fragmented-flood": {
    level: "warning",
    cause: "Flooded messages need several frames, and each is strobed for a whole check interval.",
    remedy: "Let each message fit one frame, as with fewer `encoder.dimensions`.",
  },
  "no-time-root": {
    level: "warning",
    cause: "`coupling: root` has no gateway whose clock the nodes could follow, or they lost it during the run.",
    remedy: "Add a gateway (`nodes.gateways`), or write `coupling: mean`.",
  },
  "phase-not-followed": {
    level: "warning",
    cause: "The MAC does not follow the locked phase, so its beacons save nothing.",
    remedy:
      "Turn `phase` off, or use `lpl` with `phase: steered`. Sleepy leaves make no checks, so only their relays can gain.",
  },
  "beacons-missed": {
    level: "warning",
    cause: "Sleeping nodes miss the beacons of phase locking.",
    remedy: "Write `radio.sleep: off`.",
  },
  "beacons-too-often": {
    level: "warning",
    cause: "Beacons of phase locking are due faster than unlocked nodes can strobe them.",
    remedy: "Leave `search` and `beacon` out, or write at least `suggestedS`.",
  },
  "drift-beyond-guard": {
    level: "note",
    cause: "Clocks can leave the guard time between two beacons, so the lock relies on learnt rates.",
    remedy: "If `withinGuardShare` is low, shorten `beacon` to `beaconMaxS`, or lengthen `guard`.",
  },
  "aligned-filter": {
    level: "warning",
    cause: "Equal thresholds differ in effect with and without alignment.",
    remedy: "Write `vector: i8`.",
  },
  "packing-replaced": {
    level: "warning",
    cause: "The packing cannot carry rotated vectors, so `i8` is used.",
    remedy: "Write `vector: i8`, `f16` or `float32`.",
  },
  "smoothed-samples": {
    level: "warning",
    predicts: "accuracy",
    cause:
      "Smoothing changes the samples that a trained receiver classifies. It is a note once a run has measured the accuracy.",
    remedy: "Compare with `filter.smoothing: 0`.",
  },
  "outside-encoder-range": {
    level: "warning",
    cause: "Samples beyond the encoder's range all encode alike.",
    remedy: "Widen the encoder's `range`.",
  },
  "high-threshold": {
    level: "warning",
    summary: "The threshold may miss events.",
    predicts: "missedAlarms",
    cause:
      "The threshold is near or above the median distance between the texts' vectors, or too high for rounded weights; that is only a note once a run has measured the missed alarms.",
    remedy: "Sweep lower values of `threshold`, and read the missed alarms: they can occur without this warning.",
  },
  "new-texts": {
    level: "warning",
    cause: "Most lines in a log's second half are new, so real receivers could not read their vectors or codes.",
    remedy:
      "Write `payload: compact` in place of `code`. For Resonance, write `payload: text`, which excludes alignment, `semanticDedup` and `filter.scope: mesh`.",
  },
  "misread-texts": {
    level: "warning",
    cause:
      "Receivers mistook some vectors for those of other texts. It is a note if each kept its label, or its words apart from numbers.",
    remedy: "Align encoders that differ, or write `payload: text` without alignment.",
  },
  "mixed-encoders": {
    level: "note",
    cause: "The nodes encode texts with different encoders.",
    remedy: "Read `understoodShare` beside the PDR.",
  },
  "foreign-texts": {
    level: "warning",
    cause: "The texts seem not to be in the encoder's language.",
    remedy: "Use the encoder `letter-grams`, which compares spelling in any language.",
  },
  "native-backend": {
    level: "note",
    cause: "The native back end's last bits, and so the digests, differ between machines.",
    remedy: "Use the default back end to compare digests.",
  },
  "accelerator-unfit": {
    level: "warning",
    cause: "The accelerator cannot run these weights.",
    remedy: "Use `weights: ternary`, or another accelerator.",
  },
  "windows-dropped": {
    level: "warning",
    cause: "Processors cannot keep up with the signal.",
    remedy: "Raise `sensor.every`, or use a smaller model or faster hardware.",
  },
  "model-exceeds-memory": {
    level: "warning",
    cause: "A machine reads its part of a language model from disk for every token.",
    remedy: "Use a smaller model or more machines.",
  },
  "slow-sensor": {
    level: "warning",
    cause: "The report interval is shorter than the sampling period.",
    remedy: "Shorten `sensor.every`.",
  },
  "interval-raised": {
    level: "warning",
    cause: "Meshtastic's public channel raises a configured interval.",
    remedy: "Set `publicChannel: false`.",
  },
  "interval-scaled": {
    level: "note",
    cause: "Meshtastic lengthens its intervals in a large mesh.",
    remedy: "`scaleIntervals: false` keeps them.",
  },
  "two-roles": {
    level: "warning",
    cause: "A node is listed under two roles.",
    remedy: "List it once.",
  },
  "leaf-repeaters": {
    level: "warning",
    cause: "Listed repeaters are leaves.",
    remedy: "Also list them in `nodes.mains` or `nodes.relays`.",
  },
  "random-repeaters": {
    level: "warning",
    cause: "Repeaters are chosen at random.",
    remedy: "List them in `repeaters`.",
  },
  children: {
    level: "warning",
    cause: "More sleeping children share a parent than real stacks accept.",
    remedy: "Raise `nodes.gateways`.",
  },
  friends: {
    level: "note",
    cause: "More Low Power nodes share a Friend than Zephyr accepts by default.",
    remedy: "Raise `BT_MESH_FRIEND_LPN_COUNT` in the firmware, or add Friends.",
  },
  "replay-list": {
    level: "note",
    cause: "More nodes publish than Zephyr's replay list holds by default.",
    remedy: "Raise `BT_MESH_CRPL` in the firmware.",
  },
  "fair-use": {
    level: "note",
    cause: "Devices exceed the fair use policy of The Things Network.",
    remedy: "Send less, or use a private network.",
  },
  "congestion-window": {
    level: "warning",
    cause: "A stream exceeds what a congestion window, which is not modelled, would allow.",
    remedy: "Send less.",
  },
  "texts-waiting": {
    level: "warning",
    cause: "The run ends while a burst of texts waits for the encoder.",
    remedy: "Lengthen `duration`, or use a faster encoder.",
  },
  "hypothetical-weights": {
    level: "warning",
    cause: "A float model is charged the cost of ternary weights.",
    remedy:
      "Use `weights: int8`, or `minilm` or `sentence`, which are rounded. If a result folder stores float vectors, run the original scenario.",
  },
  "size-unstated": {
    level: "warning",
    cause: "The processor may have to load a model whose size is not stated.",
    remedy: "Set `encoder.size`.",
  },
  "weights-reloaded": {
    level: "warning",
    cause:
      "The weights of the encoder's network exceed what the processor keeps, or the board's flash beside a chip that keeps nothing. They are loaded from external memory for every sample.",
    remedy: "Use a smaller model, a larger board, or an accelerator that `keeps` more.",
  },
  "table-memory": {
    level: "warning",
    cause: "The encoder's lookup table leaves less than a quarter of the board's flash to the firmware.",
    remedy: "Lower the encoder's `pieces`, or use a board with more flash.",
  },
} as const satisfies CodeTable;
