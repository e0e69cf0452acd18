import type { PathFor } from "./apiPath";
import { get, RejectedError } from "./session";

/** Like [get], but returns undefined if the API returns 404. */
export const getIfExists = <P extends PathFor<"GET">>(path: P) =>
  get(path).catch((error: unknown) => {
    if (error instanceof RejectedError && error.problem.status === 404) return undefined;
    throw error;
  });
