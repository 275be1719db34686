/** Entry point of the standalone page's worker, which also reads uploads and advises. */
import "../../platform/node/globals.ts";
import { serveRequests } from "./serve-requests.ts";
import { handleUploadRequest } from "./upload-requests.ts";

serveRequests(handleUploadRequest);
