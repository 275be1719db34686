import { expect, it } from "vitest";
import { ProtocolSettingError } from "../../../sim/protocol/framework/protocol-model.ts";
import { withSetupErrors } from "../../../src/run/base/setup-error.ts";
import { setupErrorOf } from "../setup-errors.ts";

const own = new ProtocolSettingError("too slow.", ["every"], "shorten it");
const throwing = (error: Error) => () =>
  withSetupErrors(["protocols", "p"], () => {
    throw error;
  });

it.each([
  ["this copy", own],
  ["another copy", Object.assign(new Error(own.message), { ...own })],
  ["an older version", Object.assign(new Error(own.message), { path: own.path, hint: own.hint })],
])("places an error from %s of the package", (_, error) => {
  const expected = { path: ["protocols", "p", "every"], cause: "too slow", remedy: "Shorten it." };
  expect(setupErrorOf(throwing(error))).toMatchObject(expected);
});

it("passes on a system error, which also has a path", () => {
  const error = Object.assign(new Error("ENOENT"), { path: "file" });
  expect(throwing(error)).toThrow(error);
});
