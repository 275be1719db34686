import * as inNode from "../../../models/base/hashes.ts";
import { describeHashes } from "./hash-vectors.ts";

describeHashes("Node", inNode);
