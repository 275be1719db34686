import { expect, test } from "vitest";
import type { Parameter } from "../../../../models/base/parameters.ts";
import { boardCatalogue } from "../../../../models/board/catalogue.ts";
import { layer } from "../../../../sim/radio/ieee802154/phy.ts";
import { listening, parameters } from "../../../../sim/radio/ieee802154/settings.ts";

test("boards have the sensitivities of their data sheets", () => {
  expect(boardCatalogue.nrf52840.radios.ieee802154.sensitivityDbm).toBe(-100);
  expect(boardCatalogue.telosb.radios.ieee802154.sensitivityDbm).toBe(-95);
});

test("every default cites a source", () => {
  const catalogues = Object.values(listening.catalogue).map(({ parameters }) => parameters);
  for (const described of [parameters, ...catalogues]) {
    for (const [name, parameter] of Object.entries<Parameter>(described)) {
      if ("default" in parameter) expect(parameter.source, name).toBeTruthy();
    }
  }
});

test("the allowed sensitivity range covers all boards and lies above the ideal receiver's", () => {
  expect(parameters.sensitivity.minimum).toBeGreaterThan(layer.idealSensitivityDbm);
  for (const { radios } of Object.values(boardCatalogue)) {
    if (!("ieee802154" in radios)) continue;
    const { sensitivityDbm } = radios.ieee802154;
    expect(sensitivityDbm).toBeGreaterThan(parameters.sensitivity.minimum);
    expect(sensitivityDbm).toBeLessThan(parameters.sensitivity.maximum);
  }
});
