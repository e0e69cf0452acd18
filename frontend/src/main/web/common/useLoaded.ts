import { useEffect, useRef, useState } from "preact/hooks";
import type { AnswerOf, PathFor } from "./apiPath";
import { watch } from "./live";
import { preloaded } from "./preloaded";
import { Away, get, Refused, type Problem } from "./session";

export type Loaded<T> = {
  data: T | undefined;
  problem: Problem | undefined;
  /** The service did not answer. The request is repeated. */
  isAway: boolean;
  reload: () => Promise<void>;
};

/**
 * Caches the last response for each path, so that a page appears at once when the visitor goes back
 * to it.
 */
const answers = new Map<string, unknown>();

/**
 * Empties the cache. Call it after a deletion, so that no page starts by showing what was deleted.
 */
export const forgetAnswers = () => answers.clear();

/** Returns the last response for a path, without a request. */
export const lastAnswer = (path: string) => answers.get(path);

/** Returns whether a path was answered, even without content. */
export const isAnswered = (path: string) => answers.has(path);

const RETRY = { first: 1000, max: 10_000 };

/**
 * Marks a request as a poll, which an overloaded gateway refuses before any other request (RFC
 * 9218).
 */
const POLL = { Priority: "u=7" };

/**
 * These statuses mean that the data is gone or that this visitor may not see it, so the request is
 * not repeated.
 */
const FINAL = [401, 403, 404, 410];

/**
 * Loads a response of the API, unless it was embedded in the HTML document. It is loaded again when
 * `path` changes, when the page becomes visible, and while the shop is down.
 *
 * @param pace returns the milliseconds until the next poll, or undefined to stop polling
 * @param isWatched whether changes are pushed over the WebSocket while it is connected, in which
 *   case the page does not poll
 */
export function useLoaded<P extends PathFor<"GET">>(
  path: P | "" | undefined,
  pace: (data: AnswerOf<"GET", P>) => number | undefined = () => undefined,
  isWatched = false,
): Loaded<AnswerOf<"GET", P>> {
  type T = AnswerOf<"GET", P>;
  const latestPace = useRef(pace);
  latestPace.current = pace;
  const [loaded, setLoaded] = useState<Omit<Loaded<T>, "reload">>({
    data: (answers.get(path ?? "") as T | undefined) ?? preloaded(path),
    problem: undefined,
    isAway: false,
  });
  const [reload, setReload] = useState(() => async () => {});

  useEffect(() => {
    if (!path) return;
    let isCurrent = true;
    let isPushed = false;
    let known = preloaded<T>(path);
    let pushes = 0;
    let timer = 0;
    let retry = RETRY.first;

    // The delay is random, so that thousands of open pages do not send their requests at the same
    // moment.
    const loadAfter = (wait: number | undefined, atLeast = 0) => {
      clearTimeout(timer);
      if (!wait || !isCurrent || isPushed) return;
      const poll = () => document.hidden || load(known ? POLL : {});
      timer = setTimeout(poll, atLeast + wait * (0.75 + Math.random() / 2));
    };
    const take = (data: T) => {
      answers.set(path, (known = data));
      if (isCurrent) setLoaded({ data, problem: undefined, isAway: false });
      retry = RETRY.first;
      loadAfter(latestPace.current(data));
    };
    const load = async (headers = {}) => {
      clearTimeout(timer);
      const pushesBefore = pushes;
      try {
        const data = await get(path, headers);
        // A state that was pushed during the request may be newer than the response, and would not
        // be pushed again. The response is then dropped.
        if (pushes === pushesBefore) take(data);
      } catch (error) {
        if (!(error instanceof Refused || error instanceof Away)) throw error;
        const problem = error instanceof Refused ? error.problem : undefined;
        if (problem && (FINAL.includes(problem.status) || !(known || problem.retryAfter))) {
          if (isCurrent) setLoaded({ data: undefined, problem, isAway: false });
        } else {
          if (isCurrent) setLoaded((before) => ({ ...before, isAway: true }));
          loadAfter(retry, 1000 * (error.retryAfter ?? 0));
          retry = Math.min(2 * retry, RETRY.max);
        }
      }
    };
    const loadIfSeen = () => void (document.hidden || load());
    const takePushed = (body: unknown) => {
      const wasPushed = isPushed;
      isPushed = body !== undefined;
      pushes += Number(isPushed);
      if (isPushed) take(body as T);
      else if (wasPushed) loadAfter(latestPace.current(known!));
    };

    if (known) take((answers.get(path) as T | undefined) ?? known);
    else void load();
    setReload(() => () => load());
    const unwatch = isWatched ? watch({ path, take: takePushed }) : undefined;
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

  return { ...loaded, reload };
}
