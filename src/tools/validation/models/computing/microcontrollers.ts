/** Time and energy of small neural networks on microcontrollers, from the MLPerf Tiny benchmark. */

import { workDurationUs } from "../../../../../models/accelerator/processor.ts";
import { US_PER_S } from "../../../../../models/base/units.ts";
import { cited, once, type PublishedModel, type PublishedRow } from "../../published.ts";
import { processorNamed, SUPPLY_V } from "./in-catalogue.ts";

/** Multiply-accumulates of the benchmark's networks, counted layer by layer from their shapes. */
const ACCUMULATES = {
  "keyword spotting": 2_656_768,
  "anomaly detection": 264_192,
  "image classification": 12_501_632,
  "person detection": 7_489_664,
} as const;

/** Inferences per second, and µJ per inference. */
type Measured = { readonly [network in keyof typeof ACCUMULATES]: readonly [rate: string, microjoules: string] };

const REASON =
  "how many multiply-accumulates a cycle has depends on the layers: convolutions with many channels reach more than the network that set the speed";

/** The catalogue's speed and power were fitted to keyword spotting in STMicroelectronics' measurements. */
function board(
  name: string,
  kind: string,
  source: string,
  measured: Measured,
  reason = REASON,
): readonly PublishedRow[] {
  const processor = once(() => processorNamed(kind));
  return Object.entries(ACCUMULATES).flatMap(([network, accumulates]) => {
    const us = () => workDurationUs({ operations: 2 * accumulates, bytes: 0 }, processor());
    const [rate, microjoules] = measured[network as keyof typeof ACCUMULATES];
    const rowKind = reason === REASON && network === "keyword spotting" ? "fitted" : "measured";
    const ourMicrojoules = () => us() * processor().activeA * SUPPLY_V;
    return [
      cited(source, "inferences/s")(`${name}: ${network}`, rate, rowKind, () => US_PER_S / us(), reason),
      cited(source, "µJ")(`${name}: ${network}, energy`, microjoules, rowKind, ourMicrojoules, reason),
    ];
  });
}

const closed = (version: string, name: string) =>
  `MLPerf Tiny ${version}, closed division, STMicroelectronics, ${name} (mlcommons/tiny_results_${version}, results)`;

export const microcontrollers: PublishedModel = {
  name: "microcontrollers",
  title: "Microcontrollers: small neural networks",
  about:
    "Four networks of 8-bit weights on two microcontrollers, by arithmetic alone, since their weights lie on the chip. Keyword spotting, as the maker measured it, has set speed and power; all others are predicted.",
  rows: [
    ...board("Cortex-M4, 120 MHz", "cortex-m4", closed("v1.1", "NUCLEO-L4R5ZI"), {
      "keyword spotting": ["15.905", "2833.1"],
      "anomaly detection": ["145.829", "293.9"],
      "image classification": ["4.673", "7019.1"],
      "person detection": ["8.425", "5618.3"],
    }),
    ...board("Cortex-M33, 160 MHz", "cortex-m33", closed("v1.0", "NUCLEO-U575ZI-Q"), {
      "keyword spotting": ["22.608", "1138.5"],
      "anomaly detection": ["206.211", "119.1"],
      "image classification": ["7.158", "3642.0"],
      "person detection": ["7.496", "3364.5"],
    }),
    ...board(
      "Cortex-M4, another team",
      "cortex-m4",
      "MLPerf Tiny v1.1, closed division, Krai, NUCLEO-L4R5ZI with X-CUBE-AI 7.3.0 (mlcommons/tiny_results_v1.1, closed/Krai/results/README.md)",
      {
        "keyword spotting": ["13.381", "5627.485"],
        "anomaly detection": ["131.949", "529.299"],
        "image classification": ["4.407", "17755.446"],
        "person detection": ["4.446", "16536.336"],
      },
      "two teams measured the same board, and their energies are two to three times apart; the catalogue has the lower ones, of its maker",
    ),
  ],
};
