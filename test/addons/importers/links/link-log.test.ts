// Measured link logs (LoRaWAN uplink logs, K7 traces, link tables) parsed into frames sent and received (`heard`) per link.
// In an uplink log, losses are inferred from gaps in the frame counter `fcnt`; the default device is "d" and the default gateway "g".

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { SettingError } from "../../../../models/base/setting-error.ts";
import { readLinkLog } from "../../../../src/addons/importers/links/link-log.ts";
import { k7 } from "../../../../src/addons/importers/mesh/kinds/k7.ts";
import { MeshText } from "../../../../src/addons/importers/mesh/mesh-format.ts";
import { parseLinkLog } from "../../../../src/input/links/link-tests.ts";
import { thrownBy } from "../../../input/support.ts";

const START_S = 1_700_000_000;
const range = (length, from = 0) => Array.from({ length }, (_, i) => from + i);
const sum = (samples, key) => samples.reduce((total, one) => total + one[key], 0);
// Per link: { "from>to": [frames sent, frames received] }.
const totals = ({ links }) =>
  Object.fromEntries(
    links.map(({ from, to, samples }) => [`${from}>${to}`, [sum(samples, "sent"), sum(samples, "heard")]]),
  );
const codes = ({ diagnostics }) => diagnostics.map(({ code }) => code);
const read = (text) => parseLinkLog(text, "test", readLinkLog);

/** Expects a SettingError whose message names the `facts`. */
function expectRefusal(parse: () => unknown, facts: RegExp) {
  const error = thrownBy(parse);
  expect(error).toBeInstanceOf(SettingError);
  expect(error.message).toMatch(facts);
}

/** Rows of an uplink log; `at` is in minutes. */
function uplinks(rows) {
  const line = ({ at, fcnt, device = "d", gateway = "g", dr = "DR5", power = 14, mhz = 868.1, rssi = -100, snr = 5 }) =>
    [START_S + at * 60, device, gateway, fcnt, dr, power, mhz, rssi, snr].join(",");
  return read(["time,device,gateway,fcnt,dr,tx_power,frequency,rssi,snr", ...rows.map(line)].join("\n"));
}
const counted = (counters) => uplinks(counters.map((fcnt) => ({ at: fcnt, fcnt })));

describe("an uplink log", () => {
  it("recovers the loss pattern in either row order and across a counter wrap", async () => {
    const patterns = fc.array(fc.boolean(), { maxLength: 16 });
    const property = fc.property(patterns, fc.constantFrom(0, 2 ** 16, 2 ** 32), fc.boolean(), (middle, wrap, flip) => {
      const pattern = [true, ...middle, true];
      const rows = pattern.flatMap((isHeard, at) => (isHeard ? { at, fcnt: wrap ? (wrap - 9 + at) % wrap : at } : []));
      const { samples } = uplinks(flip ? rows.toReversed() : rows).links[0];
      expect(samples.map(({ heard }) => heard === 1)).toEqual(pattern);
      expect(samples.map(({ timeUs }) => timeUs)).toEqual(pattern.map((_, at) => (START_S + at * 60) * 1e6));
    });
    await fc.assert(property, { seed: 1, numRuns: 60 });
  });

  it.each([
    // [case, first counter of five frames, first counter of the next five]; all ten frames are one minute apart.
    ["a restart", 500, 0],
    ["a restart that resembles a wrap", 60_000, 0],
    ["a jump", 500, 5000],
  ])("counts no loss at %s", (_, before, after) => {
    const log = uplinks([...range(5, before), ...range(5, after)].map((fcnt, at) => ({ at, fcnt })));
    expect([totals(log), codes(log)]).toEqual([{ "d>g": [10, 10] }, ["counter-resets"]]);
  });

  it("counts the same counter jump as an outage if enough time has passed", () => {
    // One counter step per minute: counters 500 to 5004 are 4505 frames sent.
    const log = counted([...range(5, 500), ...range(5, 5000)]);
    expect([totals(log), codes(log)]).toEqual([{ "d>g": [4505, 10] }, []]);
  });

  it("has a link from every device to every gateway", () => {
    const log = uplinks([
      { at: 0, fcnt: 0 },
      { at: 0, fcnt: 0, gateway: "h", snr: -3 },
      { at: 3, fcnt: 3, gateway: "h" },
      { at: 1, fcnt: 70, device: "e" },
    ]);
    expect(totals(log)).toEqual({ "d>g": [4, 1], "d>h": [4, 2], "e>g": [1, 1], "e>h": [1, 0] });
    expect(log.links[1].samples.map(({ signalDb }) => signalDb)).toEqual([-3, undefined, undefined, 5]);
  });

  it("counts a repeated uplink once", () => {
    const log = uplinks([0, 0.1, 1].map((at) => ({ at, fcnt: Math.floor(at) })));
    expect([totals(log), codes(log)]).toEqual([{ "d>g": [2, 2] }, ["left-out"]]);
  });

  it("does not count an uplink with another modulation as lost", () => {
    const log = uplinks(["DR5", "DR8", "DR5"].map((dr, at) => ({ at, fcnt: at, dr })));
    expect([totals(log), codes(log)]).toEqual([{ "d>g": [2, 2] }, ["left-out"]]);
  });

  it("assigns lost frames the preceding radio settings, and warns if those changed", () => {
    const log = uplinks([
      { at: 0, fcnt: 0, dr: "DR0" },
      { at: 2, fcnt: 2, power: 8 },
    ]);
    expect(log.links[0].samples.map((one) => [one.spreadingFactor, one.txPowerDbm])).toEqual([
      [12, 14],
      [12, 14],
      [7, 8],
    ]);
    expect(codes(log)).toEqual(["assumed"]);
  });

  it.each([
    // [data rate, MHz, spreading factor, bandwidth in Hz]; the frequency selects the region's data rate table.
    ["DR3", 868.1, 9, 125e3],
    ["3", 903.9, 7, 125e3],
    ["DR4", 903, 8, 500e3],
    ["SF10BW250", 868.1, 10, 250e3],
  ])("reads the rate %s at %d MHz", (dr, mhz, spreadingFactor, bandwidthHz) => {
    expect(uplinks([{ at: 0, fcnt: 1, dr, mhz }]).links[0].samples[0]).toMatchObject({ spreadingFactor, bandwidthHz });
  });

  it("requires only a frame counter column", () => {
    expect(totals(read("fcnt\n1\n2\n5\n"))).toEqual({ "device>gateway": [5, 3] });
  });

  const time = (i) => new Date((START_S + 60 * i) * 1000).toISOString();
  const servers = {
    "ChirpStack 3": (i, gateways) => ({
      ...{ devEUI: "d", fCnt: i, publishedAt: time(i), txInfo: { frequency: 868_100_000, dr: 3 }, object: { sf: 1 } },
      rxInfo: gateways.map((gatewayID) => ({ gatewayID, rssi: -110, loRaSNR: -4 })),
    }),
    "ChirpStack 4": (i, gateways) => ({
      ...{ time: time(i), deviceInfo: { deviceName: "x", devEui: "d" }, fCnt: i, dr: 3 },
      rxInfo: gateways.map((gatewayId) => ({ gatewayId, rssi: -110, snr: -4 })),
      txInfo: { frequency: 868_100_000, modulation: { lora: { bandwidth: 125_000, spreadingFactor: 9 } } },
    }),
    "The Things Stack": (i, gateways) => ({
      ...{ end_device_ids: { device_id: "d" }, received_at: time(i) },
      uplink_message: {
        ...{ f_cnt: i, decoded_payload: { snr: 99 } },
        rx_metadata: gateways.map((id) => ({ gateway_ids: { gateway_id: id }, timestamp: 7, rssi: -110, snr: -4 })),
        settings: { data_rate: { lora: { bandwidth: 125_000, spreading_factor: 9 } }, frequency: "868100000" },
      },
    }),
    Helium: (i, gateways) => ({
      ...{ dev_eui: "d", fcnt: i, name: "x", reported_at: Date.parse(time(i)) },
      hotspots: gateways.map((name) => ({ name, rssi: -110, snr: -4, spreading: "SF9BW125", frequency: 868.1 })),
    }),
  };
  it.each(Object.entries(servers))("is read from %s, as lines or as a list", (_, message) => {
    const messages = [message(1, ["g", "h"]), { status: "no uplink" }, message(3, ["h"])];
    for (const text of [messages.map((one) => JSON.stringify(one)).join("\n"), JSON.stringify(messages, null, 2)]) {
      const log = read(text);
      expect(totals(log)).toEqual({ "d>g": [3, 1], "d>h": [3, 2] });
      const timeUs = (START_S + 60) * 1e6;
      expect(log.links[0].samples[0]).toMatchObject({ signalDb: -4, spreadingFactor: 9, bandwidthHz: 125e3, timeUs });
    }
  });

  const lines = (events) => read(events.map((one) => JSON.stringify(one)).join("\n"));
  const stack = servers["The Things Stack"];

  it.each([
    ["The Things Stack", { end_device_ids: { device_id: "d" }, downlink_sent: { f_cnt: 90 } }],
    ["The Things Stack", { ...stack(90, ["test"]), simulated: true }],
    ["ChirpStack 3", { devEUI: "d", fCnt: 90, gatewayID: "x", txInfo: { frequency: 869_525_000 } }],
    ["ChirpStack 3", { devEUI: "d", fCnt: 90, acknowledged: true }],
    ["ChirpStack 3", { devEUI: "d", rxInfo: [{ gatewayID: "x", rssi: -90 }] }],
    ["ChirpStack 4", { deviceInfo: { devEui: "d" }, gwRxInfo: [{ gatewayId: "x", rssi: -90 }] }],
    ["The Things Stack", { uplink_message: { f_cnt: 90, rx_metadata: [{ relay: { device_id: "r" } }] } }],
    ["Helium", { ...servers.Helium(0, ["x"]), type: "join" }],
  ])("of %s skips events that are no uplinks (%#)", (server, event) => {
    const log = lines([servers[server](1, ["g"]), event, servers[server](2, ["g"])]);
    expect([totals(log), codes(log)]).toEqual([{ "d>g": [2, 2] }, ["left-out"]]);
  });

  it("ignores a device's tags", () => {
    const deviceInfo = { devEui: "d", tags: { gateway: "north", frequency: "10min" } };
    expect(lines([1, 2].map((i) => ({ ...servers["ChirpStack 4"](i, ["g", "h"]), deviceInfo }))).gateways).toEqual([
      "g",
      "h",
    ]);
  });

  it("tells gateways behind Packet Broker apart, and warns of unnamed ones", () => {
    const message = stack(1, ["packetbroker", "packetbroker", "packetbroker"]);
    message.uplink_message.rx_metadata[0].packet_broker = { forwarder_gateway_id: "roof" };
    message.uplink_message.rx_metadata[1].packet_broker = { forwarder_gateway_eui: "AA01" };
    const log = lines([message, stack(2, ["roof"])]);
    expect([log.gateways, codes(log)]).toEqual([["roof", "AA01", "packetbroker"], ["assumed"]]);
  });

  it("restores the zeros that ChirpStack 4 and normalized uplinks omit", () => {
    const normalized = (i, gateways) => {
      const { uplink_message, ...rest } = stack(i, gateways);
      return { ...rest, uplink_normalized: uplink_message };
    };
    for (const message of [servers["ChirpStack 4"], normalized]) {
      const first = JSON.parse(JSON.stringify(message(0, ["g"])), (key, value) =>
        /^(f_?cnt|snr)$/iu.test(key) ? undefined : value,
      );
      expect(lines([first, message(1, ["g"])]).links[0].samples.map(({ signalDb }) => signalDb)).toEqual([0, -4]);
    }
  });

  it.each([
    // [case, each gateway's time for frame i, warning codes]
    ["one gateway has no GPS", (i) => [null, time(i)], []],
    ["clocks differ", (i) => [time(i), time(i + 0.3)], []],
    ["a frame has no time", (i) => [null, i === 3 ? null : time(i)], ["assumed"]],
  ])("keeps the frames of ChirpStack 3 together if %s", (_, times, diagnostics) => {
    const log = lines(
      [1, 2, 3, 5].map((fCnt) => ({
        ...{ devEUI: "d", fCnt },
        rxInfo: times(fCnt).map((time, k) => ({ gatewayID: "gh"[k], time, rssi: -110 })),
      })),
    );
    expect([totals(log), codes(log)]).toEqual([{ "d>g": [5, 4], "d>h": [5, 4] }, diagnostics]);
  });

  it("ignores a gateway's free-form metadata", () => {
    const [chirp, things] = [servers["ChirpStack 4"](1, ["g"]), stack(1, ["g"])];
    chirp.rxInfo[0].metadata = things.uplink_message.rx_metadata[0].advanced = { tx_power: "27" };
    for (const event of [chirp, things]) expect(lines([event]).links[0].samples[0].txPowerDbm).toBeUndefined();
  });

  it("takes Helium's single-precision frequency for the same channel", () => {
    const message = servers.Helium(1, ["g", "h"]);
    message.hotspots[0].frequency = Math.fround(868.1);
    expect(totals(lines([message, servers.Helium(2, ["g", "h"])]))).toEqual({ "d>g": [2, 2], "d>h": [2, 2] });
  });

  it.each(["\u221290,-3", "0,-3", "-90 dBm,-128"])("reads the levels %s as a link table does", (levels) => {
    const [log, table] = ["fcnt", "pdr"].map((column) =>
      read(`device,gateway,${column},sf,tx_power,distance_km,rssi,snr\nd,g,1,9,8,2,${levels}\ne,g,1,9,8,2,-70,9\n`),
    );
    expect(log.links[0].samples).toEqual([{ ...table.links[0].samples[0], sent: 1, heard: 1 }]);
  });

  it("restores the counter and SNR of 0 that The Things Stack omits", () => {
    const first = stack(0, ["g"]);
    first.uplink_message.f_cnt = undefined;
    first.uplink_message.last_battery_percentage = { f_cnt: 1, value: 50 };
    first.uplink_message.rx_metadata[0].snr = undefined;
    expect(lines([first, stack(1, ["g"])]).links[0].samples.map(({ signalDb }) => signalDb)).toEqual([0, -4]);
  });

  it.each([
    // [case, RSSI of the frames with an SNR of −3 and −9 dB]
    ["is the noise floor", [-117, -117]],
    ["includes the SNR", [-120, -126]],
  ])("takes the power instead of a clipped SNR, if a weak frame's RSSI %s", (_, [a, b]) => {
    const log = read(`fcnt,rssi,snr\n1,-61,9.5\n2,${a},-3\n3,${b},-9\n`);
    expect([log.signal, log.links[0].samples.map(({ signalDb }) => signalDb)]).toEqual(["rssi", [-61, -120, -126]]);
  });

  it("has few samples for a long gap", () => {
    const log = counted([0, 1, 2, 16_000]);
    expect(totals(log)).toEqual({ "d>g": [16_001, 4] });
    expect(log.links[0].samples.length).toBeLessThanOrEqual(20);
  });

  it("is rejected before its inferred lost frames exhaust memory", () => {
    // About 624,000 inferred frames for each of 740 gateways, against a limit of 10 million samples.
    const rows = range(40).map((i) => ({ at: i * 16_000, fcnt: i * 16_000, gateway: `g${i}` }));
    const others = range(700).map((i) => ({ at: 0, fcnt: 0, gateway: `h${i}` }));
    expectRefusal(() => uplinks([...rows, ...others]), / 10000000 samples/);
  });
});

describe("a link test's frame log", () => {
  it("has a link for each pair, without gateways or LoRa", () => {
    const log = read("src,dst,counter,rssi,note\na,b,0,-60,\na,c,1,-90,\na,b,1,-60,\na,b,2,-60,\nb,a,7,-61,\n");
    expect(totals(log)).toEqual({ "a>b": [3, 3], "a>c": [3, 1], "b>a": [1, 1], "b>c": [1, 0] });
    expect([log.isLora, log.gateways, codes(log)]).toEqual([false, undefined, ["unused-columns"]]);
  });

  it("may count each link's frames separately", () => {
    const log = read("src,dst,seq\na,b,50\na,c,1\na,b,52\na,c,2\n");
    expect(totals(log)).toEqual({ "a>b": [3, 2], "a>c": [2, 2] });
  });
});

describe("a plausibility warning", () => {
  it("is given if every second frame is missing, even with other losses", () => {
    expect(codes(counted(range(80).flatMap((i) => (i % 7 === 3 ? [] : 2 * i))))).toEqual(["regular-gaps"]);
  });

  it("is not given for random loss at any rate", async () => {
    for (const percent of [10, 50, 90]) {
      const draws = await fc.sample(fc.noBias(fc.nat(99)), { seed: percent, numRuns: 1000 });
      expect(codes(counted(draws.flatMap((draw, i) => (draw < percent ? [] : i))))).toEqual([]);
    }
  });

  it("is given for copies of frames on another channel, which are not counted", () => {
    const copies = [{ mhz: 868.3, snr: -12 }, {}, { mhz: 868.3, snr: -9, gateway: "h" }];
    const log = uplinks(range(3).flatMap((at) => copies.map((copy) => ({ at, fcnt: at, ...copy }))));
    expect([totals(log), codes(log)]).toEqual([{ "d>g": [3, 3], "d>h": [3, 0] }, ["ghost-copies"]]);
    expect(log.links[0].samples.map(({ signalDb }) => signalDb)).toEqual([5, 5, 5]);
  });

  // 60 frames at 868.1 MHz with an SNR of 5 dB, and 40 of 60 frames with a second counter at 868.3 MHz with this SNR.
  const twoCounters = (snr) =>
    uplinks(
      range(60).flatMap((i) => [
        { at: 2 * i, fcnt: 100 + i },
        ...(i % 3 === 1 ? [] : [{ at: 2 * i + 1, fcnt: i, mhz: 868.3, snr }]),
      ]),
    );

  it("is given if a channel with its own counter has a far lower SNR than the adjacent channel", () => {
    expect([totals(twoCounters(-10)), codes(twoCounters(-10))]).toEqual([{ "d>g": [60, 60] }, ["ghost-copies"]]);
  });

  it("is not given if that channel has a similar SNR", () => {
    expect([totals(twoCounters(4)), codes(twoCounters(4))]).toEqual([{ "d>g": [120, 100] }, []]);
  });
});

describe("a K7 trace", () => {
  const trace = `{"tx_length": 100}
datetime,src,dst,channel,mean_rssi,pdr,tx_count
2018-01-11 10:00:00,a,b,11,-70,1.0,50
2018-01-11 10:00:00,a,c,11,-90,0.5,50
2018-01-11 11:00:00,a,b,11,-72,0.8,50
2018-01-11 12:00:00,b,a,11,-71,1.0,50
`;

  it("counts unlisted bursts and pairs as lost", () => {
    const log = read(trace);
    expect(totals(log)).toEqual({ "a>b": [100, 90], "a>c": [100, 25], "b>a": [50, 50], "b>c": [50, 0] });
    expect(log).toMatchObject({ kind: "k7", signal: "rssi", frameBytes: 100 });
    expect(log.links[1].samples).toEqual([
      { sent: 50, heard: 25, signalDb: -90, timeUs: Date.UTC(2018, 0, 11, 10) * 1000 },
      { sent: 50, heard: 0, timeUs: Date.UTC(2018, 0, 11, 11) * 1000 },
    ]);
  });

  it("of neighbour reports has only the rows that it lists", () => {
    const log = read(trace.replace('"tx_length": 100', '"type": "SOL_TYPE_DUST_NOTIF_HRNEIGHBORS"'));
    expect(totals(log)).toEqual({ "a>b": [100, 90], "a>c": [50, 25], "b>a": [50, 50] });
  });

  it("applies the transmit power in its header to all bursts", () => {
    const { links } = read(trace.replace("{", '{"txpower": -17, '));
    expect(new Set(links.flatMap(({ samples }) => samples.map((one) => one.txPowerDbm)))).toEqual(new Set([-17]));
  });

  it.each(["broadcasts", "SOL_TYPE_DUST_NOTIF_HRNEIGHBORS"])(
    "gives the same loss rates as the mesh parser: %s",
    (type) => {
      const text = trace.replace("{", `{"type": "${type}", `);
      const counts = totals(read(text));
      const { links } = k7.read(new MeshText(text));
      expect(links).not.toHaveLength(0);
      for (const { heard, receiver, quality } of links) {
        const [sent, received] = counts[`${heard}>${receiver}`] ?? [1, 0];
        expect(1 - received / sent).toBeCloseTo(quality.value);
      }
    },
  );
});

describe("a link table", () => {
  it("provides PDR and signal level, and infers the number of frames", () => {
    // A PDR of 0.85 is 17/20, so 20 frames are assumed.
    const log = read("sender,receiver,pdr,rssi\na,b,0.85,-80\nb,a,1,-70\na,c,0,\n");
    expect(totals(log)).toEqual({ "a>b": [20, 17], "b>a": [20, 20], "a>c": [20, 0] });
    expect(log.links.map(({ samples }) => samples[0].signalDb)).toEqual([-80, -70, undefined]);
  });

  it("accepts the headers of a scenario's link table, and a frame count", () => {
    expect(totals(read("tx;rx;prr_percent;mean_rssi;sent\na;b;50;-80;8\n"))).toEqual({ "a>b": [8, 4] });
  });

  it("accepts frame counts together with a signal level", () => {
    expect(totals(read("from,to,sent,received,snr\na,b,80,20,-3\nc,b,7,0,\n"))).toEqual({
      "a>b": [80, 20],
      "c>b": [7, 0],
    });
  });

  it.each([
    // [case, table, expected signal level in dB, expected warning codes]
    ["counts alone", "tx,rx,sent,received\na,b,10,5\n", undefined, []],
    [
      "a series",
      "from,to,pdr_channel26,rssi_channel26,pdr_channel11\na,b,0.5,-80,1\n",
      -80,
      ["left-out", "unused-columns"],
    ],
    [
      "means, ignoring minima and deviations",
      "from,to,pdr_min,pdr_avg,rssi_std,rssi_mean\na,b,0,0.5,3,-80\n",
      -80,
      ["unused-columns"],
    ],
    [
      "devices and gateways",
      "device,gateway,sent,received,sd_snr_db,mean_snr_db\na,b,10,5,2,-7\n",
      -7,
      ["unused-columns"],
    ],
    ["times beside destinations", "time,src,dst,pdr\n2024-01-01 10:00,a,b,0.5\n", undefined, []],
  ])("accepts %s", (_, text, signalDb, diagnostics) => {
    const log = read(text);
    expect([totals(log), log.links[0].samples[0].signalDb]).toEqual([{ "a>b": [10, 5] }, signalDb]);
    expect(codes(log)).toEqual(diagnostics);
  });

  it("treats unlisted pairs as having zero PDR, unless it lists such pairs itself", () => {
    const table = "from,to,pdr\na,b,1\nb,a,0\nb,c,1\n";
    expect([totals(read(table))["a>c"], codes(read(table))]).toEqual([[10, 0], ["assumed"]]);
    expect(totals(read(`${table}c,d,0\n`))["a>c"]).toBeUndefined();
  });

  it("has the settings, levels and gateways of an uplink log", () => {
    const log = read("node,gateway,sf,tx_power,rssi,snr,pdr\na,g,12,8,-70,9,1\n");
    expect(log).toMatchObject({ isLora: true, signal: "rssi", gateways: ["g"], diagnostics: [] });
    expect(log.links[0].samples).toMatchObject([{ spreadingFactor: 12, txPowerDbm: 8, signalDb: -70 }]);
  });

  it("may have signal levels alone", () => {
    expect(read("node,neighbour,snr\ng,a,-7\ng,a,-9\n")).toMatchObject({
      ...{ signal: "snr", hasLosses: false },
      links: [{ from: "a", to: "g", samples: [{ signalDb: -7 }, { signalDb: -9 }] }],
    });
  });
});

it.each([
  ["an empty file", "", /no measurement/],
  ["a sensor log", "time,value\n1,2\n", /no measurement/],
  ["other JSON", '{"a": 1}', /no measurement/],
  ["a list of edges", "from,to\na,b\n", /lacks a column "pdr"/],
  ["dead links alone", "from,to,pdr\na,b,0\n", /no measurement/],
  ["a ratio above 1", "from,to,pdr,rssi\na,b,7,-80\n", /delivery ratio.* line 2\b/],
  ["more received than sent", "from,to,sent,received,snr\na,b,8,9,1\n", /delivery ratio.* line 2\b/],
  ["received without sent", "from,to,received,snr\na,b,9,1\n", /delivery ratio.* line 2\b/],
  [
    // 1100 senders × 1100 receivers exceed the limit of a million links.
    "a table that implies too many links",
    `from,to,pdr\n${range(1100)
      .map((i) => `a${i},b${i},1`)
      .join("\n")}`,
    / 1000000 links/,
  ],
  [
    "a meter's counter",
    `fcnt\n${range(20)
      .map((i) => i * 16_000)
      .join("\n")}`,
    / 16000\b/,
  ],
  ["deeply nested JSON", `{"fCnt":1,"a":${"[".repeat(20_000)}${"]".repeat(20_000)}}`, /JSON nested/],
  ["no frames", "from,to,pdr,sent\na,b,1,0\n", /delivery ratio.* line 2\b/],
  ["a negative counter", "fcnt,snr\n-1,3\n", /counter "-1".* line 2\b/],
  ["an impossible SNR", "fcnt,snr\n1,300\n", /snr "300".* line 2\b/],
])("%s is refused", (_, text, facts) => {
  expectRefusal(() => read(text), facts);
});
