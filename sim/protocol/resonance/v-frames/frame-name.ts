/** Names V-Frames for traces. */
import { catchExpected } from "../../../../models/base/codec-errors.ts";
import { decodeFrame, readHeader } from "./decode.ts";
import { FrameError } from "./frame-error.ts";
import { TYPE, TYPE_NAMES } from "./frame-format.ts";
import { readMessage } from "./message.ts";

/** "V-Frame Think 5 on stream 2", or with its method if that is readable, "V-Frame Sync nack on stream 2". */
export function vFrameName(bytes: Uint8Array): string | undefined {
  const header = catchExpected([FrameError], () => readHeader(bytes));
  if (header === undefined) return undefined;
  const read = () => readMessage(decodeFrame(bytes));
  const sync = header.type === TYPE.sync ? catchExpected([FrameError], read) : undefined;
  const method = sync?.kind === "sync" ? sync.document.method : undefined;
  return `V-Frame ${TYPE_NAMES[header.type]} ${method ?? header.frameSeq} on stream ${header.streamId}`;
}
