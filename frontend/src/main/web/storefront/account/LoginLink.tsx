import { useEffect, useState } from "preact/hooks";
import { Failure } from "../../common/Failure";
import { Field, type Fields } from "../../common/Field";
import { locale } from "../../common/language";
import { call, isRejection } from "../../common/session";
import { useAction } from "../../common/useAction";
import { AFTER_LINK, awaitLink, enter, user } from "../../common/user";
import { accountTexts, loginTexts } from "../../messages/later";
import { NameField, TermsNote } from "./AccountFields";
import { SingleActionPage } from "./LinkPages";
import { MarketingConsent } from "./Marketing";
import { withProofOfWork } from "./proofOfWork";
import { useAuthRetry } from "./useAuthRetry";

const text = loginTexts.link;

type Props = {
  /** The page that the link opens. */
  then: string | null;
  /** Makes it the form's submit button. */
  isMain?: boolean;
};

/** Requests a login link for the address in the surrounding form's `email` field. */
export function LoginLinkButton({ then, isMain }: Props) {
  const { isBusy, problem, run } = useAction();
  const { withRateLimitRetry } = useAuthRetry();
  const [sentTo, setSentTo] = useState<string>();
  const send = (form: HTMLFormElement) => {
    const field = form.elements.namedItem("email") as HTMLInputElement;
    if (!field.reportValidity()) return;
    const body = { email: field.value, locale };
    void run(async () => {
      await withRateLimitRetry(() => call("POST", "/api/auth/login-links", { body }));
      awaitLink(then, body.email);
      setSentTo(body.email);
    });
  };
  return (
    <>
      <button
        class={isMain ? "button primary" : "button"}
        type={isMain ? "submit" : "button"}
        aria-disabled={isBusy}
        onClick={(event) => {
          event.preventDefault();
          send(event.currentTarget.form!);
        }}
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

/** Asks for an email address, and sends it a login link. */
export const LoginLinkForm = ({ then, email }: { then: string; email: string | undefined }) => (
  <form class="stack">
    <Field
      name="email"
      type="email"
      label={loginTexts.email}
      autocomplete="email"
      defaultValue={email}
      required
    />
    <LoginLinkButton then={then} isMain />
  </form>
);

/**
 * Logs in, and opens the page on which the link was requested, or else the orders. If the address
 * has no account yet, it asks for a name first.
 */
export function LoginLinkPage() {
  const { withRetry, withRateLimitRetry } = useAuthRetry();
  const [newEmail, setNewEmail] = useState<string>();
  useEffect(() => document.querySelector<HTMLElement>("main [name=name]")?.focus(), [newEmail]);

  const logIn = async (token: string, { name, marketing }: Fields) => {
    const send = (proof?: string) => {
      const signUp = name && { name, locale, marketing: !!marketing, ...(proof && { proof }) };
      return call("POST", "/api/session/login-link", {
        body: { token, ...(signUp && { signUp }) },
      });
    };
    try {
      await withProofOfWork((proof) => withRateLimitRetry(() => send(proof)));
    } catch (error) {
      if (!isRejection(error, "SIGN_UP_REQUIRED")) throw error;
      return setNewEmail(error.problem.email);
    }
    const then = localStorage.getItem(AFTER_LINK) || "/orders";
    localStorage.removeItem(AFTER_LINK);
    await withRetry(() => enter(then));
  };
  const { title } = accountTexts.join;
  return (
    <SingleActionPage
      {...(newEmail
        ? { title, detail: text.signUp({ email: newEmail }), button: title }
        : text.page)}
      action={logIn}
      newLink="/login"
    >
      {newEmail && (
        <>
          <NameField value={user.get()?.guest ? user.get()?.name : undefined} />
          <MarketingConsent />
          <TermsNote />
        </>
      )}
    </SingleActionPage>
  );
}
