/** One TSCH network, as our scenario and as TSCH-Sim's configuration. Both have Contiki-NG's defaults for Orchestra and RPL. */

/** Each node has eight neighbours, and the root is in the middle. */
export interface TschGrid {
  readonly columns: number;
  readonly rows: number;
  readonly minutes: number;
  readonly seed: number;
}

export const EDGE_FILE = "edges.txt";
export const RESULTS_FOLDER = "tsch-sim-results";
const ROOT_ID = 1;
const LOSS_PERCENT = 10;
const MESSAGE_PERIOD_S = 300;
const MESSAGE_BYTES = 30;
/** TSCH-Sim's MAC_QUEUE_SIZE. */
const QUEUE_FRAMES = 16;
const FORWARD_STEPS = [
  [1, 0],
  [-1, 1],
  [0, 1],
  [1, 1],
];

/** Each pair of neighbours once, by TSCH-Sim's node IDs. */
function listEdges({ columns, rows }: TschGrid): (readonly [number, number])[] {
  const middle = Math.floor(rows / 2) * columns + Math.floor(columns / 2);
  const idOf = (index: number): number => (index === middle ? ROOT_ID : index < middle ? index + 2 : index + 1);
  return Array.from({ length: columns * rows }, (_, index) => index).flatMap((index) =>
    FORWARD_STEPS.flatMap(([right, down]) => {
      const x = (index % columns) + right;
      const y = Math.floor(index / columns) + down;
      return x >= 0 && x < columns && y < rows ? [[idOf(index), idOf(y * columns + x)] as const] : [];
    }),
  );
}

export function edgeListText(grid: TschGrid): string {
  const nameOf = (id: number): string => (id === ROOT_ID ? "gateway" : `n${id}`);
  return listEdges(grid)
    .map((ends) => `${ends.map(nameOf).join(" ")}\n`)
    .join("");
}

/** TSCH-Sim's clocks do not drift. */
export function scenarioText({ minutes, seed }: TschGrid): string {
  return `title: A TSCH grid
seed: ${seed}
duration: ${minutes} min
warmup: 0 s
nodes: { clockDrift: 0 ppm }
topology: { kind: file, path: ./${EDGE_FILE}, link: { loss: ${LOSS_PERCENT} % } }
radio: { kind: ieee802154, queue: ${QUEUE_FRAMES}, listening: { kind: tsch, schedule: { kind: orchestra, rootRule: true } } }
routing: rpl
rpl: { start: cold }
traffic: { kind: periodic, every: ${MESSAGE_PERIOD_S} s, size: ${MESSAGE_BYTES} B }
audience: sink
protocols: { udp: { kind: send-all, route: tree } }
`;
}

export function tschSimConfig(grid: TschGrid): object {
  const link = (from: number, to: number) => ({ FROM_ID: from, TO_ID: to, LINK_QUALITY: 1 - LOSS_PERCENT / 100 });
  return {
    SIMULATION_DURATION_SEC: 60 * grid.minutes,
    SIMULATION_SEED: grid.seed,
    MAC_START_JOINED: true,
    // Beside its non-storing rule, the root rule delivers nothing.
    ORCHESTRA_RULES: [
      "eb_per_time_source",
      "unicast_per_neighbor_rpl_storing",
      "special_for_root",
      "default_common",
    ].map((rule) => `orchestra_rule_${rule}`),
    APP_WARMUP_PERIOD_SEC: 0,
    APP_PACKET_PERIOD_SEC: MESSAGE_PERIOD_S,
    APP_PACKET_SIZE: MESSAGE_BYTES,
    APP_PACKETS_GENERATE_ALWAYS: true,
    // No logs.
    LOG_LEVELS_DEFAULT: {},
    LOG_LEVEL_DEFAULT_NOTOPIC: 0,
    RESULTS_DIR: RESULTS_FOLDER,
    NODE_TYPES: [{ NAME: "node", START_ID: ROOT_ID, COUNT: grid.columns * grid.rows, APP_PACKETS: { TO_ID: ROOT_ID } }],
    CONNECTIONS: listEdges(grid).flatMap(([a, b]) => [link(a, b), link(b, a)]),
  };
}
