import type { Api } from "../../common/api";
import { Field, type Fields } from "../../common/Field";
import { freshKey } from "../../common/idempotencyKey";
import { locale } from "../../common/language";
import { call, type Problem } from "../../common/session";
import { loginTexts } from "../../messages/later";
import { NameField, TermsNote } from "./AccountFields";
import { MarketingConsent } from "./Marketing";
import { NewPassword } from "./NewPassword";
import { withProofOfWork } from "./proofOfWork";
import type { useAuthRetry } from "./useAuthRetry";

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
  await withProofOfWork((proof) => withRetry(() => send({ ...body, ...(proof && { proof }) })));
  return { email, password };
}

/** Starts a guest session. A retry creates another guest, which does no harm. */
export function signUpAsGuest(
  { name = "", email = "", marketing }: Fields,
  { withRetry }: ReturnType<typeof useAuthRetry>,
) {
  return withRetry(() =>
    withProofOfWork((proof) =>
      call("POST", "/api/session/guest", {
        body: { name, email, locale, marketing: !!marketing, ...(proof && { proof }) },
      }),
    ),
  );
}

export const SignUpFields = ({ problem }: { problem: Problem | undefined }) => (
  <>
    <NameField />
    <Field
      name="email"
      type="email"
      label={loginTexts.email}
      autocomplete="username"
      isInvalid={problem?.code === "EMAIL_TAKEN"}
      required
    />
    <NewPassword label={loginTexts.password} />
    <MarketingConsent />
    <TermsNote />
  </>
);
