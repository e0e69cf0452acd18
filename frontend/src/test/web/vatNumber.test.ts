import { expect, test } from "vitest";
import { looksMistyped } from "../../main/web/common/vatNumber";

test.each([
  ["FR 40 303 265 045", "FR"],
  ["ESB58378431", "ES"],
  ["IE3628739UA", "IE"],
  ["BE1234567894", "BE"],
  ["el094259216", "GR"],
  ["XI432525179", "GB"],
  ["CHE-107.787.577 MWST", "CH"],
  ["DE136695976", "FR"],
  ["123-45-67890", "KR"],
  ["", "FR"],
])("%s gets no warning in %s", (number, country) => {
  expect(looksMistyped(number, country)).toBe(false);
});

test.each([
  ["FR4030326504", "FR"],
  ["40303265045", "FR"],
  ["DE13669597", "KR"],
  ["GR094259216", "GR"],
])("%s gets a warning in %s", (number, country) => {
  expect(looksMistyped(number, country)).toBe(true);
});
