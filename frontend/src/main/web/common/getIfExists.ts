import type { PathFor } from "./apiPath";
import { get, Refused } from "./session";

/** Like [get], but returns undefined if the API answers 404. */
export const getIfExists = <P extends PathFor<"GET">>(path: P) =>
  get(path).catch((error: unknown) => {
    if (error instanceof Refused && error.problem.status === 404) return undefined;
    throw error;
  });
