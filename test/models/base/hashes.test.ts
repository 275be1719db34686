/** Runs the test vectors of hash-vectors.ts against the hash functions for Node. */
import * as inNode from "../../../models/base/hashes.ts";
import { describeHashes } from "./hash-vectors.ts";

describeHashes("Node", inNode);
