import type { PathFor } from "./apiPath";
import { retryWhenLimited } from "./retryWhenLimited";
import { get, RejectedError } from "./session";

/** Like [get], but returns undefined if the API returns 404, and waits out a rate limit. */
export const getIfExists = <P extends PathFor<"GET">>(path: P) =>
  retryWhenLimited(() => get(path)).catch((error: unknown) => {
    if (error instanceof RejectedError && error.problem.status === 404) return undefined;
    throw error;
  });
