import { useEffect, useRef, useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { enter } from "../../common/user";
import { outage, UnavailableError, call, isRejection, RejectedError } from "../../common/session";
import { loginTexts } from "../../messages/later";

const NOTICE_AFTER = 2_000;
const RETRY_TIMEOUT = 120_000;
const PAUSE_SECONDS_MAX = 5;

/** `LOGIN_LOCKED` has the status 429 too, but is final, and is shown to the customer. */
const isTemporary = (error: unknown): error is UnavailableError | RejectedError =>
  error instanceof UnavailableError || isLimited(error);

const isLimited = (error: unknown): error is RejectedError =>
  isRejection(error, "TOO_MANY_REQUESTS");

/** Sends the requests of a login or a form with a password, and retries them while the gateway is overloaded. */
export function useAuthRetry() {
  const isOpen = useRef(true);
  useEffect(() => () => void (isOpen.current = false), []);

  /** Retries a request that the shop could not accept, until the customer leaves the form. */
  async function withRetry<T>(send: () => Promise<T>, isRetryable = isTemporary): Promise<T> {
    const deadline = Date.now() + RETRY_TIMEOUT;
    for (let attempt = 1; ; attempt++) {
      try {
        return await send();
      } catch (error) {
        if (!isRetryable(error) || Date.now() >= deadline) throw error;
        // The shop has responded, so the page shows [RetryNotice] instead of an outage.
        if (error.retryAfter) outage.set(false);
        const seconds = Math.max(Math.min(attempt, PAUSE_SECONDS_MAX), error.retryAfter ?? 0);
        await new Promise((resolve) => setTimeout(resolve, 1000 * (seconds + Math.random())));
        if (!isOpen.current) throw error;
      }
    }
  }

  /**
   * Like [withRetry], for a request that spends a proof or a link. It is retried only after the rate
   * limit, because after a timeout or a 503 it may have taken effect.
   */
  const withRateLimitRetry = <T,>(send: () => Promise<T>) => withRetry(send, isLimited);

  /** Logs in, and stays on the page. */
  async function openSession(credentials: Api["Credentials"]) {
    const send = () => call("POST", "/api/session", { body: credentials });
    // A retried two-factor code may be spent or expired, and would count as a wrong one.
    await (credentials.code ? send() : withRetry(send));
  }

  async function logIn(credentials: Api["Credentials"], then: string | null) {
    await openSession(credentials);
    await withRetry(() => enter(then));
  }

  return { withRetry, withRateLimitRetry, openSession, logIn };
}

/** Tells the customer why a form takes long. Screen readers need the element before its text. */
export function RetryNotice({ isBusy }: { isBusy: boolean }) {
  const [isLate, setLate] = useState(false);
  useEffect(() => {
    const timer = isBusy ? setTimeout(() => setLate(true), NOTICE_AFTER) : undefined;
    return () => {
      clearTimeout(timer);
      setLate(false);
    };
  }, [isBusy]);
  const isShown = !outage.use() && isLate;
  return (
    <p class={isShown ? "notice" : "visually-hidden"} aria-live="polite">
      {isShown && loginTexts.waiting}
    </p>
  );
}
