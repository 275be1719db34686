/** The Wi-Fi MAC alone: stations that send frames back to back to an access point. */
import { deriveKey, RngKeyArray, streamKey } from "../../../../models/base/random.ts";
import { Kernel } from "../../../../sim/kernel/kernel.ts";
import { RADIO_MODE } from "../../../../sim/net/air/channel-types.ts";
import { buildRowsFromLinks } from "../../../../sim/net/air/power-rows.ts";
import { WifiMac } from "../../../../sim/radio/wifi/mac.ts";
import { type WifiRateName, wifiRates } from "../../../../sim/radio/wifi/rates.ts";

export const ACCESS_POINT = 0;

export interface NetworkOptions {
  readonly stations?: number;
  readonly rate?: WifiRateName;
  readonly seed?: string;
  readonly retries?: number;
  readonly isAccessPointOn?: boolean;
  /** By node: when it queues its first frame, the length of its frames, and when it fails. */
  readonly startUs?: (node: number) => number;
  readonly bytes?: (node: number) => number;
  readonly failsUs?: (node: number) => number | undefined;
  /** Symmetric; `undefined` for no link. */
  readonly linkDbm?: (one: number, other: number) => number | undefined;
  /** These two make the MAC deliberately faulty: another CWmin, and any change to its private parts. */
  readonly window?: number;
  sabotage?(mac): void;
}

/** Each station sends `frames` frames. Returns the data frames and ACKs in the order of their starts, and each node's send outcomes. */
export function runNetwork({ frames, ...options }: NetworkOptions & { frames: number }) {
  const { stations = 1, isAccessPointOn = true, seed = "dcf", retries = 7 } = options;
  const { startUs = () => 0, bytes = () => 100, linkDbm = () => -60 } = options;
  const rate = { ...wifiRates[options.rate ?? "1 Mbit/s"], ...(options.window && { window: options.window }) };
  const nodes = Array.from({ length: stations + 1 }, (_, node) => node);
  const neighbours = nodes.map((node) => nodes.filter((other) => other !== node && linkDbm(node, other) !== undefined));
  const { captureDb } = rate.layer;
  const rows = buildRowsFromLinks({
    graph: { order: nodes.length, neighbours },
    receivedDbm: neighbours.map((others, node) => others.map((other) => linkDbm(node, other)!)),
    noiseDbm: () => -94,
    lockThresholdDb: captureDb,
  });
  const keys = new RngKeyArray(nodes.length, (node) => deriveKey(streamKey(seed, "mac-backoff"), String(node)));
  const kernel = new Kernel();
  const onAir: { node: number; atUs: number; endUs: number; attempt: number; isReceived: boolean }[] = [];
  const outcomes = nodes.map((): string[] => []);
  const left = nodes.map(() => frames);
  const sendNext = (node: number) => {
    if (node === ACCESS_POINT || left[node]!-- <= 0) return;
    mac.push(node, ACCESS_POINT, new Uint8Array(bytes(node)), 0);
    mac.proceed(node);
  };
  const mac: WifiMac = new WifiMac(
    {
      kernel,
      rate,
      air: { rows, frameErrorKeys: keys, lockThresholdDb: captureDb, ccaAboveNoiseDb: captureDb },
      backoffKeys: keys,
      queueFrames: 1,
      txParametersOf: (_node, _to, frame) => ({ bytes: frame.length, retries }),
    },
    {
      deliver: () => {},
      sendEnded: (node, _token, outcome) => void outcomes[node]!.push(outcome),
      outcome: (_receiver, transmitter, outcome) => {
        if (outcome === "received") onAir.findLast(({ node }) => node === transmitter)!.isReceived = true;
      },
      setTransmitting: () => {},
      frameOnAir: (node, airtimeUs) => {
        const atUs = kernel.nowUs;
        onAir.push({ node, atUs, endUs: atUs + airtimeUs, attempt: mac.missedAcks[node]!, isReceived: false });
      },
      onReady: sendNext,
    },
  );
  options.sabotage?.(mac);
  const startKind = kernel.register("start", sendNext);
  const failKind = kernel.register("fail", (node) => {
    left[node] = 0;
    mac.clear(node);
    mac.switchOff(node, RADIO_MODE.down);
  });
  for (const node of nodes) {
    if (node !== ACCESS_POINT || isAccessPointOn) mac.switchOn(node);
    kernel.schedule(startUs(node), node, startKind);
    const failsUs = options.failsUs?.(node);
    if (failsUs !== undefined) kernel.schedule(failsUs, node, failKind);
  }
  kernel.runUntil(1e9);
  return { onAir, sent: onAir.filter(({ node }) => node !== ACCESS_POINT), outcomes, keys, rate };
}
