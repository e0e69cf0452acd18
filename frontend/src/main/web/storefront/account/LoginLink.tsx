import { useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { enter } from "../../common/user";
import { call, get } from "../../common/session";
import { useAction } from "../../common/useAction";
import { loginTexts } from "../../messages/later";
import { SingleActionPage } from "./LinkPages";
import { useAuthRetry } from "./useAuthRetry";

const text = loginTexts.link;

/** The page to return to stays in the browser, so that no visitor's input gets into an email. */
const RETURN_KEY = "after-login-link";

/** Requests a login link for the address in the surrounding form's `email` field. */
export function LoginLinkButton({ then }: { then: string | null }) {
  const { isBusy, problem, run } = useAction();
  const { withRateLimitRetry } = useAuthRetry();
  const [sentTo, setSentTo] = useState<string>();
  const send = (form: HTMLFormElement) => {
    const field = form.elements.namedItem("email") as HTMLInputElement;
    if (!field.reportValidity()) return;
    const email = field.value;
    void run(async () => {
      await withRateLimitRetry(() => call("POST", "/api/auth/login-links", { body: { email } }));
      localStorage.setItem(RETURN_KEY, then ?? "");
      setSentTo(email);
    });
  };
  return (
    <>
      <button
        class="button"
        type="button"
        aria-disabled={isBusy}
        onClick={(event) => send(event.currentTarget.form!)}
      >
        {text.request}
      </button>
      <Failure of={problem} />
      {sentTo && (
        <p class="notice" role="status">
          {text.sent({ email: sentTo })}
        </p>
      )}
    </>
  );
}

/** Logs in, and opens the page on which the link was requested, or else the latest order. */
export function LoginLinkPage() {
  const { withRetry, withRateLimitRetry } = useAuthRetry();
  const logIn = async (token: string) => {
    await withRateLimitRetry(() => call("POST", "/api/session/login-link", { body: { token } }));
    const then = localStorage.getItem(RETURN_KEY) || (await withRetry(latestOrderPath));
    localStorage.removeItem(RETURN_KEY);
    await withRetry(() => enter(then));
  };
  return (
    <SingleActionPage
      {...text.page}
      action={logIn}
      next={{ href: "/orders", label: text.page.button }}
      newLink="/login"
    />
  );
}

async function latestOrderPath() {
  const [latest] = (await get(apiPath("/api/orders", { size: 1 }))).content;
  return latest ? `/orders/${latest.id}` : "/";
}
