import { expect, test } from "vitest";
import { isMalformed, lacksPrefix } from "../../main/web/common/vatNumber";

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
  expect([isMalformed(number, country), lacksPrefix(number, country)]).toEqual([false, false]);
});

test.each([
  ["FR12", "FR"],
  ["FR4030326504", "FR"],
  ["DE13669597", "KR"],
  ["12345", "DE"],
  ["none", "KR"],
])("%s is rejected in %s", (number, country) => {
  expect(isMalformed(number, country)).toBe(true);
});

test.each([
  ["40303265045", "FR"],
  ["GR094259216", "GR"],
])("%s gets a warning in %s", (number, country) => {
  expect([isMalformed(number, country), lacksPrefix(number, country)]).toEqual([false, true]);
});
