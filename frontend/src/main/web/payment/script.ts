import { RejectedError } from "../common/session";

/** A script that has not loaded after this many milliseconds counts as failed. */
const LOADS_WITHIN = 20_000;

/** Loads a provider's script from the provider's own server, as all providers require. */
export const loadScript = (address: string) =>
  loaded((resolve, reject) => {
    const script = document.createElement("script");
    script.src = address;
    script.onload = resolve;
    script.onerror = reject;
    document.head.append(script);
  });

/** Waits until a provider's script or form has loaded, and fails after a timeout. */
export const loaded = (load: (resolve: () => void, reject: (cause: unknown) => void) => void) =>
  new Promise<void>((resolve, reject) => {
    setTimeout(() => reject(new Error("timeout")), LOADS_WITHIN);
    load(() => resolve(), reject);
  });

/**
 * Runs a provider's code. Whatever error it throws, the customer sees a message and can try again.
 */
export async function withProvider<T>(code: () => Promise<T>): Promise<T> {
  try {
    return await code();
  } catch (cause) {
    // The cause is logged for the merchant, who has no other way to learn what the provider objects
    // to.
    console.info("The provider's script failed", cause);
    throw new RejectedError({ status: 0, code: "PROVIDER_SCRIPT_FAILED" });
  }
}

/**
 * Pays with the details that the customer has entered.
 *
 * @returns the token with which the order's page completes the payment, or the reason why there is
 * none. It returns neither if the browser leaves for the provider's window.
 */
export type Pay = (
  fields: Record<string, string>,
) => Promise<{ token?: string | undefined; rejection?: string | undefined }>;
