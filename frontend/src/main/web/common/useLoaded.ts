import { useEffect, useRef, useState } from "preact/hooks";
import type { ResponseOf, PathFor } from "./apiPath";
import { watch } from "./live";
import { preloaded } from "./preloaded";
import { UnavailableError, get, RejectedError, type Problem } from "./session";

export type Loaded<T> = {
  data: T | undefined;
  problem: Problem | undefined;
  /** The first response is still awaited. */
  isLoading: boolean;
  /** The service did not respond. The request is retried. */
  isUnavailable: boolean;
  /** `data` is still the response for an earlier path, such as the previous search. */
  isStale: boolean;
  reload: () => Promise<void>;
};

/**
 * Caches the last response for each path, so that a page appears at once when the visitor goes back
 * to it.
 */
const cache = new Map<string, unknown>();

/**
 * Empties the cache. Call it after a deletion, so that no page starts by showing what was deleted.
 */
export const clearCache = () => cache.clear();

/** Returns the last response for a path, without a request. */
export const cachedResponse = (path: string) => cache.get(path);

/** Returns whether a path has a cached response, even an empty one. */
export const isCached = (path: string) => cache.has(path);

const RETRY = { first: 1000, max: 10_000 };

/**
 * Marks a request as a poll, which an overloaded gateway rejects before any other request (RFC
 * 9218).
 */
const POLL = { Priority: "u=7" };

/**
 * These statuses mean that the data is gone or that this visitor may not see it, so the request is
 * not retried.
 */
const FINAL = [401, 403, 404, 410];

/**
 * Loads a response of the API, unless it was embedded in the HTML document. It is loaded again when
 * `path` changes, when the page becomes visible, and while the shop is down.
 *
 * @param pollInterval returns the milliseconds until the next poll, or undefined to stop polling
 * @param isWatched whether changes are pushed over the WebSocket while it is connected, in which
 *   case the page does not poll
 */
export function useLoaded<P extends PathFor<"GET">>(
  path: P | "" | undefined,
  pollInterval: (data: ResponseOf<"GET", P>) => number | undefined = () => undefined,
  isWatched = false,
): Loaded<ResponseOf<"GET", P>> {
  type T = ResponseOf<"GET", P>;
  const latestPollInterval = useRef(pollInterval);
  latestPollInterval.current = pollInterval;
  const [loaded, setLoaded] = useState<
    Omit<Loaded<T>, "reload" | "isStale" | "isLoading"> & { of: unknown }
  >({
    of: path,
    data: (cache.get(path ?? "") as T | undefined) ?? preloaded(path),
    problem: undefined,
    isUnavailable: false,
  });
  const [reload, setReload] = useState(() => async () => {});

  useEffect(() => {
    if (!path) return;
    let isCurrent = true;
    let isPushed = false;
    let current = preloaded<T>(path);
    let pushes = 0;
    let timer = 0;
    let retry = RETRY.first;

    // The delay is random, so that thousands of open pages do not send their requests at the same
    // moment.
    const loadAfter = (wait: number | undefined, atLeast = 0) => {
      clearTimeout(timer);
      if (!wait || !isCurrent || isPushed) return;
      const poll = () => document.hidden || load(current ? POLL : {});
      timer = window.setTimeout(poll, atLeast + wait * (0.75 + Math.random() / 2));
    };
    const accept = (data: T) => {
      cache.set(path, (current = data));
      if (isCurrent) setLoaded({ of: path, data, problem: undefined, isUnavailable: false });
      retry = RETRY.first;
      loadAfter(latestPollInterval.current(data));
    };
    const load = async (headers = {}) => {
      clearTimeout(timer);
      const pushesBefore = pushes;
      try {
        const data = await get(path, headers);
        // A state that was pushed during the request may be newer than the response, and would not
        // be pushed again. The response is then dropped.
        if (pushes === pushesBefore) accept(data);
      } catch (error) {
        if (!(error instanceof RejectedError || error instanceof UnavailableError)) throw error;
        const problem = error instanceof RejectedError ? error.problem : undefined;
        if (problem && (FINAL.includes(problem.status) || !(current || problem.retryAfter))) {
          if (isCurrent) setLoaded({ of: path, data: undefined, problem, isUnavailable: false });
        } else {
          if (isCurrent) setLoaded((before) => ({ ...before, isUnavailable: true }));
          loadAfter(retry, 1000 * (error.retryAfter ?? 0));
          retry = Math.min(2 * retry, RETRY.max);
        }
      }
    };
    const loadIfSeen = () => void (document.hidden || load());
    const acceptPushed = (body: unknown) => {
      const wasPushed = isPushed;
      isPushed = body !== undefined;
      pushes += Number(isPushed);
      if (isPushed) accept(body as T);
      else if (wasPushed) loadAfter(latestPollInterval.current(current!));
    };

    if (current) accept((cache.get(path) as T | undefined) ?? current);
    else void load();
    setReload(() => () => load());
    const unwatch = isWatched ? watch({ path, onPush: acceptPushed }) : undefined;
    document.addEventListener("visibilitychange", loadIfSeen);
    addEventListener("online", loadIfSeen);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
      unwatch?.();
      document.removeEventListener("visibilitychange", loadIfSeen);
      removeEventListener("online", loadIfSeen);
    };
  }, [path]);

  const { of, ...state } = loaded;
  const isLoading = !!path && !(state.data ?? state.problem ?? state.isUnavailable);
  return { ...state, isLoading, isStale: !!state.data && of !== path, reload };
}
