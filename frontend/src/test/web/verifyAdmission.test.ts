import { expect, test } from "vitest";
import { verifyAdmission } from "../../main/web/storefront/release/verifyAdmission";

const START = "2026-01-01T10:00:00Z";
/** With this secret, the lot of "worse" ranks behind the others. */
const SECRET = "secret";
const at = (second: number) => `2026-01-01T10:00:0${second}Z`;
const bytes = (text: string) => new TextEncoder().encode(text);
const hash = async (text: string) =>
  [...new Uint8Array(await crypto.subtle.digest("SHA-256", bytes(text)))]
    .map((it) => it.toString(16).padStart(2, "0"))
    .join("");
const wines = (...items: number[]) => ({ items, units: items.reduce((sum, it) => sum + it) });

async function chained(lines: object[], count: string) {
  const texts: string[] = [];
  const end = { [count]: lines.length, lotteryHash: await hash(SECRET), lotterySecret: SECRET };
  for (const line of [...lines, end]) {
    texts.push(JSON.stringify({ ...line, previous: await hash(texts.at(-1) ?? "sale") }));
  }
  return texts.join("\n");
}

async function verdict(claims: object, admissions: object[], lots: object[] = []) {
  const es256 = { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" };
  const keys = await crypto.subtle.generateKey(es256, true, ["sign", "verify"]);
  const lotteryHash = await hash(SECRET);
  const signed = [{}, { ...claims, pool: "sale", sub: "me", lotteryHash }]
    .map((it) => btoa(JSON.stringify(it)))
    .join(".");
  const signature = new Uint8Array(await crypto.subtle.sign(es256, keys.privateKey, bytes(signed)));
  const result = await verifyAdmission(
    "sale",
    `${signed}.${btoa(String.fromCharCode(...signature))}`,
    await chained(admissions, "admitted"),
    [await crypto.subtle.exportKey("jwk", keys.publicKey)],
    lotteryHash,
    () => chained(lots, "lots"),
  );
  return result.isRight || result.because;
}

test("only the waitlist of another wine may be served behind a later arrival", async () => {
  const ownAdmission = {
    number: 1,
    person: await hash("sale:me"),
    ...wines(0, 2),
    arrivedAt: at(2),
    admittedAt: at(2),
  };
  const served = { number: 2, person: "other", units: 1, arrivedAt: at(1), admittedAt: at(3) };

  expect(await verdict(ownAdmission, [ownAdmission, served])).toBe(true);
  expect(await verdict(ownAdmission, [ownAdmission, { ...served, ...wines(0, 1) }])).toBe(
    "LOG_CHANGED",
  );
  expect(await verdict(ownAdmission, [ownAdmission, { ...served, admittedAt: at(1) }])).toBe(
    "LOG_CHANGED",
  );
  expect(await verdict(ownAdmission, [{ ...ownAdmission, ...wines(1, 1) }])).toBe("NOT_IN_LOG");
});

test.each([
  [false, wines(0, 3), true],
  [false, wines(1, 1), "PASSED_OVER"],
  [true, wines(0, 3), "PASSED_OVER"],
])("a lot with acceptsFewer %s that loses to %j is %s", async (acceptsFewer, won, expected) => {
  const lot = {
    person: await hash("sale:me"),
    drawAt: START,
    state: "DRAWN",
    ...wines(1, 1),
    acceptsFewer,
  };
  const worse = { number: 1, person: "worse", ...won, arrivedAt: START, admittedAt: START };

  expect(await verdict(lot, [worse], [lot])).toBe(expected);
});

test.each([
  ["deleted", { person: "another" }, "LOT_MISSING"],
  ["made smaller", wines(1), "LOT_MISSING"],
  ["skipped in its draw", { state: "UNDRAWN" }, "LOT_MISSING"],
  ["marked as withdrawn", { state: "LEFT" }, "LOT_WITHDRAWN"],
])("a lot that was %s fails the check", async (_, forgery, expected) => {
  const lot = { person: await hash("sale:me"), drawAt: START, state: "DRAWN", ...wines(2) };

  expect(
    await verdict(
      lot,
      [],
      [
        { ...lot, ...forgery },
        { ...lot, person: "worse" },
      ],
    ),
  ).toBe(expected);
});
