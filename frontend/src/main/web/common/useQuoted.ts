import { useEffect, useState } from "preact/hooks";
import { retryWhileUnavailable } from "./postOnce";
import { problemOf, type Problem } from "./session";

export type Quoted<T> = { quote?: T; problem?: Problem };

/**
 * Requests a quote whenever the `subject` changes, and never returns that of another subject. The
 * result is empty without a subject, and until the response has arrived.
 *
 * @param delay the milliseconds without a change after which the request is sent
 */
export function useQuoted<T>(subject: unknown, send: () => Promise<T>, delay = 0): Quoted<T> {
  const key = subject ? JSON.stringify(subject) : "";
  const [result, setResult] = useState<[string, Quoted<T>]>();
  useEffect(() => {
    if (!key) return;
    let isCurrent = true;
    const request = () =>
      retryWhileUnavailable(async () => (isCurrent ? { quote: await send() } : {}))
        .catch((error: unknown) => ({ problem: problemOf(error) }))
        .then((quoted) => isCurrent && setResult([key, quoted]));
    const timer = delay ? setTimeout(request, delay) : void request();
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [key]);
  return result?.[0] === key ? result[1] : {};
}
