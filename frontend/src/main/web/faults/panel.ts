/** The client of `FaultPanel`, the local mall's server for this page. */
import { useEffect, useState } from "preact/hooks";

const POLL_MILLIS = 1000;

/** A response has either `data` or the text of an `error`. The status is 0 for a network error. */
export type Result<T> = { status: number; data?: T; error?: string };

export async function request<T>(method: "GET" | "POST", path: string): Promise<Result<T>> {
  try {
    const response = await fetch(path, { method });
    const { ok, status } = response;
    return ok ? { status, data: await response.json() } : { status, error: await response.text() };
  } catch (error) {
    return { status: 0, error: String(error) };
  }
}

/** Polls while the page is visible. There is no backoff, so that a recovery shows immediately. */
export function usePolled<T>(method: "GET" | "POST", path: string) {
  const [result, setResult] = useState<Partial<Result<T>>>({});
  useEffect(() => {
    let isMounted = true;
    const poll = async () => {
      if (!isMounted) return;
      if (!document.hidden) setResult(await request<T>(method, path));
      setTimeout(poll, POLL_MILLIS);
    };
    void poll();
    return () => void (isMounted = false);
  }, [path]);
  return result;
}
