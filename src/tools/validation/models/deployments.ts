/** Channels calibrated on one half of a real deployment and simulated for the other. The data is not part of the project. */
import { existsSync, mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { meanOf } from "../../../../models/base/sums.ts";
import { calibrateMeasurements } from "../../../features/calibrate/index.ts";
import { simulateLinkTest } from "../../../features/calibrate/link-test.ts";
import { type Measurements, readMeasurements } from "../../../features/calibrate/measurements.ts";
import { createTestSite } from "../../../features/calibrate/test-radio.ts";
import { once, type PublishedModel, type PublishedRow } from "../published.ts";

const FOLDER = process.env.RESONANCE_DEPLOYMENTS;
const pathOf = (file: string) => join(FOLDER ?? "", file);
const textOf = (file: string) => readFileSync(pathOf(file), "utf8");
const cellsOf = (file: string) =>
  textOf(file)
    .trim()
    .split(/\r?\n/u)
    .map((line) => line.split(","));

/** Delivery ratios of the held-out links. */
type Points = readonly { readonly measured: number; readonly after: number }[];

/** Reads converted measurements as a user's file. */
function readText(text: string, placesFile?: string): Measurements {
  using folder = mkdtempDisposableSync(join(tmpdir(), "deployment-"));
  const file = join(folder.path, "measured.csv");
  writeFileSync(file, text);
  return readMeasurements(file, placesFile);
}

/** The AT86RF231 of IoT-LAB's M3 nodes, as set in the experiments. */
const M3 = ["radio.txPower=0 dBm", "radio.sensitivity=-101 dBm"];

/** Calibrates from `fitted`, and repeats the link test of `heldBack` in the simulator. */
function predict(fitted: Measurements, heldBack: Measurements, frames: number): Points {
  const { channel } = calibrateMeasurements(fitted, { set: M3 });
  const { links, positions } = heldBack;
  const radio = createTestSite(fitted, M3).radioOf(links[0].samples[0]);
  // Placed nodes were never measured, so only path loss serves them.
  const ratios =
    positions.size > 0
      ? simulateLinkTest(radio, { ...channel, links: [] }, links, frames, positions)
      : simulateLinkTest(radio, channel, links, frames);
  return links.map(({ samples: [{ sent, heard }] }, i) => ({ measured: heard / sent, after: ratios[i] }));
}

const GRENOBLE = ["measured.csv", "places.csv", "held-back-links.csv", "held-back-places.csv"].map(
  (file) => `iotlab-grenoble/${file}`,
);
const HELD_BACK_NODES = 172;

const grenoble = once((): Points => {
  const all = readText(textOf(GRENOBLE[0]).replaceAll("_channel26", ""), pathOf(GRENOBLE[1]));
  const heldBack = readMeasurements(pathOf(GRENOBLE[2]), pathOf(GRENOBLE[3]));
  // The two files number their nodes differently.
  const taken = new Set([...heldBack.positions.values()].map((position) => JSON.stringify(position)));
  const free = new Set([...all.positions].flatMap(([name, at]) => (taken.has(JSON.stringify(at)) ? [] : name)));
  if (all.positions.size - free.size < HELD_BACK_NODES) throw new Error("Held-back nodes of Grenoble were not found.");
  const links = all.links.filter(({ from, to }) => free.has(from) && free.has(to));
  return predict({ ...all, links, frameBytes: 100 }, heldBack, 10);
});

const K7 = ["iotlab-k7/first-day.k7.gz", "iotlab-k7/measured.csv"];

function secondDay(): Points {
  const heldBack = readText(textOf(K7[1]).replace("pdr_day2", "pdr"));
  const listed = new Set(cellsOf(K7[1]).map(([from, to]) => `${from},${to}`));
  // Pairs that never exchanged a frame are trivial to predict, and would dilute the error.
  const links = heldBack.links.filter(({ from, to }) => listed.has(`${from},${to}`));
  return predict(readMeasurements(pathOf(K7[0])), { ...heldBack, links }, 400);
}

const LYON = [1, 2, 3, 4].map((device) => `lyon-lorawan/patches2/${device}.csv`);
const LYON_TOTALS = "lyon-lorawan/measured.csv";

const laterHalf = (measurements: Measurements): Points =>
  calibrateMeasurements(measurements).checks.find(({ split }) => split === "time")!.points;

/** The files have no header, and their payload is "counter/power". Ghost channels and other modulations are left to the reader. */
function lyonFrames(): Points {
  const rows = LYON.flatMap((file, device) =>
    cellsOf(file)
      .filter(([, , payload]) => payload.includes("/"))
      .map(([rate, time, payload, mhz, rssi, , snr]) => [
        device + 1,
        rate,
        time,
        ...payload.split("/"),
        mhz,
        rssi,
        snr,
      ]),
  );
  return laterHalf(readText(["device,dr,time,fcnt,tx_power,frequency,rssi,snr", ...rows].join("\n")));
}

function lyonTotals(): Points {
  const links = Array.from(
    Map.groupBy(cellsOf(LYON_TOTALS).slice(1), ([device]) => device),
    ([from, rows]) => {
      const samples = rows.flatMap(([, , rate, power, ...counts]) =>
        [0, 1].map((half) => ({
          ...{ timeUs: half, sent: Number(counts[2 * half]), heard: Number(counts[2 * half + 1]) },
          ...{ spreadingFactor: 12 - Number(rate.slice(2)), bandwidthHz: 125e3, txPowerDbm: Number(power) },
        })),
      );
      return { from, to: "gateway", distanceM: undefined, samples };
    },
  );
  return laterHalf({
    kind: "lorawan",
    signal: undefined,
    hasLosses: true,
    links,
    positions: new Map(),
    diagnostics: [],
  });
}

const MERCATOR =
  "Mercator (OpenWSN, Inria) on FIT IoT-LAB, openwsn-berkeley/mercator, datasets/processed/grenoble, channel 26";
const BRUN = "K. Brun-Laguna, keomabrun/dense_connectivity_datasets, grenoble/grenoble_7.k7.gz, 2018";
const ROJAS =
  "M. Rojas Mardones et al., The LR-FHSS frames dataset, doi 10.18709/perscido.2025.04.ds421, urban_lyon, patches2 (ODbL)";

/** Builds a row whose relative error equals the mean error in percentage points. */
function agreement(name: string, source: string, within: number, points: () => Points): PublishedRow {
  const ours = () => 100 - 100 * meanOf(points().map(({ measured, after }) => Math.abs(after - measured)));
  const row = `${name}: 100 less the mean error of delivery (target: ${within} points)`;
  const tags = { radio: source === ROJAS ? "lora" : "ieee802154" };
  return { row, published: "100", unit: "points", source, kind: "measured", within, ours, tags };
}

const goodNeighbours: PublishedRow = {
  row: "Grenoble, held-back nodes: neighbours with 90 % delivery or more (target: within 25 %)",
  ...{ published: "24.9", unit: "", source: MERCATOR, kind: "measured", within: 0.25 * 24.9 },
  tags: { radio: "ieee802154" },
  ours: () => grenoble().filter(({ after }) => after >= 0.9).length / HELD_BACK_NODES,
};

const cases: readonly (readonly [files: readonly string[], ...rows: PublishedRow[]])[] = [
  [GRENOBLE, agreement("Grenoble, held-back nodes", MERCATOR, 10, grenoble), goodNeighbours],
  [K7, agreement("K7 trace, second day", BRUN, 5, secondDay)],
  [LYON, agreement("Lyon, later half, fitted to frames", ROJAS, 8, lyonFrames)],
  [[LYON_TOTALS], agreement("Lyon, later half, fitted to totals without SNR", ROJAS, 8, lyonTotals)],
];

/** The rows whose data files exist. */
export function deploymentsWith(isThere: (file: string) => boolean): PublishedModel {
  const missing = cases.flatMap(([files]) => files.find((file) => !isThere(file)) ?? []);
  const cause =
    FOLDER === undefined
      ? "RESONANCE_DEPLOYMENTS is not set; it should name a folder with"
      : "the folder that RESONANCE_DEPLOYMENTS names lacks";
  const skipped = `Rows of real deployments are skipped: ${cause} ${missing.join(", ")}.`;

  return {
    name: "deployments",
    title: "Calibrated links: held-back halves of real deployments",
    about: `A channel is calibrated on one half of the measurements, and the link test of the other half is repeated in the simulator. Grenoble holds back 172 nodes, which tests path loss and shadowing. The K7 trace and Lyon hold back the later half, which tests the links' own parameters. The error is the mean absolute difference of the delivery ratio over links, and in Lyon over devices, data rates and powers.${missing.length > 0 ? ` ${skipped}` : ""}`,
    ...(missing.length > 0 && { skipped }),
    rows: cases.flatMap(([files, ...rows]) => (files.every(isThere) ? rows : [])),
  };
}

export const deployments = deploymentsWith((file) => FOLDER !== undefined && existsSync(pathOf(file)));
