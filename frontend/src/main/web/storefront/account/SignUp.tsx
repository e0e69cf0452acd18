import { messages } from "../../messages";
import { accountTexts, loginTexts } from "../../messages/later";
import type { Api } from "../../common/api";
import { Field, type Fields } from "../../common/Field";
import { locale } from "../../common/language";
import { freshKey } from "../../common/idempotencyKey";
import { call, type Problem } from "../../common/session";
import { MarketingConsent } from "./Marketing";
import { signUpOrClaim } from "./ClaimPage";
import { NewPassword } from "./NewPassword";
import { withProofOfWork } from "./proofOfWork";
import type { useAuthRetry } from "./useAuthRetry";

const text = accountTexts.join;

/** The idempotency keys stay in memory, because `postOnce` would store the password with them. */
const keys: Record<string, string> = {};

function send(body: Api["SignUp"]) {
  const key = (keys[JSON.stringify(body)] ??= freshKey());
  return call("POST", "/api/users", { body, headers: { "Idempotency-Key": key } });
}

/** Creates an account from the values of [SignUpFields], and returns what logs it in. */
export async function signUp(fields: Fields, { withRetry }: ReturnType<typeof useAuthRetry>) {
  const { name = "", email = "", password = "", marketing } = fields;
  const body = { name, email, password, locale, marketing: !!marketing };
  await signUpOrClaim(email, () =>
    withProofOfWork((proof) => withRetry(() => send({ ...body, ...(proof && { proof }) }))),
  );
  return { email, password };
}

/** Creates an account without a password from the values of [SignUpFields], and logs it in. */
export function signUpAsGuest(
  fields: Fields,
  { withRateLimitRetry }: ReturnType<typeof useAuthRetry>,
) {
  const { name = "", email = "", marketing } = fields;
  const body = { name, email, locale, marketing: !!marketing };
  return withProofOfWork((proof) =>
    withRateLimitRetry(() =>
      call("POST", "/api/session/guest", { body: { ...body, ...(proof && { proof }) } }),
    ),
  );
}

type Props = {
  problem: Problem | undefined;
  typed?: { name: string; email: string; marketing: boolean };
  allowsGuest?: boolean;
};

export const SignUpFields = ({ problem, typed, allowsGuest }: Props) => (
  <>
    <Field
      name="name"
      label={text.name}
      autocomplete="name"
      maxLength={100}
      defaultValue={typed?.name}
      required
    />
    <Field
      name="email"
      type="email"
      label={loginTexts.email}
      autocomplete="username"
      defaultValue={typed?.email}
      isInvalid={problem?.code === "EMAIL_TAKEN" && !problem.unclaimed}
      required
    />
    <NewPassword
      label={allowsGuest ? text.optionalPassword : loginTexts.password}
      required={!allowsGuest}
    />
    <MarketingConsent isGiven={!!typed?.marketing} />
    <p class="soft">
      {text.terms} <a href="/terms">{messages.legal.terms}</a>{" "}
      <a href="/privacy">{messages.legal.privacy}</a>
    </p>
  </>
);
