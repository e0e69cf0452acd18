import { useEffect, useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { Failure } from "../../common/Failure";
import { Field, fieldsOf } from "../../common/Field";
import { locale } from "../../common/language";
import { Page } from "../../common/Page";
import { useQuery } from "../../common/router";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import { marketingTexts as text, loginTexts } from "../../messages/later";
import { NameField, TermsNote } from "./AccountFields";
import { SingleActionPage } from "./LinkPages";
import { MarketingConsent } from "./Marketing";
import { NewPassword } from "./NewPassword";
import { RetryNotice, useAuthRetry } from "./useAuthRetry";

const CLAIMS = "/api/auth/account-claims";

/**
 * The page on which an imported customer claims their account. An offer links to this page with the
 * customer's id. The id alone cannot claim the account: it only lets the customer request an email
 * whose link contains the token.
 */
export function ClaimPage() {
  const [query] = useQuery();
  const token = query.get("token");
  const customerId = query.get("customer") ?? undefined;
  if (token) return <Claim token={token} />;
  return (
    <SingleActionPage
      {...text.claimLink}
      action={(_, { email }) => call("POST", CLAIMS, { body: email ? { email } : { customerId } })}
    >
      {!customerId && (
        <Field
          name="email"
          type="email"
          label={loginTexts.email}
          autocomplete="username"
          required
        />
      )}
    </SingleActionPage>
  );
}

function Claim({ token }: { token: string }) {
  const [account, setAccount] = useState<Api["AccountToClaim"]>();
  const { isBusy, problem, run } = useAction();
  const { withRateLimitRetry, logIn } = useAuthRetry();
  useEffect(() => {
    void run(async () =>
      setAccount(await call("POST", "/api/auth/account-claims/previews", { body: { token } })),
    );
  }, [token]);

  const claim = (event: SubmitEvent, email: string) => {
    const { name = "", password = "", marketing } = fieldsOf(event);
    void run(async () => {
      const body = { token, name, password, locale, marketing: !!marketing };
      await withRateLimitRetry(() => call("PUT", CLAIMS, { body }));
      await logIn({ email, password }, null);
    });
  };
  if (!account && !problem) return <main id="main" class="page" aria-busy="true" />;
  return (
    <Page title={text.claimLink.title} class="message">
      <h1>{text.claimLink.title}</h1>
      {account && (
        <form class="stack" onSubmit={(event) => claim(event, account.email)}>
          <p>{text.claim({ email: account.email })}</p>
          {/* If the imported file had no name, the account's name is its email address. */}
          <NameField value={account.name.includes("@") ? "" : account.name} />
          <NewPassword />
          <MarketingConsent isGiven={account.marketing} />
          <TermsNote />
          <button class="button primary large" aria-disabled={isBusy}>
            {text.claimButton}
          </button>
          <RetryNotice isBusy={isBusy} />
        </form>
      )}
      <Failure of={problem} />
      {problem?.code === "INVALID_LINK" && <a href="/claim">{text.newLink}</a>}
    </Page>
  );
}
