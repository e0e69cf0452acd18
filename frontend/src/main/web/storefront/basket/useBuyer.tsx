import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { Field, type Fields } from "../../common/Field";
import { get } from "../../common/session";
import { user, remember } from "../../common/user";
import { accountTexts, loginTexts, orderTexts } from "../../messages/later";
import { NameField } from "../account/AccountFields";
import { CorrectEmail } from "../account/Guest";
import { LoginForm } from "../account/LoginForm";
import { MarketingConsent } from "../account/Marketing";
import { useProviders } from "../account/Providers";
import { signUpAsGuest } from "../account/SignUp";
import { useAuthRetry } from "../account/useAuthRetry";
import { useDraft } from "../checkoutDraft";

const text = orderTexts.checkout;

/**
 * The part of the checkout that says who orders. A visitor logs in, or enters a name and an address,
 * with which the order's button starts a guest session.
 */
export function useBuyer() {
  const currentUser = user.use();
  const authRetry = useAuthRetry();
  const form = useRef<HTMLFormElement>(null);
  const hasSession = useRef(false);
  const [draft = { name: "", email: "" }, setDraft] = useDraft("buyer");
  const [isLoggingIn, setLoggingIn] = useState(false);
  // A default that changes during typing can move the cursor of an email field.
  const initial = useMemo(() => draft, [isLoggingIn]);
  const values = () =>
    Object.fromEntries(new FormData(form.current!)) as Fields<"name" | "email"> & {
      marketing?: string;
    };

  const guestForm = (
    <form
      class="stack"
      ref={form}
      onSubmit={(event) => event.preventDefault()}
      onInput={() => setDraft(values())}
    >
      <h2>{text.details}</h2>
      <p>
        {accountTexts.join.haveAccount}{" "}
        <button class="link" type="button" onClick={() => setLoggingIn(true)}>
          {loginTexts.title}
        </button>
      </p>
      <NameField value={initial.name} />
      <Field
        name="email"
        type="email"
        label={loginTexts.email}
        hint={text.guestEmail}
        autocomplete="email"
        defaultValue={initial.email}
        required
      />
      <MarketingConsent isGiven={!!initial.marketing} />
    </form>
  );

  return {
    name: currentUser?.name ?? draft.name,
    email: draft.email,
    isLoggingIn,
    fields: currentUser ? (
      <div class="stack">
        <h2>{text.details}</h2>
        <p>
          {currentUser.name}, {currentUser.email}
        </p>
        {currentUser.guest && <CorrectEmail of={currentUser} />}
      </div>
    ) : isLoggingIn ? (
      <LogIn email={draft.email} onLeave={() => setLoggingIn(false)} />
    ) : (
      guestForm
    ),
    reportValidity: () => form.current?.reportValidity() ?? true,
    /** Starts the guest session of a visitor without leaving the page. */
    async ensureSession() {
      if (currentUser) return;
      if (!hasSession.current) await signUpAsGuest(values(), authRetry);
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
          {text.asGuest}
        </button>
      </p>
    </LoginForm>
  );
}
