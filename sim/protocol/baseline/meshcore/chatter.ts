/**
 * MeshCore background traffic: adverts (name, position, key) and users' channel texts.
 * Source: meshcore-dev/MeshCore v1.17.1 (commit d929643), examples/simple_repeater/MyMesh.cpp.
 */
import type { Host, PlainData } from "../../../host.ts";
import { PeriodicTimer, exponentialGap } from "../recurrence.ts";
import { encodeAdvert, encodeText } from "./contents.ts";
import { type OutgoingPacket, PRIORITY } from "./outgoing.ts";
import { TYPE } from "./packet.ts";

export interface BackgroundTrafficSettings {
  /** Intervals of flooded and zero-hop adverts, µs; `undefined` for none. */
  readonly advertUs: number | undefined;
  readonly localAdvertUs: number | undefined;
  /** Mean time between texts, µs, and their length. */
  readonly textUs: number | undefined;
  readonly textBytes: number;
}

interface BackgroundTrafficState {
  readonly serial: number;
  readonly recurrences: readonly PlainData[];
}

const TIMERS = { advert: 4, localAdvert: 5, text: 6 } as const;

export class BackgroundTraffic {
  readonly #host: Host;
  readonly #number: number;
  readonly #textBytes: number;
  readonly #recurrences: { readonly [name in keyof typeof TIMERS]: PeriodicTimer | undefined };
  #serial: number;

  constructor(host: Host, number: number, settings: BackgroundTrafficSettings, state?: PlainData) {
    const saved = state as unknown as BackgroundTrafficState | undefined;
    const every = (timer: number, us: number | undefined, before: PlainData | undefined) =>
      us === undefined ? undefined : new PeriodicTimer(host, timer, () => us, before ?? undefined);
    const [advert, localAdvert, text] = saved?.recurrences ?? [];
    this.#host = host;
    this.#number = number;
    this.#textBytes = settings.textBytes;
    this.#recurrences = {
      advert: every(TIMERS.advert, settings.advertUs, advert),
      localAdvert: every(TIMERS.localAdvert, settings.localAdvertUs, localAdvert),
      text: every(TIMERS.text, settings.textUs, text),
    };
    this.#serial = saved?.serial ?? 0;
  }

  start(): void {
    const { advert, localAdvert, text } = this.#recurrences;
    advert?.start();
    localAdvert?.start();
    text?.start(exponentialGap);
  }

  /** Returns the packet due on this timer, if any. */
  onTimer(timer: number): OutgoingPacket | undefined {
    const { advert, localAdvert, text } = this.#recurrences;
    if (timer === TIMERS.text && text?.isDue() === true) {
      text.restart(exponentialGap(this.#host.random()));
      const payload = encodeText(this.#number, ++this.#serial, this.#textBytes);
      return { content: { type: TYPE.groupText, payload }, priority: PRIORITY.flood };
    }
    if (timer === TIMERS.advert && advert?.isDue() === true) {
      advert.restart();
      return { content: this.#advert(), priority: PRIORITY.advert };
    }
    if (timer === TIMERS.localAdvert && localAdvert?.isDue() === true) {
      localAdvert.restart();
      return { content: this.#advert(), path: [], priority: PRIORITY.direct };
    }
    return undefined;
  }

  snapshot(): PlainData {
    const { advert, localAdvert, text } = this.#recurrences;
    const recurrences = [advert, localAdvert, text].map((one) => one?.snapshot() ?? null);
    return { serial: this.#serial, recurrences };
  }

  #advert(): OutgoingPacket["content"] {
    return { type: TYPE.advert, payload: encodeAdvert(this.#number, this.#host.name, ++this.#serial) };
  }
}
