import { defineMessages } from "../../wording/catalogue.ts";

export const messages = defineMessages({
  unusedFavourites: "favourites have no effect",
  baseWithoutFavourites: "a base without favourites relays like any client",
  twoRoles: "{node} has two roles",
  scaledInterval:
    "less often than configured: a node that hears of all {nodes} sends a reading every {actual}, not every {configured} (scaleIntervals)",
  limitedBySampling: "and each reading is sent once: nodes report every {actual}, not every {requested}. ",
});
