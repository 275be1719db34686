/** Metrics of energy and battery life. */

import { US_PER_S } from "../../../../models/base/units.ts";
import type { MetricDeclarations } from "../metric-types.ts";
import type { RunTotals } from "../run-totals.ts";
import { metric, optionalMetric } from "./constructors.ts";

export const ENERGY_METRICS = {
  energyJ: metric("number", "J", {
    doc: "energy drawn by all battery-powered nodes together, without self-discharge",
    compute: ({ energyJ }) => energyJ,
    rows: [{ label: "total", as: "energy" }],
  }),
  energyByStateJ: metric("energyByState", "J", {
    doc: "the same by state: `sleep`, `cpu`, `transmit`, `receive` (the receiver on because of traffic, and woken for it), `idleListening` (the receiver on without traffic: channel checks, or always on), `parts` (sensors and other parts: `nodes.draws`; left out where there are none)",
    compute: ({ energyByStateJ }) => energyByStateJ,
    rows: [
      { at: "sleep", label: "sleep", as: "energy" },
      { at: "cpu", label: "processor", as: "energy" },
      { at: "transmit", label: "transmit", as: "energy" },
      { at: "receive", label: "receive", as: "energy" },
      { at: "idleListening", label: "idle listening", as: "energy" },
      { at: "parts", label: "sensors and other parts", as: "energy" },
    ],
  }),
  energyWithoutIdleListeningJ: metric("number", "J", {
    doc: "`energyJ` less idle listening",
    compute: ({ energyJ, energyByStateJ }) => energyJ - energyByStateJ.idleListening,
    rows: [{ label: "without idle listening", as: "energy" }],
  }),
  busiestTenthJ: metric("number", "J", {
    doc: "of `energyJ`, what was drawn in the busiest tenth of the run: of 50 parts of equal length, the five that took most",
    compute: ({ record }) => record.energyTimeline.busiestTenthJ,
  }),
  lifeDays: optionalMetric("life", "d", {
    doc: "network lifetime: time until the first node is dead or, with a solar panel, down for the first time (`firstDead`), a tenth of them (`tenthDead`), half of them (`median`); `projected` says whether any of the three is projected from the mean current rather than observed, `atShelfLife` whether any is the shelf life of a battery whose charge would last longer",
    compute: ({ lifeDays }) => lifeDays,
    rows: [
      { at: "firstDead", label: "first node dead", as: "number" },
      { at: "tenthDead", label: "10 % dead", as: "number" },
      { at: "median", label: "half dead", as: "number" },
    ],
  }),
  lifeWithoutIdleListeningDays: optionalMetric("life", "d", {
    doc: "the same if idle listening cost nothing",
    compute: ({ lifeWithoutIdleListeningDays }) => lifeWithoutIdleListeningDays,
    rows: [
      { at: "firstDead", label: "first node dead *", as: "number" },
      { at: "tenthDead", label: "10 % dead *", as: "number" },
      { at: "median", label: "half dead *", as: "number" },
    ],
  }),
  lifeAtWorstDays: optionalMetric("life", "d", {
    doc: "the same if the unspecified parameters were as unfavourable as in published nodes: the cell and its temperature, the quiescent current of parts and regulators, and how long processors boot and stay awake around messages",
    compute: ({ lifeAtWorstDays }) => lifeAtWorstDays,
  }),
  deaths: metric("number", "", {
    doc: "nodes that died in the run, warm-up included",
    compute: ({ world }) => world.diedUs.reduce((sum, at) => sum + (at === Number.POSITIVE_INFINITY ? 0 : 1), 0),
    rows: [{ label: "deaths in the run", as: "events" }],
  }),
  aliveS: metric("number", "s", {
    doc: "total uptime of battery-powered nodes: the time in which `energyJ` was drawn",
    compute: ({ aliveUs }) => aliveUs / US_PER_S,
  }),
  harvestedJ: optionalMetric("number", "J", {
    doc: "energy that solar panels supplied to nodes and their batteries, excluding the surplus when batteries were full",
    compute: ({ harvestedJ }) => harvestedJ,
    rows: [{ label: "solar energy", as: "energy" }],
  }),
  lowestCharge: optionalMetric("number", "", {
    doc: "the minimum state of charge of any battery with a solar panel in the run, warm-up included, as a share of its capacity; batteries are full at first",
    compute: ({ lowestCharge }) => lowestCharge,
    rows: [{ label: "lowest charge of a battery", as: "percent" }],
  }),
  downS: optionalMetric("number", "s", {
    doc: "total time for which nodes with a solar panel were down, because their batteries were empty and not yet recharged",
    compute: ({ downUs }) => (downUs === null ? null : downUs / US_PER_S),
    rows: [{ label: "down, all nodes", as: "time" }],
  }),
} satisfies MetricDeclarations<RunTotals>;
