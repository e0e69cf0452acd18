/**
 * Returns the hash in hexadecimal digits. Browsers offer this function only over HTTPS and on
 * localhost.
 */
export async function sha256(text: string) {
  const hash = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(text));
  return Array.from(new Uint8Array(hash), (byte) => byte.toString(16).padStart(2, "0")).join("");
}
