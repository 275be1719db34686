/**
 * The interface between a MAC and its transceiver, for IEEE 802.15.4 and LoRa. Built-in TSCH, custom protocols (`host.phy`) and firmware
 * (`resonance-radio.h`) all use it. There is no back-off, acknowledgement, retry or duty-cycle limit below it.
 * Times are microseconds since the node's boot, on its drifting clock.
 */

/** As a time: now or, for a transmission, after the radio's turnaround. */
export const AT_ONCE = 0;
export const NEVER = Number.POSITIVE_INFINITY;

/** The centre frequency of an IEEE 802.15.4 channel from 11 to 26. */
export const channelKhz = (channel: number): number => 2_405_000 + 5000 * (channel - 11);

/** A transceiver starts with the scenario's `radio` settings. */
export interface PhyConfig {
  readonly frequencyKhz: number;
  readonly powerDbm: number;
  // LoRa only.
  readonly spreadingFactor?: number;
  /** The denominator of the rate: 5 to 8. */
  readonly codingRate?: number;
  readonly syncWord?: number;
  readonly bandwidthHz?: number;
  readonly preambleSymbols?: number;
  readonly isIqInverted?: boolean;
}

/** A frame that arrived intact. */
export interface PhyFrame {
  /** As transmitted, without the CRC. They are shared by all receivers and must not be modified. */
  readonly bytes: Uint8Array;
  /** The end of its start-of-frame delimiter, or of LoRa's preamble. */
  readonly syncUs: number;
  /** Of this frame, with its fade. */
  readonly rssiDbm: number;
  readonly snrDb: number;
}

export interface PhyStatus {
  /** Also while a transmission is scheduled. */
  readonly isSending: boolean;
  readonly isReceiving: boolean;
  /** The results of the latest {@link Phy.sense}. */
  readonly sawPreamble: boolean;
  readonly peakDbm: number;
}

/** The addresses that an IEEE 802.15.4 transceiver accepts besides broadcasts, as their bytes appear in a frame. */
export interface PhyFilter {
  readonly pan?: Uint8Array;
  readonly shortAddress?: Uint8Array;
  readonly longAddress?: Uint8Array;
}

/** A transceiver. It is off at boot. A call returns false, and changes nothing, if the radio cannot do it or a frame is being sent. */
export interface Phy {
  /** The kind of transceiver. */
  readonly radio: "ieee802154" | "lora";
  /** The longest frame, without the CRC. */
  readonly maxFrameBytes: number;
  /** The least time from {@link transmit} to the preamble. */
  readonly turnaroundUs: number;
  /** µs since the node's boot, on its drifting clock. All times of the transceiver are on this scale. */
  micros(): number;
  /** Changes the given settings, and aborts a reception in progress. */
  configure(config: Partial<PhyConfig>): boolean;
  /**
   * Replaces the listening window. A frame that has begun by `untilUs` is received to its end. `(AT_ONCE, NEVER)` is on and
   * `(NEVER, NEVER)` is off. After a transmission, the radio returns to this state.
   */
  listen(fromUs: number, untilUs: number): boolean;
  /** Puts the bytes on the air unchanged, with preamble, PHY header and CRC. The preamble starts at `atUs`, at least the turnaround ahead. */
  transmit(frame: Uint8Array, atUs: number): boolean;
  /** Measures the channel for that long, with the receiver on; with 0, {@link status} has the present level at once. */
  sense(forUs: number): boolean;
  /** Whether it is sending or receiving, and the results of the latest {@link sense}. */
  status(): PhyStatus;
  /** A frame's time on air with the present settings, including preamble, PHY header and CRC. */
  airtimeUs(frameBytes: number): number;
  /** Frames for other addresses then end without a frame. Omitted addresses all pass. Returns false on LoRa. */
  filter(filter: PhyFilter): boolean;
}

/** What a transceiver reports to its MAC. It never does so from within a call of {@link Phy}. */
export interface PhyEvents {
  /** It has synchronised to a frame. Reported at the frame's `syncUs`, and only to a MAC that has this handler. */
  onRxStart?(): void;
  /** A reception has ended; without a frame if it was damaged or filtered. */
  onRxEnd?(frame: PhyFrame | undefined): void;
  /** A transmission has ended. */
  onTxEnd?(): void;
  /** A measurement of more than 0 µs has ended. */
  onSensed?(peakDbm: number, sawPreamble: boolean): void;
}
