import { useEffect, useRef, useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { enter } from "../../common/user";
import { away, Away, call, isRefusal, Refused } from "../../common/session";
import { loginTexts } from "../../messages/later";

const NOTICE_AFTER = 2_000;
const PATIENCE = 120_000;
const PAUSE_SECONDS_MAX = 5;

/** `LOGIN_LOCKED` has the status 429 too, but is an answer for the customer to read. */
const isTemporary = (error: unknown): error is Away | Refused =>
  error instanceof Away ||
  (error instanceof Refused &&
    ["TOO_MANY_REQUESTS", "REQUEST_IN_PROGRESS"].includes(error.problem.code));

const isLimited = (error: unknown): error is Refused => isRefusal(error, "TOO_MANY_REQUESTS");

/** Sends the requests of a login or a form with a password, which wait for their turn at the gateway. */
export function useTurn() {
  const isOpen = useRef(true);
  useEffect(() => () => void (isOpen.current = false), []);

  /** Repeats a request that the shop could not take, until the customer leaves the form. */
  async function inTurn<T>(send: () => Promise<T>, mayRepeat = isTemporary): Promise<T> {
    const deadline = Date.now() + PATIENCE;
    for (let attempt = 1; ; attempt++) {
      try {
        return await send();
      } catch (error) {
        if (!mayRepeat(error) || Date.now() >= deadline) throw error;
        // The shop has answered, so the page shows [TurnNotice] instead of an outage.
        if (error.retryAfter) away.set(false);
        const seconds = Math.max(Math.min(attempt, PAUSE_SECONDS_MAX), error.retryAfter ?? 0);
        await new Promise((resolve) => setTimeout(resolve, 1000 * (seconds + Math.random())));
        if (!isOpen.current) throw error;
      }
    }
  }

  /**
   * Like [inTurn], for a request that spends a proof or a link. It is repeated only after the rate
   * limit, because after a timeout or a 503 it may have taken effect.
   */
  const onceInTurn = <T,>(send: () => Promise<T>) => inTurn(send, isLimited);

  /** Logs in, and stays on the page. */
  async function openSession(credentials: Api["Credentials"]) {
    const send = () => call("POST", "/api/session", { body: credentials });
    // A repeated two-factor code may be spent or expired, and would count as a wrong one.
    await (credentials.code ? send() : inTurn(send));
  }

  async function logIn(credentials: Api["Credentials"], then: string | null) {
    await openSession(credentials);
    await inTurn(() => enter(then));
  }

  return { inTurn, onceInTurn, openSession, logIn };
}

/** Tells the customer why a form takes long. Screen readers need the element before its text. */
export function TurnNotice({ isBusy }: { isBusy: boolean }) {
  const [isLate, setLate] = useState(false);
  useEffect(() => {
    const timer = isBusy ? setTimeout(() => setLate(true), NOTICE_AFTER) : undefined;
    return () => {
      clearTimeout(timer);
      setLate(false);
    };
  }, [isBusy]);
  const isShown = !away.use() && isLate;
  return (
    <p class={isShown ? "notice" : "visually-hidden"} aria-live="polite">
      {isShown && loginTexts.waiting}
    </p>
  );
}
