/** Rejects files that are not tabular text, with advice for converting them. */

import { rejectGraphFormat } from "../../../models/data/site/graph-formats.ts";
import { LogError } from "./log-error.ts";

const AS_CSV = "Open it in the program that created it, and save or export it as CSV";

/** The remedy for a file of an unknown kind. */
export const ACCEPTED_FORMS =
  "Save it as CSV with a header row: time,value for a log (times as 2026-03-14 13:00:00), node,neighbour,snr for links, or name,x,y or name,latitude,longitude for positions";

const saveArray = (array: string) =>
  `Save each recording as CSV, in Python: numpy.savetxt("out.csv", ${array}, delimiter=",")`;

/** Formats of recordings that are not read. */
const BINARY_RECORDINGS = [
  {
    endings: "mat",
    magic: /^MATLAB \d\.\d MAT-file/,
    what: "a MATLAB file (MAT)",
    remedy: saveArray("scipy.io.loadmat(FILE)[VARIABLE]"),
  },
  { endings: "h5|hdf5", magic: /^.HDF\r\n/, what: "an HDF5 file", remedy: saveArray("h5py.File(FILE)[DATASET]") },
  {
    endings: "npy|npz",
    // An .npz is a zip archive of .npy files, and is unpacked before this check.
    magic: /^[^ -~]NUMPY/,
    what: "a NumPy file",
    remedy: `${saveArray("numpy.load(FILE)")}; for .npz, use numpy.load(FILE)[NAME], where the first unnamed array is "arr_0"`,
  },
  { endings: "tdms", magic: /^TDSm/, what: "a LabVIEW file (TDMS)", remedy: AS_CSV },
  {
    endings: "cbor",
    magic: /^[^ -~]iprotected/,
    what: "a CBOR file",
    remedy: "Save each recording as JSON, in Python: json.dump(cbor2.load(FILE), OUT)",
  },
  {
    endings: "flac|ogg|opus|mp3|m4a",
    magic: /^(?:fLaC|OggS\0|ID3.\0|\0.{3}ftyp)/s,
    what: "compressed audio (FLAC, Ogg, MP3 or M4A)",
    remedy: "Convert it to WAV: ffmpeg -i FILE out.wav",
  },
];

/** Matches the names of such files. */
export const BINARY_RECORDING = new RegExp(`\\.(?:${BINARY_RECORDINGS.map(({ endings }) => endings).join("|")})$`, "i");

/** The error for a file whose name matches {@link BINARY_RECORDING}. */
export function binaryRecordingError(fileName: string): LogError {
  const { what, remedy } = BINARY_RECORDINGS.find(({ endings }) =>
    new RegExp(`\\.(?:${endings})$`, "i").test(fileName),
  )!;
  return new LogError({ path: "file", cause: `${fileName} is ${what}, which cannot be read`, cure: remedy });
}

/** Magic bytes, from the formats' specifications, as they read in UTF-8: U+FFFD stands for invalid bytes. */
const UNSUPPORTED_FORMATS = [
  ...BINARY_RECORDINGS,
  {
    magic: /^RIFF.{1,4}WAVE/s,
    what: "a WAV file",
    remedy: "Give its folder to resonance init, which uses the sensor windows",
  },
  { magic: "PK\u0003\u0004", what: "a spreadsheet or other compressed file", remedy: AS_CSV },
  { magic: "\ufffd\ufffd\u0011\u0871", what: "an old spreadsheet (.xls)", remedy: AS_CSV },
  { magic: "\u001f\ufffd", what: "packed (gzip)", remedy: "Unpack it first: gunzip FILE" },
  {
    magic: "SQLite format 3",
    what: "a database",
    remedy: "Export the table as CSV: sqlite3 -header -csv FILE 'SELECT …'",
  },
  {
    magic: "ARROW1\0",
    what: "a Feather file (Arrow IPC)",
    remedy: 'Save it as Parquet, in Python: pandas.read_feather(FILE).to_parquet("out.parquet")',
  },
  { magic: "PAR1", what: "a Parquet file", remedy: AS_CSV },
  {
    magic: /^(?:\ufffdò\ufffd.\0|\ufffd{4}\0|M<\ufffd{2}|\ufffd{2}<M|\n\r\r\n.{4}(?:M<\+|.\+<M))/s,
    what: "a packet capture (pcap)",
    remedy: ACCEPTED_FORMS,
  },
  {
    magic: /^\s*(?:<!doctype|<html|<\?xml|<[a-z][\w:]*(?:>|\s+[\w:]+=))/i,
    what: "an HTML or XML file",
    remedy: ACCEPTED_FORMS,
  },
];

/** Names the kind of a text without times. A log's preamble may look the same, so this is no ground for rejecting a file. */
export function describeText(head: string): string | undefined {
  if (/^\[[^\]\n]+\]\r?\n[^=\n]+=/m.test(head)) return "an INI file";
  return /^[\w-]+:\r?\n *(?:- | [\w-]+:)/m.test(head) ? "YAML" : undefined;
}

/**
 * Checks a file's first bytes.
 * @throws SettingError for a known non-tabular format
 */
export function rejectUnsupportedFormat(beginning: string, fileName: string): void {
  rejectGraphFormat(beginning, fileName);
  const format = UNSUPPORTED_FORMATS.find(({ magic }) =>
    typeof magic === "string" ? beginning.startsWith(magic) : magic.test(beginning),
  );
  if (format === undefined) return;
  throw new LogError({
    path: "file",
    cause: `${fileName} is ${format.what}, not a plain-text table or a known mesh file`,
    cure: format.remedy,
  });
}
