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
import { useTurn } from "../account/useTurn";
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
  const known = user.use();
  const turn = useTurn();
  const form = useRef<HTMLFormElement>(null);
  const hasSession = useRef(false);
  const [typed = { name: "", email: "", marketing: false }, setTyped] = useDraft("buyer");
  const [isLoggingIn, setLoggingIn] = useState(false);
  // A default that changes during typing can move the cursor of an email field.
  const initial = useMemo(() => typed, [isLoggingIn]);
  const values = () => Object.fromEntries(new FormData(form.current!)) as Fields;
  const wrongField = FIELD_OF[problem?.code ?? ""];
  useEffect(() => {
    if (wrongField) form.current?.querySelector<HTMLElement>(`[name=${wrongField}]`)?.focus();
  }, [problem]);

  const createAccount = async (fields: Fields) =>
    fields["password"] ? turn.openSession(await signUp(fields, turn)) : signUpAsGuest(fields, turn);

  const signUpForm = (
    <form
      class="stack"
      ref={form}
      onSubmit={(event) => event.preventDefault()}
      onInput={() => {
        const { name = "", email = "", marketing } = values();
        setTyped({ name, email, marketing: !!marketing });
      }}
    >
      <h2>{text.details}</h2>
      <p>
        {text.newAccount} {accountTexts.join.haveAccount}{" "}
        <button class="link" type="button" onClick={() => setLoggingIn(true)}>
          {loginTexts.title}
        </button>
      </p>
      <SignUpFailure of={wrongField ? problem : undefined} />
      {wrongField === "email" && !problem?.unclaimed && <LoginLinkButton then="/basket" />}
      <SignUpFields typed={initial} problem={problem} allowsGuest />
    </form>
  );

  return {
    name: known?.name ?? typed.name,
    isLoggingIn,
    /** Whether the problem is shown at these fields. */
    showsProblem: !!wrongField,
    fields: known ? (
      <div class="stack">
        <h2>{text.details}</h2>
        <p>
          {known.name}, {known.email}
        </p>
      </div>
    ) : isLoggingIn ? (
      <LogIn email={typed.email} onLeave={() => setLoggingIn(false)} />
    ) : (
      signUpForm
    ),
    reportValidity: () => form.current?.reportValidity() ?? true,
    /** Creates the account of a visitor, and logs it in without leaving the page. */
    async ensureAccount() {
      if (known) return;
      if (!hasSession.current) await createAccount(values());
      hasSession.current = true;
      remember(await turn.inTurn(() => get("/api/users/me")));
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
