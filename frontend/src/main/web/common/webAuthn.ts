/** The two ceremonies of WebAuthn, between the shop's API and the user's device. */

import type { Api } from "./api";
import type { User } from "./user";
import { call, RejectedError } from "./session";
import { shop } from "./shop";

/** Browsers offer passkeys only over HTTPS and on localhost. */
export const canUsePasskeys = () => "PublicKeyCredential" in window;

/** Lets the device make a passkey, unless it holds one of the `existing` ones. */
export async function addPasskey(
  user: User,
  name: string,
  proof: Api["PasskeyProof"],
  existing: Api["Passkey"][],
) {
  const { challenge, rpId, userHandle, algorithms } = await call(
    "POST",
    "/api/users/me/passkeys/challenge",
    { body: proof },
  );
  const { response } = await fromDevice<AuthenticatorAttestationResponse>(
    navigator.credentials.create({
      publicKey: {
        challenge: new TextEncoder().encode(challenge),
        rp: { id: rpId, name: shop.shopName },
        user: { id: decode(userHandle), name: user.email, displayName: user.name },
        pubKeyCredParams: algorithms.map((alg) => ({ type: "public-key", alg })),
        excludeCredentials: existing.map((it) => ({
          type: "public-key",
          id: decode(it.credentialId),
        })),
        authenticatorSelection: {
          residentKey: "required",
          requireResidentKey: true,
          userVerification: "required",
        },
      },
    }),
  );
  await call("POST", "/api/users/me/passkeys", {
    body: {
      name,
      challenge,
      clientDataJSON: encode(response.clientDataJSON),
      attestationObject: encode(response.attestationObject),
    },
  });
}

/** Lets the user choose a passkey, and returns its assertion for a new challenge. */
export async function requestPasskey(
  options: CredentialRequestOptions = {},
): Promise<Api["PasskeyAssertion"]> {
  const { challenge, rpId } = await call("POST", "/api/session/passkey/challenge");
  const { id, response } = await fromDevice<AuthenticatorAssertionResponse>(
    navigator.credentials.get({
      ...options,
      publicKey: {
        challenge: new TextEncoder().encode(challenge),
        rpId,
        userVerification: "required",
      },
    }),
  );
  return {
    challenge,
    credentialId: id,
    userHandle: encode(response.userHandle!),
    clientDataJSON: encode(response.clientDataJSON),
    authenticatorData: encode(response.authenticatorData),
    signature: encode(response.signature),
  };
}

/** Browsers do not tell a page whether the user has cancelled or has no passkey. */
async function fromDevice<Result>(request: Promise<Credential | null>) {
  try {
    return (await request) as Credential & { response: Result };
  } catch (error) {
    const exists = (error as Error).name === "InvalidStateError";
    throw new RejectedError({ status: 0, code: exists ? "PASSKEY_EXISTS" : "PASSKEY_NOT_USED" });
  }
}

const encode = (bytes: ArrayBuffer) =>
  btoa(String.fromCharCode(...new Uint8Array(bytes)))
    .replaceAll("+", "-")
    .replaceAll("/", "_")
    .replaceAll("=", "");

const decode = (text: string) =>
  Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (it) => it.charCodeAt(0));
