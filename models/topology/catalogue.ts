/** Topologies available to a scenario, by kind. */
import { chords } from "./chords.ts";
import { complete, grid, line, ring } from "./deterministic-topologies.ts";
import { file } from "./file-topology.ts";
import { randomGeometric } from "./random-geometric.ts";
import { randomRegular } from "./random-regular.ts";
import { scaleFree } from "./scale-free.ts";
import { smallWorld } from "./small-world.ts";

export const topologyCatalogue = {
  line,
  ring,
  grid,
  "random-geometric": randomGeometric,
  "small-world": smallWorld,
  "scale-free": scaleFree,
  "random-regular": randomRegular,
  chords,
  complete,
  file,
};
