import { useEffect, useRef, useState } from "preact/hooks";
import { Away, get, Refused, type Problem } from "./session";

export type Loaded<T> = {
  data: T | undefined;
  problem: Problem | undefined;
  /** The service did not answer. The request is repeated. */
  isAway: boolean;
  reload: () => Promise<void>;
};

/** The last answers, so that the back button shows its page at once. */
const answers = new Map<string, unknown>();

/** After a deletion, so that no page begins with what is gone. */
export const forgetAnswers = () => answers.clear();

const RETRY = { first: 1000, max: 10_000 };

/**
 * Loads an answer of the API. Loads it again when `path` changes, when the page becomes visible,
 * and while the shop is down.
 *
 * @param pace returns the milliseconds until the next request, if any
 */
export function useLoaded<T>(
  path: string | undefined,
  pace: (data: T) => number | undefined = () => undefined,
): Loaded<T> {
  const latestPace = useRef(pace);
  latestPace.current = pace;
  const [loaded, setLoaded] = useState<Omit<Loaded<T>, "reload">>({
    data: answers.get(path ?? "") as T | undefined,
    problem: undefined,
    isAway: false,
  });
  const [reload, setReload] = useState(() => async () => {});

  useEffect(() => {
    if (!path) return;
    let isCurrent = true;
    let timer = 0;
    let retry = RETRY.first;

    const load = async () => {
      clearTimeout(timer);
      let next: number | undefined;
      try {
        const data = await get<T>(path);
        answers.set(path, data);
        if (isCurrent) setLoaded({ data, problem: undefined, isAway: false });
        next = latestPace.current(data);
        retry = RETRY.first;
      } catch (error) {
        if (error instanceof Refused) {
          if (isCurrent) setLoaded({ data: undefined, problem: error.problem, isAway: false });
        } else if (error instanceof Away) {
          if (isCurrent) setLoaded((before) => ({ ...before, isAway: true }));
          next = retry;
          retry = Math.min(2 * retry, RETRY.max);
        } else {
          throw error;
        }
      }
      // Random, so that thousands of open pages do not send their requests at the same moment.
      if (next && isCurrent) timer = setTimeout(loadIfSeen, next * (0.75 + Math.random() / 2));
    };
    const loadIfSeen = () => void (document.hidden || load());

    void load();
    setReload(() => load);
    document.addEventListener("visibilitychange", loadIfSeen);
    addEventListener("online", loadIfSeen);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
      document.removeEventListener("visibilitychange", loadIfSeen);
      removeEventListener("online", loadIfSeen);
    };
  }, [path]);

  return { ...loaded, reload };
}
