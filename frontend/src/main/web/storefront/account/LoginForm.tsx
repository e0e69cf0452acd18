import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Failure } from "../../common/Failure";
import { Field, fieldsOf } from "../../common/Field";
import { Code } from "../../common/TwoFactor";
import { useAction } from "../../common/useAction";
import { loginTexts as text } from "../../messages/later";
import { LoginLinkButton } from "./LoginLink";
import { PasskeyButton } from "./Passkeys";
import { ProviderButtons, type Provider } from "./Providers";
import { RetryNotice, useAuthRetry } from "./useAuthRetry";

type Props = {
  providers: Provider[];
  /** The page to open after the login. */
  then: string | null;
  knownEmail?: string;
  /** The form's heading. */
  children: ComponentChildren;
};

/** Logs a user in with a passkey, a login provider or a password. */
export function LoginForm({ providers, then, knownEmail, children }: Props) {
  const { isBusy, problem, run } = useAction();
  const { logIn } = useAuthRetry();
  const isInvalid = problem?.code === "BAD_CREDENTIALS";
  const [needsCode, promptForCode] = useState(false);
  useEffect(() => {
    if (problem?.code === "CODE_REQUIRED") promptForCode(true);
  }, [problem]);
  return (
    <form
      class="stack wide"
      onSubmit={(event) => {
        const { email = "", password = "", code } = fieldsOf(event);
        void run(() => logIn({ email, password, ...(code && { code }) }, then));
      }}
    >
      {children}
      <PasskeyButton then={then} />
      <ProviderButtons providers={providers} then={then} />
      <Failure of={problem} />
      <Field
        name="email"
        type="email"
        label={text.email}
        autocomplete="username webauthn"
        defaultValue={knownEmail}
        isInvalid={isInvalid}
        required
      />
      <Field
        name="password"
        type="password"
        label={text.password}
        autocomplete="current-password"
        isInvalid={isInvalid}
        required
      />
      {needsCode && <Code />}
      <button class="button primary large" aria-disabled={isBusy}>
        {text.title}
      </button>
      <RetryNotice isBusy={isBusy} />
      <a href="/forgot">{text.forgot}</a>
      <p class="soft">{text.link.offer}</p>
      <LoginLinkButton then={then} />
    </form>
  );
}
