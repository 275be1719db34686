/** Pool of the frames in flight, stored in typed arrays so that steady state allocates nothing. */
import { FrameBufferPool } from "./frame-buffers.ts";

const NO_BYTES: Uint8Array = new Uint8Array(0);
const NONE = -1;
/**
 * Words of a flight: sender (or next free flight), pending arrivals, frame length if its buffer is pooled (otherwise 0), and message ID.
 */
const FLIGHT_WORDS = 4;
const ARRIVALS = 1;
const BUFFER_BYTES = 2;
const MESSAGE = 3;

export class FlightPool {
  private readonly frames: Uint8Array[] = [];
  private words = new Int32Array(64 * FLIGHT_WORDS);
  private firstFree = NONE;
  private readonly frameBuffers = new FrameBufferPool();

  /** Lends a frame buffer, which the next flight must use and which is freed with it. */
  buffer(bytes: number): Uint8Array {
    return this.frameBuffers.give(bytes);
  }

  /**
   * Starts a flight.
   * @param message ID of the message in the frame
   * @param references number of {@link release} calls that free it
   */
  allocate(sender: number, frame: Uint8Array, message: number, references: number): number {
    let flight = this.firstFree;
    if (flight === NONE) {
      flight = this.frames.push(frame) - 1;
      if (flight * FLIGHT_WORDS === this.words.length) this.grow();
    } else {
      this.firstFree = this.words[flight * FLIGHT_WORDS];
      this.frames[flight] = frame;
    }
    this.words[flight * FLIGHT_WORDS] = sender;
    this.words[flight * FLIGHT_WORDS + ARRIVALS] = references;
    this.words[flight * FLIGHT_WORDS + MESSAGE] = message;
    this.words[flight * FLIGHT_WORDS + BUFFER_BYTES] = this.frameBuffers.isGiven(frame) ? frame.length : 0;
    return flight;
  }

  senderOf(flight: number): number {
    return this.words[flight * FLIGHT_WORDS];
  }

  frameOf(flight: number): Uint8Array {
    return this.frames[flight];
  }

  messageOf(flight: number): number {
    return this.words[flight * FLIGHT_WORDS + MESSAGE];
  }

  release(flight: number): void {
    if (--this.words[flight * FLIGHT_WORDS + ARRIVALS] > 0) return;
    const bufferBytes = this.words[flight * FLIGHT_WORDS + BUFFER_BYTES];
    if (bufferBytes > 0) this.frameBuffers.takeBack(this.frames[flight], bufferBytes);
    this.frames[flight] = NO_BYTES;
    this.words[flight * FLIGHT_WORDS] = this.firstFree;
    this.firstFree = flight;
  }

  private grow(): void {
    const words = new Int32Array(this.words.length * 2);
    words.set(this.words);
    this.words = words;
  }
}
