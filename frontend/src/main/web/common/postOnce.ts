import type { ResponseOf, BodyOf, NoOthers, PathFor } from "./apiPath";
import { storedKey } from "./idempotencyKey";
import { enter } from "./live";
import { UnavailableError, failureOf, RejectedError, uncheckedCall, type Problem } from "./session";

type Post<Extra = never> = <P extends PathFor<"POST">, Body extends BodyOf<"POST", P>>(
  path: P,
  body: Body & NoOthers<Body, BodyOf<"POST", P>>,
  extra?: Extra,
) => Promise<ResponseOf<"POST", P>>;

const ATTEMPTS = 4;

/**
 * Sends a request that must take effect only once, even after a second click, a retry or a reload.
 * The same request keeps its idempotency key until it gets a response.
 */
export const postOnce: Post<Record<string, string>> = (path, body, headers = {}) =>
  once(path, body, (key) => post(path, body, key, headers));

/**
 * Like [postOnce], for an entry to a release or the claim of a coupon. The request is sent over the
 * page's WebSocket if that is connected.
 * @param ticket the ticket that the entry queue gave to the customer
 */
export const enterOnce: Post<string> = (path, body, ticket) =>
  once(path, body, async (key) => {
    const response = await enter({ path, ...(body as object), key, ticket });
    // The WebSocket keeps the token with which it was opened. An HTTP request can refresh the
    // token, so 401 and 403 are tried again that way.
    if (!response || response.status === 401 || response.status === 403) {
      return post(path, body, key, ticket ? { "Queue-Ticket": ticket } : {});
    }
    if (response.status < 400) return response.body;
    throw failureOf(response.body as Problem, response.retryAfter);
  });

const keyName = (path: string) => `once:${path}`;

/** Whether this browser has sent a request to this path that still awaits its result. */
export const awaitsResult = (path: string) => localStorage.getItem(keyName(path)) !== null;

const post = (path: string, body: unknown, key: string, headers: Record<string, string>) =>
  uncheckedCall("POST", path, { body, headers: { "Idempotency-Key": key, ...headers } });

async function once<T>(path: string, body: unknown, send: (key: string) => Promise<T>): Promise<T> {
  const name = keyName(path);
  const key = storedKey(name, JSON.stringify(body));
  try {
    const response = await retryWhileUnavailable(() => send(key));
    // In a lottery or an entry queue, the result comes with a retry of the same request.
    const outcome = (response as { outcome?: string } | undefined)?.outcome;
    if (outcome !== "IN_LOTTERY" && outcome !== "QUEUED") localStorage.removeItem(name);
    return response;
  } catch (error) {
    if (error instanceof RejectedError) localStorage.removeItem(name);
    throw error;
  }
}

/** Retries a request a few times while it has no response, and obeys `Retry-After`. */
export async function retryWhileUnavailable<T>(
  send: () => Promise<T>,
  attempts = ATTEMPTS,
): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await send();
    } catch (error) {
      if (error instanceof RejectedError) throw error;
      if (attempt === attempts)
        throw error instanceof UnavailableError ? error : new UnavailableError();
      const seconds = Math.max(attempt, (error as UnavailableError).retryAfter ?? 0);
      // Jitter spreads out the clients that were rejected together.
      await new Promise((resolve) => setTimeout(resolve, 1000 * (seconds + Math.random() / 2)));
    }
  }
}
