/** Entry point of a result page's worker. */
import "../../platform/node/globals.ts";
import { serveRequests } from "./serve-requests.ts";

serveRequests();
