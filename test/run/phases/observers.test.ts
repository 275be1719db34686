// A library user can observe a run through the callbacks in CALLBACKS. Their events must add up to the metrics, arrive in time order
// and not affect the run. The scenarios have four sensors and 25 % frame loss, and cover every radio and MAC mode. A strobe is a
// frame with its copies, as low-power listening repeats it.
import { describe, expect, it } from "vitest";
import { loadScenario, run } from "../../../src/index.ts";
import { observing } from "../../../src/run/phases/observers.ts";
import { hasKind, ifKind } from "../../support/kinds.ts";
import { fileOfShipped, runText } from "../../support/scenarios.ts";

const CALLBACKS = ["frame", "reception", "drop", "delivery", "energy"];
const FIELD = { count: 4, placement: { kind: "grid", spacing: "15 m", columns: 2 }, bootSpread: "1 s" };
const BASE = {
  title: "Observed",
  duration: "2 min",
  nodes: FIELD,
  channel: { loss: 0.25 },
  sensor: { kind: "vibration", every: "5 s" },
  encoder: { kind: "level-hdc", dimensions: 384, range: ["20 Hz", "80 Hz"] },
  protocols: { mqtt: { qos: 1 } },
};
const FLOOD = { resonance: { threshold: 0 } };
const radio = (settings, rest = {}) => ({ ...BASE, radio: settings, ...rest });
const wpan = (listening, rest) => radio({ kind: "ieee802154", listening }, rest);
const links = (link, rest = {}, medium = "point-to-point") => {
  const { channel, ...base } = BASE;
  const topology = { kind: "ring", medium, link: { loss: 0.25, ...link } };
  return { ...base, duration: "30 s", nodes: { count: 4, bootSpread: "1 s" }, topology, ...rest };
};
const SLOW = { latency: ["1 ms", "8 s"] };
const LORAWAN = {
  duration: "30 min",
  sensor: { kind: "vibration", every: "20 s" },
  protocols: { lorawan: { confirmed: true } },
};

const SCENARIOS = {
  "always on": wpan("always-on", { security: "link" }),
  polling: wpan({ kind: "sleepy-leaf" }),
  csl: wpan({ kind: "csl" }),
  strobes: wpan("lpl", { duration: "40 s", protocols: { mqtt: {}, ...FLOOD } }),
  "a battery that runs out": wpan("lpl", { duration: "40 s", battery: { kind: "linear", capacity: "0.005 mAh" } }),
  "LoRa with retries": radio({ kind: "lora", retries: 2 }, { protocols: { "mqtt-sn": {} } }),
  LoRaWAN: radio({ kind: "lora", region: "us915" }, LORAWAN),
  "Wi-Fi": radio({ kind: "wifi" }, { duration: "30 s", protocols: { mqtt: {}, ...FLOOD } }),
  Bluetooth: radio({ kind: "ble" }, { protocols: { "bluetooth-mesh": {} } }),
  "instant links": links(SLOW, { protocols: FLOOD }),
  "shared links": links(SLOW, { protocols: FLOOD }, "broadcast"),
  "queued links": links(
    { latency: ["1 ms", "90 ms"], bitRate: "50 kbit/s", retries: 2 },
    { protocols: { mqtt: {}, ...FLOOD } },
  ),
  ...(hasKind("switched") && { "switched links": links({ kind: "switched", loss: undefined }, { protocols: FLOOD }) }),
};

/** Each protocol's result and events; `all` holds them in the order of the calls. */
function observe(scenario) {
  const logs = {};
  const observers = ({ protocol }) => {
    const log = { all: [], ends: 0, ...Object.fromEntries(CALLBACKS.map((name) => [name, []])) };
    logs[protocol] = log;
    const record = (name) => [name, (event) => log[name].push(event) && log.all.push(event)];
    return { ...Object.fromEntries(CALLBACKS.map(record)), end: () => log.ends++ };
  };
  const { protocols } = runText(JSON.stringify(scenario), [], { observe: observing(observers) });
  return Object.entries(protocols).map(([name, result]) => ({ name, result, ...logs[name] }));
}
const cache = new Map();
const observed = (name) => cache.get(name) ?? cache.set(name, observe(SCENARIOS[name])).get(name);
const sum = (events, field) => events.reduce((total, event) => total + event[field], 0);

/** The names of the consistency checks that a log fails. */
function mismatches({ result: { metrics }, all, ends, frame, reception, drop, delivery, energy }) {
  const losses = {};
  for (const { outcome } of [...reception, ...drop])
    if (outcome !== "received") losses[outcome] = (losses[outcome] ?? 0) + 1;
  const drawnJ = sum(
    energy.filter((one) => one.isBatteryPowered),
    "energyJ",
  );
  const sent = new Set(frame);
  const isFor = ({ frame, receiver, atUs }) =>
    sent.has(frame) && frame.atUs <= atUs && (frame.destination ?? receiver) === receiver;
  const holds = {
    frames: new Set(frame.map(({ id }) => id)).size === metrics.framesOnAir && frame.length === metrics.framesOnAir,
    copies: frame.filter(({ copy }) => copy > 0).length === metrics.copiesOnAir,
    bytes: sum(frame, "onAirBytes") === metrics.bytesOnAir,
    airtime: sum(frame, "airtimeUs") / 1e6 === metrics.airtimeS,
    losses: Object.keys({ ...losses, ...metrics.losses }).every(
      (why) => (losses[why] ?? 0) === (metrics.losses[why] ?? 0),
    ),
    receivers: reception.every(isFor),
    deliveries: delivery.length === metrics.deliveries,
    energy: Math.abs(drawnJ - metrics.energyJ) <= 1e-9 * metrics.energyJ,
    order: all.every((event, i) => i === 0 || all[i - 1].atUs <= event.atUs),
    end: ends === 1,
  };
  return Object.keys(holds).filter((name) => !holds[name]);
}

describe.each(Object.keys(SCENARIOS))("%s", (scenarioName) => {
  it("events add up to the metrics, and the result is that of an unobserved run", () => {
    const plain = runText(JSON.stringify(SCENARIOS[scenarioName])).protocols;
    for (const log of observed(scenarioName)) {
      expect(log.reception.length).toBeGreaterThan(5);
      expect(mismatches(log)).toEqual([]);
      expect(log.result).toEqual(plain[log.name]);
    }
  });
});

it("the consistency checks fail for a log with deliberately missing or misordered events", () => {
  const [log] = observed("strobes");
  expect(mismatches({ ...log, frame: log.frame.filter(({ copy }) => copy === 0) })).toEqual([
    "frames",
    "copies",
    "bytes",
    "airtime",
  ]);
  expect(mismatches({ ...log, all: log.frame.toSorted((a, b) => a.id - b.id) })).toEqual(["order"]);
  expect(mismatches({ ...log, energy: log.energy.slice(50), delivery: [], reception: [] })).toEqual([
    "losses",
    "deliveries",
    "energy",
  ]);
});

it.each(["instant links", "shared links", "queued links", ...ifKind("switched", "switched links")])(
  "on %s each frame has its own outcome",
  (scenarioName) => {
    const { frame, reception } = observed(scenarioName).at(-1);
    const pairs = new Set(reception.map(({ frame, receiver }) => `${frame.id} ${receiver}`));
    expect(pairs.size).toBe(reception.length);
    const answered = new Set(reception.map(({ frame }) => frame));
    // The run lasts 30 s and latency is at most 8 s, so later frames may still be in flight.
    expect(frame.filter((one) => one.atUs < 21e6 && !answered.has(one))).toEqual([]);
    expect(reception.every(({ rssiDbm }) => rssiDbm === undefined)).toBe(true);
  },
);

it.each(["always on", "polling", "strobes", "LoRa with retries", "Wi-Fi", "queued links"])(
  "%s: a retry has the payload of the previous attempt and the next attempt number",
  (scenarioName) => {
    const latest = new Map();
    let retries = 0;
    for (const frame of observed(scenarioName)[0].frame.filter(({ type, copy }) => type !== "ack" && copy === 0)) {
      const key = `${frame.sender} ${frame.destination}`;
      if (frame.attempt > 1) {
        retries++;
        expect(frame.attempt - 1).toEqual(latest.get(key).attempt);
        expect(frame.payload).toEqual(latest.get(key).payload);
      }
      latest.set(key, frame);
    }
    expect(retries).toBeGreaterThan(0);
  },
);

it("polls have sequence numbers, and an ACK echoes the number and sets the frame-pending bit", () => {
  const [{ frame }] = observed("polling");
  const latest = new Map();
  const announced = new Set();
  for (const one of frame) {
    if (one.type === "ack") {
      expect(one.sequence).toBe(latest.get(one.destination).sequence);
      if (one.isFramePending) announced.add(one.destination);
      continue;
    }
    if (one.type === "poll" && one.attempt === 1) expect(one.sequence).not.toBe(latest.get(one.sender)?.sequence);
    // The parent has address 1, and sends only to children for which it has announced a frame.
    if (one.senderAddress === 1) expect(announced).toContain(one.destination);
    latest.set(one.sender, one);
  }
  expect(frame.filter(({ type }) => type === "poll").length).toBeGreaterThan(20);
});

it("frames carry their encapsulation, payload format and security overhead", () => {
  /** The distinct frames of a protocol, as "type encapsulation payloadFormat securityBytes". */
  const kinds = (scenarioName, { protocolIndex = 0 } = {}) => {
    const frames = observed(scenarioName)[protocolIndex].frame;
    const described = frames.map((one) => `${one.type} ${one.encapsulation} ${one.payloadFormat} ${one.securityBytes}`);
    return [...new Set(described)].sort();
  };
  expect(kinds("always on")).toEqual(["ack wpan 6lowpan 0", "data wpan 6lowpan 10"]);
  expect(kinds("LoRaWAN")).toEqual(["data lora-phy lorawan 0"]);
  expect(kinds("Bluetooth")).toEqual(["data le-advertising protocol 0"]);
  expect(kinds("Wi-Fi")).toEqual(["ack wlan 6lowpan 0", "data ip 6lowpan 0"]);
  expect(kinds("Wi-Fi", { protocolIndex: 1 })).toContain("data wlan 6lowpan 0");
});

it("LoRaWAN frames use the region's channels, and ADR lowers the RSSI", () => {
  const [{ frame, reception }] = observed("LoRaWAN");
  const uplinksHz = new Map();
  for (const { sender, destination, lora } of frame) {
    if (!lora.isDownlink) uplinksHz.set(sender, lora.frequencyHz);
    else {
      // US915: the RX1 channels are 600 kHz apart, three times the uplink spacing; RX2 is at 923.3 MHz.
      const rx1Hz = 923.3e6 + 3 * (uplinksHz.get(destination) - 903.9e6);
      expect([Math.round(rx1Hz), 923.3e6]).toContain(lora.frequencyHz);
    }
  }
  // Eight uplink and eight downlink channels.
  expect(new Set(frame.map(({ lora }) => lora.frequencyHz)).size).toBe(16);
  const uplinks = reception.filter(({ frame }) => frame.sender === "node-1");
  expect(uplinks.at(-1).rssiDbm).toBeLessThan(uplinks[0].rssiDbm - 10);
});

it("the reported SNR includes the fading that determines the outcome", () => {
  const nodes = { count: 1, placement: { kind: "line", spacing: "40 m" } };
  const channel = {
    pathLoss: { kind: "log-distance", exponent: 3, shadowing: "0 dB" },
    fading: { kind: "rician", kFactor: "-40 dB" },
  };
  const [{ reception }] = observe(wpan("always-on", { nodes, channel, duration: "20 min" }));
  const snrs = (outcome) => reception.filter((one) => one.outcome === outcome).map(({ snrDb }) => snrDb);
  expect(snrs("below-sensitivity").length).toBeGreaterThan(5);
  // Noise loses no frame above 2 dB, and no receiver locks below -5 dB.
  expect(Math.max(...snrs("below-sensitivity"))).toBeLessThan(2);
  expect(Math.min(...snrs("received"))).toBeGreaterThan(-5);
});

it("events after the warm-up add up to the metrics", () => {
  const [log] = observe(wpan("always-on", { warmup: "31 s" }));
  const after = (events, field = "atUs") => events.filter((event) => event[field] >= 31e6);
  const { frame, reception, drop, delivery, energy } = log;
  const measured = {
    reception: after(reception).filter((one) => one.frame.atUs >= 31e6),
    drop: after(drop),
    frame: after(frame),
  };
  expect(
    mismatches({ ...log, ...measured, delivery: after(delivery, "publishedUs"), energy: after(energy, "fromUs") }),
  ).toEqual([]);
  expect(mismatches({ ...log, frame, energy })).toContain("energy");
});

describe("the library's run", () => {
  /** A shipped example scenario that uses a user-defined radio or protocol. */
  const own = (name) => loadScenario(fileOfShipped(`own/${name}`), { set: ["duration=10 min", "warmup=0 s"] });

  it("observes a user's radio", () => {
    const frames = {};
    const observers = ({ protocol, nodes }) => {
      frames[protocol] = 0;
      return {
        frame({ encapsulation, sender }) {
          if (encapsulation === "opaque" && nodes.includes(sender)) frames[protocol]++;
        },
      };
    };
    const { protocols } = run(own("my-radio"), { observers }).result;
    for (const [name, { metrics }] of Object.entries(protocols)) expect(frames[name]).toBe(metrics.framesOnAir);
  });

  it.each(["frame", "end"])(
    "propagates an exception from %s without attributing it to the user's protocol",
    (callback) => {
      const error = new Error("The disk is full.");
      const fail = () => {
        throw error;
      };
      const scenario = own("my-protocol");
      for (const observers of [fail, () => ({ [callback]: fail })])
        expect(() => run(scenario, { observers })).toThrow(error);
    },
  );

  it("rejects observers without a valid callback, and lists the callbacks", () => {
    const frame = () => {};
    for (const observers of [{ frame }, () => ({ frames: frame }), () => [{ frame }], async () => ({ frame })])
      expect(() => run(own("my-protocol"), { observers })).toThrow(CALLBACKS.join(", "));
  });
});
