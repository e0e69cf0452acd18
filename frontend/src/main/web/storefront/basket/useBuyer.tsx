import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { Fields } from "../../common/Field";
import { user, remember } from "../../common/user";
import { get, type Problem } from "../../common/session";
import { accountTexts, loginTexts, orderTexts } from "../../messages/later";
import { SignUpFailure } from "../account/ClaimPage";
import { LoginForm } from "../account/LoginForm";
import { LoginLinkButton } from "../account/LoginLink";
import { useProviders } from "../account/Providers";
import { signUp, signUpAsGuest, SignUpFields } from "../account/SignUp";
import { useAuthRetry } from "../account/useAuthRetry";
import { useDraft } from "../checkoutDraft";

const text = orderTexts.checkout;

/** The field of the sign-up that a problem is about, by the problem's code. */
const FIELD_OF: Record<string, string> = { EMAIL_TAKEN: "email", PASSWORD_TOO_COMMON: "password" };

/**
 * The part of the checkout that says who orders. A visitor fills in a new account, which the
 * order's button creates with or without a password, or logs in.
 *
 * @param problem that of the last click on that button
 */
export function useBuyer(problem: Problem | undefined) {
  const currentUser = user.use();
  const authRetry = useAuthRetry();
  const form = useRef<HTMLFormElement>(null);
  const hasSession = useRef(false);
  const [draft = { name: "", email: "", marketing: false }, setDraft] = useDraft("buyer");
  const [isLoggingIn, setLoggingIn] = useState(false);
  // A default that changes during typing can move the cursor of an email field.
  const initial = useMemo(() => draft, [isLoggingIn]);
  const values = () => Object.fromEntries(new FormData(form.current!)) as Fields;
  const invalidField = FIELD_OF[problem?.code ?? ""];
  useEffect(() => {
    if (invalidField) form.current?.querySelector<HTMLElement>(`[name=${invalidField}]`)?.focus();
  }, [problem]);

  const createAccount = async (fields: Fields) =>
    fields["password"]
      ? authRetry.openSession(await signUp(fields, authRetry))
      : signUpAsGuest(fields, authRetry);

  const signUpForm = (
    <form
      class="stack"
      ref={form}
      onSubmit={(event) => event.preventDefault()}
      onInput={() => {
        const { name = "", email = "", marketing } = values();
        setDraft({ name, email, marketing: !!marketing });
      }}
    >
      <h2>{text.details}</h2>
      <p>
        {text.newAccount} {accountTexts.join.haveAccount}{" "}
        <button class="link" type="button" onClick={() => setLoggingIn(true)}>
          {loginTexts.title}
        </button>
      </p>
      <SignUpFailure of={invalidField ? problem : undefined} />
      {invalidField === "email" && !problem?.unclaimed && <LoginLinkButton then="/basket" />}
      <SignUpFields typed={initial} problem={problem} allowsGuest />
    </form>
  );

  return {
    name: currentUser?.name ?? draft.name,
    isLoggingIn,
    /** Whether the problem is shown at these fields. */
    showsProblem: !!invalidField,
    fields: currentUser ? (
      <div class="stack">
        <h2>{text.details}</h2>
        <p>
          {currentUser.name}, {currentUser.email}
        </p>
      </div>
    ) : isLoggingIn ? (
      <LogIn email={draft.email} onLeave={() => setLoggingIn(false)} />
    ) : (
      signUpForm
    ),
    reportValidity: () => form.current?.reportValidity() ?? true,
    /** Creates the account of a visitor, and logs it in without leaving the page. */
    async ensureAccount() {
      if (currentUser) return;
      if (!hasSession.current) await createAccount(values());
      hasSession.current = true;
      remember(await authRetry.withRetry(() => get("/api/users/me")));
    },
  };
}

function LogIn({ email, onLeave }: { email: string; onLeave: () => void }) {
  const heading = useRef<HTMLHeadingElement>(null);
  // The pressed button has just been removed, so the focus needs a new place.
  useEffect(() => heading.current!.focus(), []);
  return (
    <LoginForm providers={useProviders() ?? []} then="/basket" knownEmail={email}>
      <h2 ref={heading} tabIndex={-1}>
        {loginTexts.title}
      </h2>
      <p>
        {loginTexts.newHere}{" "}
        <button class="link" type="button" onClick={onLeave}>
          {loginTexts.join}
        </button>
      </p>
    </LoginForm>
  );
}
