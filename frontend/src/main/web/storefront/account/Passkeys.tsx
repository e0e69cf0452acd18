import { useEffect, useRef, useState } from "preact/hooks";
import { passkeyTexts as text } from "../../messages/later";
import type { Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Change } from "../../common/Change";
import { CurrentPassword } from "../../common/CurrentPassword";
import { Failure } from "../../common/Failure";
import { Field, type Fields } from "../../common/Field";
import { date } from "../../common/format";
import { enter, user, type User } from "../../common/user";
import { Code } from "../../common/TwoFactor";
import { useQuery } from "../../common/router";
import { call, isRejection } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { addPasskey, requestPasskey, canUsePasskeys } from "../../common/webAuthn";
import { deviceOf } from "./userAgent";
import { useAuthRetry } from "./useAuthRetry";

/** The storage key that says whether this browser has `used` a passkey, or has `declined` the offer. */
const HISTORY = "passkey";

/** Half of the time for which a challenge is valid. */
const RENEW_AFTER_MILLIS = 5 * 60_000;

/** Signs in with a passkey, by a button or by the browser's suggestion in the form. */
export function PasskeyButton({ then }: { then: string | null }) {
  const { isBusy, problem, run } = useAction();
  const { withRetry, withRateLimitRetry } = useAuthRetry();
  const logIn = async (body: Api["PasskeyAssertion"]) => {
    await withRateLimitRetry(() => call("POST", "/api/session/passkey", { body })).catch(
      (error: unknown) => {
        if (isRejection(error, "PASSKEY_UNKNOWN")) localStorage.removeItem(HISTORY);
        throw error;
      },
    );
    localStorage.setItem(HISTORY, "used");
    await withRetry(() => enter(then));
  };
  const suggestAgain = (error: unknown): never => {
    suggestion.start();
    throw error;
  };
  const suggestion = useSuggestion((assertion) => void run(() => logIn(assertion)));
  if (!canUsePasskeys()) return null;

  const prompt = async () => {
    // A browser runs only one request for a passkey at a time.
    suggestion.stop();
    await withRetry(requestPasskey).then(logIn).catch(suggestAgain);
  };
  return (
    <>
      <button
        class="button large"
        type="button"
        aria-disabled={isBusy}
        onClick={() => void run(prompt)}
      >
        {text.use}
      </button>
      <Failure of={problem} />
    </>
  );
}

/**
 * Lets the browser suggest passkeys in the address field (conditional UI), and returns functions
 * that stop and restart it. The challenge costs a request, so only a browser that has used a passkey
 * asks.
 */
function useSuggestion(onChosen: (assertion: Api["PasskeyAssertion"]) => void) {
  const request = useRef<AbortController>(undefined);
  const isOpen = useRef(true);
  const timer = useRef<number>(undefined);
  const stop = () => {
    clearTimeout(timer.current);
    request.current?.abort();
  };
  const suggest = async () => {
    stop();
    const { signal } = (request.current = new AbortController());
    timer.current = window.setTimeout(suggest, RENEW_AFTER_MILLIS);
    if (!(await PublicKeyCredential.isConditionalMediationAvailable?.())) return;
    // The user has not asked for this, so a failure is not shown. The button still works.
    await requestPasskey({ mediation: "conditional", signal }).then(onChosen, () => {});
  };
  const start = () => {
    if (isOpen.current && canUsePasskeys() && localStorage.getItem(HISTORY) === "used")
      void suggest();
  };
  useEffect(() => {
    start();
    return () => {
      isOpen.current = false;
      stop();
    };
  }, []);
  return { start, stop };
}

/** Offers a passkey until this browser has used one, or the user has declined. */
export function PasskeyOffer() {
  const [isAnswered, setAnswered] = useState(localStorage.getItem(HISTORY) !== null);
  if (isAnswered || !canUsePasskeys() || !user.get()?.emailConfirmed) return null;
  const decline = () => {
    localStorage.setItem(HISTORY, "declined");
    setAnswered(true);
  };
  return (
    <div class="row">
      <p class="soft">{text.offer}</p>
      <a href="/account?passkey">{text.setUp}</a>
      <button class="link" type="button" onClick={decline}>
        {text.decline}
      </button>
    </div>
  );
}

/** Lists the user's passkeys, and adds and removes them. */
export function Passkeys({ of: owner }: { of: User }) {
  const [query] = useQuery();
  const { data: passkeys, reload } = useLoaded("/api/users/me/passkeys");
  const [needsCode, promptForCode] = useState(false);
  if (!passkeys) return null;

  const add = async ({ device, ...proof }: Fields<"device" | "password" | "code">) => {
    await addPasskey(owner, device, proof, passkeys).catch((error: unknown) => {
      if (isRejection(error, "CODE_REQUIRED")) promptForCode(true);
      throw error;
    });
    localStorage.setItem(HISTORY, "used");
    await reload();
  };
  return (
    <>
      {passkeys.map(({ id, name, createdAt, lastUsedAt }) => (
        <Change
          key={id}
          title={text.named({ name })}
          state={text.addedOn({ date: date(createdAt) })}
          button={text.remove}
          isDangerous
          action={async (body: Fields<"password">) => {
            await call("DELETE", apiPath("/api/users/me/passkeys/{id}", { id }), { body });
            await reload();
          }}
        >
          {lastUsedAt && <p>{text.usedOn({ date: date(lastUsedAt) })}</p>}
          {!owner.passwordless && <CurrentPassword name="password" />}
          <p class="soft">{text.logsOutOthers}</p>
        </Change>
      ))}
      {canUsePasskeys() && (
        <Change
          title={text.add}
          state={text.purpose}
          button={text.create}
          successMessage={text.added}
          isOpen={query.has("passkey")}
          isCumulative
          action={add}
        >
          <p>{text.detail}</p>
          <Field
            name="device"
            label={text.device}
            defaultValue={deviceOf(navigator.userAgent)}
            autocomplete="off"
            maxLength={60}
            required
          />
          {!owner.passwordless && <CurrentPassword name="password" />}
          {needsCode && <Code />}
        </Change>
      )}
    </>
  );
}
