/** Base class for protocol nodes, with no-op handlers for all events. */
import type {
  Address,
  PlainData,
  ProtocolNode,
  SampleBlock,
  SendOutcome,
  StreamClosure,
  StreamId,
} from "../../host.ts";

export abstract class BaseNode implements ProtocolNode {
  abstract snapshot(): PlainData;
  start(): void {}
  scanSamples(_block: SampleBlock, _from: number, to: number): number {
    return to;
  }
  onSample(_block: SampleBlock, _index: number, _takenAtUs: number): void {}
  onFrame(_frame: Uint8Array, _from: Address): void {}
  onTimer(_timer: number): void {}
  onSendOutcome(_token: number, _outcome: SendOutcome): void {}
  onWorkDone(_token: number): void {}
  onStreamOpen(_stream: StreamId, _incoming: boolean): void {}
  onStreamData(_stream: StreamId, _bytes: Uint8Array): void {}
  onStreamWritable(_stream: StreamId): void {}
  onStreamClosed(_stream: StreamId, _reason: StreamClosure): void {}
}
