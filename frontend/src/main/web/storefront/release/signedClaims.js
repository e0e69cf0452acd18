// @ts-check
/** Reads the shop's receipts. This is JavaScript, because `docs/reference/verify-ballot.mjs` imports it. */

/** @param {string} base64url */
const decode = (base64url) =>
  Uint8Array.from(atob(base64url.replace(/-/g, "+").replace(/_/g, "/")), (letter) =>
    letter.charCodeAt(0),
  );

/** @param {string} part */
const parse = (part) => JSON.parse(new TextDecoder().decode(decode(part)));

/**
 * Returns the claims of a receipt without verifying its signature.
 * @param {string} receipt
 */
export const claimsOf = (receipt) => parse(receipt.split(".")[1] ?? "");

/**
 * Whether the receipt (a JWS, ES256) is signed by the shop.
 * @param {string[]} parts
 * @param {(JsonWebKey & { kid?: string })[]} keys
 */
async function isSigned([header = "", claims = "", signature = ""], keys) {
  const { kid } = parse(header);
  const key = keys.find((it) => it.kid === kid);
  if (!key) return false;
  const curve = { name: "ECDSA", namedCurve: "P-256" };
  const point = /** @type {JsonWebKey} */ ({ kty: key.kty, crv: key.crv, x: key.x, y: key.y });
  return crypto.subtle.verify(
    { name: "ECDSA", hash: "SHA-256" },
    await crypto.subtle.importKey("jwk", point, curve, false, ["verify"]),
    decode(signature),
    new TextEncoder().encode(`${header}.${claims}`),
  );
}

/**
 * Returns the claims of a receipt, unless the shop has not signed it.
 * @param {string} receipt
 * @param {JsonWebKey[]} keys
 */
export async function signedClaims(receipt, keys) {
  const parts = receipt.trim().split(".");
  const isReceipt = parts.length === 3 && (await isSigned(parts, keys).catch(() => false));
  return isReceipt ? claimsOf(receipt) : undefined;
}
