import type { CodeTable } from "./definition.ts";

export const INPUT_CODES = {
  "episodes-between-samples": {
    level: "note",
    cause:
      "Some of the sensor's episodes fall between two samples. No protocol can detect them, and they are not counted.",
    remedy: "Shorten `sensor.every` to include more.",
  },
  "log-reading": {
    level: "note",
    cause:
      "The reader of a log assumed or noticed something. It is a warning if that may falsify the results, as where an unread column tells equal texts apart.",
    remedy: "Check it against the log.",
  },
  "not-utf8": {
    level: "warning",
    cause:
      "A file has bytes that are not UTF-8, or the character U+FFFD, which replaces such bytes. It is in another code page, such as Windows-1252, or a line is damaged. Its numbers are read.",
    remedy: "Save it as UTF-8 (in Excel: CSV UTF-8), or correct the line.",
  },
  "unit-mismatch": {
    level: "warning",
    cause: "A column's heading names another unit than the scenario's values.",
    remedy: "Write the scenario's values in the column's unit.",
  },
  "percent-as-unit": {
    level: "warning",
    cause:
      "A deadband, tolerance or other difference is written in %, but nothing shows that the sensor measures in %.",
    remedy: "Write it in the sensor's unit: differences are absolute.",
  },
  "rows-skipped": {
    level: "warning",
    cause:
      "Rows of a table are unreadable or commented out, or parts of a site's file are not read. Missing readings and unneeded rows get a note.",
    remedy: "Correct them, or check `sensor.format`.",
  },
  "unreadable-times": {
    level: "warning",
    cause: "Times in a table of links or frames cannot be read.",
    remedy: "Write them as `2026-03-14 13:00:00`.",
  },
  "doubtful-column": {
    level: "warning",
    cause: "A column's role was guessed, and its cells leave a doubt.",
    remedy: "Rename or remove the column, as the message says.",
  },
  "texts-cut": {
    level: "note",
    cause: "Messages of a log are longer than 1,000 bytes, and are cut to fit in one packet.",
    remedy: "Shorten them yourself if their ends matter.",
  },
  "rows-repeated": {
    level: "note",
    cause: "A stretch of a table repeats earlier rows exactly, and is read once.",
    remedy: "Remove the overlap of the exports.",
  },
  "time-resets": {
    level: "note",
    cause: "A log's time restarts, and is continued from the previous row.",
    remedy: "Correct the timestamps if the pause matters.",
  },
  "rows-sorted": {
    level: "note",
    cause: "A log's rows were sorted by time. A warning if so many suggest several nodes.",
    remedy: "Set `sensor.node` if the file holds several nodes.",
  },
  "rows-out-of-order": {
    level: "note",
    cause: "Timestamps step back. A warning if so many suggest several nodes.",
    remedy: "Set `sensor.node` if the file holds several nodes.",
  },
  "repeated-timestamps": {
    level: "note",
    cause: "Rows share a timestamp. A warning if so many suggest several nodes.",
    remedy: "Set `sensor.node` if the file holds several nodes.",
  },
  "likely-node-column": {
    level: "warning",
    cause: "A column seems to identify nodes, but all rows count as one node's.",
    remedy: "Set `sensor.node`.",
  },
  "nodes-without-rows": {
    level: "note",
    cause: "Some nodes have no rows in the simulated part of the log.",
    remedy: "Simulate more of the log.",
  },
  "constant-readings": {
    level: "warning",
    cause: "All readings of a log are equal.",
    remedy: "Choose another column with `sensor.value`.",
  },
  "log-gaps": {
    level: "note",
    cause: "A log has gaps, in which the sensor counts as absent.",
    remedy: "If the log has a row only on change, write `sensor.betweenRows: held`.",
  },
  "log-ends-early": {
    level: "warning",
    cause: "The run outlasts the log, so lifetimes include time without samples.",
    remedy: "Shorten `duration`.",
  },
  "windows-outside-log": {
    level: "warning",
    cause: "No labelled window overlaps the log.",
    remedy: "Use labels for the same dates.",
  },
  "empty-windows": {
    level: "note",
    cause: "Some labelled windows hold no sample.",
    remedy: "Check their times.",
  },
  "incomplete-rows": {
    level: "warning",
    cause: "A recording has missing or unreadable cells, which no window includes.",
    remedy: "Fill the cells.",
  },
  "time-jumps": {
    level: "warning",
    cause: "A recording's time jumps, and no window spans a jump.",
    remedy: "If no samples are missing, set `sensor.timestamp: none`.",
  },
  "short-recordings": {
    level: "warning",
    cause: "Recordings shorter than a window are left out.",
    remedy: "Shorten `sensor.window`.",
  },
  "recordings-resampled": {
    level: "warning",
    cause:
      "Recordings with another or an uneven rate were resampled. A note if that was requested and none is slower than `sensor.rate`.",
    remedy: "Set `sensor.rate` to the lowest rate, and `sensor.resample: true`.",
  },
  "samples-skipped": {
    level: "note",
    cause: "`sensor.every` exceeds the window, so part of each recording is unused.",
    remedy: "Set `sensor.period` instead.",
  },
  "split-in-time": {
    level: "warning",
    cause: "The only group was split into blocks of time, so the accuracy covers no other machine or person.",
    remedy: "Add recordings of others, and set `sensor.group`.",
  },
  "mixed-units": {
    level: "warning",
    cause: "Some recordings have far larger or smaller values than others of the same states.",
    remedy: "Convert them to one unit, or leave them out.",
  },
  "wild-cells": {
    level: "warning",
    cause: "A few cells lie far outside the rest of their channel.",
    remedy: "Empty them if they are errors.",
  },
  "copied-recordings": {
    level: "warning",
    cause: "Held-out groups repeat rows of training groups, which inflates the accuracy.",
    remedy: "Remove the copy, or put both groups on one side with `sensor.heldOut`.",
  },
  "unused-labels": {
    level: "warning",
    cause: "Labelled intervals name an unknown recording, or reach beyond theirs.",
    remedy: "Check their names and units.",
  },
  "unlabelled-recordings": {
    level: "warning",
    cause: "No labelled interval covers some recordings.",
    remedy: "Label or remove them.",
  },
  "similar-names": {
    level: "warning",
    cause: "States or groups differ only in spelling.",
    remedy: "Spell them alike.",
  },
  "untrained-states": {
    level: "warning",
    cause: "Some states occur only in held-out groups.",
    remedy: "Choose other groups in `sensor.heldOut`.",
  },
  "untested-states": {
    level: "warning",
    cause: "Some states occur in no held-out group.",
    remedy: "Choose other groups in `sensor.heldOut`.",
  },
  "few-training-steps": {
    level: "warning",
    cause: "Large networks were trained for fewer steps, to bound the time.",
    remedy: "Set the encoder's `steps`.",
  },
  "track-heights": {
    level: "note",
    cause: "The heights in a movement file are not used.",
    remedy: "None is needed.",
  },
  "track-numbering": {
    level: "warning",
    cause: "A track file numbers its nodes, but has no number 0.",
    remedy: "Count from 0, or use the nodes' names.",
  },
  "tracks-after-run": {
    level: "warning",
    cause: "Some or all tracks begin after the run.",
    remedy: "Count their times from the start of the run.",
  },
  "tracks-end-early": {
    level: "warning",
    cause: "All tracks of a file end long before the run does.",
    remedy: "Shorten `duration`, or use longer tracks.",
  },
  "track-degrees": {
    level: "warning",
    cause: "Coordinates that look like degrees are read as metres.",
    remedy: "Name the columns `longitude` and `latitude`, or `x (m)` and `y (m)`.",
  },
  "track-reading": {
    level: "note",
    cause: "The reader of a track file assumed or converted something. A warning if it may mix nodes.",
    remedy: "Check it against the file.",
  },
  "site-reading": {
    level: "note",
    cause: "The reader of a file of links or positions assumed or converted something, or dropped a link.",
    remedy: "Check it against the file.",
  },
  "unmeasured-channel": {
    level: "warning",
    cause: "Links were measured by channel, but not on the radio's. Each takes its value over all channels.",
    remedy: "Set `radio.channel` to a measured channel.",
  },
  "gateway-guessed": {
    level: "warning",
    cause: "Neither the scenario nor its file of links or positions names the gateways, so central ones were chosen.",
    remedy: "Set `gatewayNodes`, or mark them in the file.",
  },
  "gateways-demoted": {
    level: "warning",
    cause: "Gateways in a file are ordinary nodes in the scenario.",
    remedy: "Raise `nodes.gateways`, or set `gatewayNodes`.",
  },
  "links-unused": {
    level: "warning",
    cause: "A placement file also has links, which are not used.",
    remedy: "Name the file in `topology` too.",
  },
  "unlinked-nodes": {
    level: "warning",
    cause: "Nodes of a site's file have no usable link, and are left out.",
    remedy: "Add their links.",
  },
  "unplaced-nodes": {
    level: "warning",
    cause: "Nodes of a site's file have no position, and are left out.",
    remedy: "Add their positions, or a topology with their links.",
  },
  "nodes-unused": {
    level: "warning",
    cause: "Nodes of a site's file are left out, since `nodes.count`, a log or another file names the nodes.",
    remedy: "Omit `nodes.count`, match the names, or remove them from the file.",
  },
  "roles-unknown": {
    level: "warning",
    cause: "A site's file has a word for a role that has no meaning here.",
    remedy: "Write gateway, router, relay, leaf or sensor.",
  },
  "roles-unused": {
    level: "warning",
    cause: "Routers, relays, leaves or mains-powered nodes of a site's file have another role in the simulation.",
    remedy: "List them in the setting that the warning names, or change the file.",
  },
  "regular-gaps": {
    level: "warning",
    cause: "A frame log seems to hold only every n-th frame.",
    remedy: "Export the complete log.",
  },
  "ghost-copies": {
    level: "note",
    cause: "Copies of frames on other channels are left out.",
    remedy: "None is needed.",
  },
  "counter-resets": {
    level: "note",
    cause: "Frame counters restart or jump, and no loss is counted there.",
    remedy: "None is needed.",
  },
  "near-links": {
    level: "note",
    cause:
      "Some links are shorter than 1 m, the distance at which the model of path loss begins. They are fitted as if they had that length.",
    remedy: "Check their distances, or remove their rows.",
  },
  "left-out": {
    level: "note",
    cause: "Some link measurements cannot be used.",
    remedy: "Complete them if they matter.",
  },
  assumed: {
    level: "note",
    cause: "The reader of link measurements filled in what the file omits.",
    remedy: "Check the assumption.",
  },
  "heading-or-link": {
    level: "warning",
    cause: "The first row of a list of links is read as a link, but could be a heading.",
    remedy: "Remove it, or put another link first.",
  },
  "receiver-first": {
    level: "warning",
    cause: "A list without headings gives a link's two directions different qualities. Its first name is the receiver.",
    remedy: "Add headings, such as `from,to,loss`.",
  },
  "unused-columns": {
    level: "note",
    cause: "Some columns of a file are not used. A warning in a file of links, or if they may give floors or roles.",
    remedy: "Rename those that should be.",
  },
  "clipped-snr": {
    level: "warning",
    cause: "The SNR of some links is at the receiver's ceiling.",
    remedy: "Add the RSSI to the file.",
  },
  "implausible-losses": {
    level: "warning",
    cause: "Signal levels do not explain the losses, so only the levels are fitted.",
    remedy: "Use a complete log of all channels.",
  },
  "at-limit": {
    level: "warning",
    cause: "A fitted parameter ended at its limit.",
    remedy: "Check the radio, the positions, and whether levels are clipped.",
  },
  "no-losses": {
    level: "note",
    cause: "The measurements have only signal levels, so the fit's error is not known.",
    remedy: "Add counts of the frames sent and heard.",
  },
  "no-strong-links": {
    level: "warning",
    cause: "No measured link delivers most of its frames.",
    remedy: "Measure some shorter links.",
  },
  "no-weak-links": {
    level: "warning",
    cause: "Hardly any measured link is weak, so the range is extrapolated.",
    remedy: "Measure some longer links.",
  },
  "no-path-loss": {
    level: "warning",
    cause: "Too few links have positions to fit path loss.",
    remedy: "Give more positions.",
  },
  "few-links": {
    level: "warning",
    cause: "The fitted path loss rests on few links.",
    remedy: "Check its intervals, or measure more links.",
  },
  "recordings-skipped": {
    level: "warning",
    cause: "Some files of a set of recordings were not read.",
    remedy: "Correct them, or leave them out of `sensor.file`.",
  },
  "test-split-ignored": {
    level: "warning",
    cause: "A set marks files for testing, but the scenario's split does not follow the marks.",
    remedy: "Name the held-out groups in `sensor.heldOut`.",
  },
  "vector-columns": {
    level: "note",
    cause: "The dimension and columns of a table of vectors. A warning if a column's role is in doubt.",
    remedy: "List the columns to leave out in `encoder.ignore`.",
  },
  "formula-cells": {
    level: "warning",
    cause: "A written file has cells that a spreadsheet would take for formulas.",
    remedy: "Read it with a program, or import its columns as text.",
  },
  "texts-sampled": {
    level: "note",
    cause: "A distilled table was fitted to a sample of the file's texts, to bound the time.",
    remedy: "To choose the texts yourself, give a shorter file.",
  },
  "unspelt-words": {
    level: "note",
    cause:
      "A run counts the words with a character that its distilled table lacks. From 1 % of the words on, it is a warning.",
    remedy: "Train the table on `texts` in the sensor's script, or use `letter-grams`.",
  },
  "training-texts": {
    level: "note",
    cause:
      "A run counts the sensor's texts that its distilled table was fitted to. The table matches its teacher better on those than on new texts.",
    remedy: "Take the encoder's `texts` from an earlier period than the sensor's log.",
  },
  "unchecked-training-data": {
    level: "note",
    cause: "The vectors come from a model whose training data cannot be checked.",
    remedy: "Hold out only groups that the model was not trained on.",
  },
} as const satisfies CodeTable;
