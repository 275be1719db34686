import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { formatEndpoint, isLoopback, parseEndpoint } from "../../../../src/addons/sockets/transport/endpoint.ts";

const endpoints = fc.record({
  transport: fc.constantFrom("udp" as const, "tcp" as const),
  ip: fc.oneof(fc.ipV4(), fc.ipV6()),
  port: fc.nat(65_535),
});

describe("an endpoint", () => {
  it("survives a round trip through text", async () => {
    await fc.assert(
      fc.property(endpoints, (written) => {
        const endpoint = parseEndpoint(formatEndpoint(written))!;
        expect(endpoint).toMatchObject({ transport: written.transport, port: written.port });
        expect(parseEndpoint(formatEndpoint(endpoint))).toEqual(endpoint);
      }),
    );
    expect(parseEndpoint("tcp://[0:0:0:0:0:0:0:1]:9")).toEqual({ transport: "tcp", ip: "::1", port: 9 });
  });

  it("is parsed from arbitrary text without an exception", async () => {
    await fc.assert(
      fc.property(fc.string(), (text) => {
        const endpoint = parseEndpoint(text);
        expect(endpoint === undefined || formatEndpoint(endpoint).length > 0).toBe(true);
      }),
    );
  });

  it.each([
    "",
    "127.0.0.1:4711",
    "http://127.0.0.1:4711",
    "udp://localhost:4711",
    "udp://127.0.0.1",
    "udp://127.0.0.1:65536",
    "udp://127.0.0.1:-1",
    "udp://127.0.0.256:1",
    "udp://[127.0.0.1]:1",
    "udp://::1:1",
    "udp://127.0.0.1:1 ",
  ])("is not parsed from %j", (text) => {
    expect(parseEndpoint(text)).toBeUndefined();
  });

  it("is loopback only for 127.0.0.0/8 and ::1", () => {
    for (const ip of ["127.0.0.1", "127.9.9.9", "::1"]) expect(isLoopback({ ip })).toBe(true);
    for (const ip of ["0.0.0.0", "::", "192.168.0.1", "126.0.0.1"]) expect(isLoopback({ ip })).toBe(false);
  });
});
