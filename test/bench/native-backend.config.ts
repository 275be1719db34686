/** `npm run test:native`: tests that need a working @tensorflow/tfjs-node (src/addons/text/README.md), and fail without one. */
import { defineConfig } from "vitest/config";
import usual from "../../vitest.config.ts";

export default defineConfig({
  test: { ...usual({ mode: "test", command: "serve" }).test, include: ["test/bench/native-backend.ts"] },
});
