import { useEffect, useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { messages } from "../../messages";
import { accountTexts, loginTexts, providerTexts as text } from "../../messages/later";
import type { Api } from "../../common/api";
import { Failure } from "../../common/Failure";
import { Field, fieldsOf } from "../../common/Field";
import { locale } from "../../common/language";
import { enter } from "../../common/user";
import { Page } from "../../common/Page";
import { useQuery } from "../../common/router";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import { MarketingConsent } from "./Marketing";
import { THEN } from "./Providers";
import { RetryNotice, useAuthRetry } from "./useAuthRetry";

type Login = Api["ProviderLogin"];

const finishLogin = () => enter(localStorage.getItem(THEN));

const Back = () => (
  <a href={`/login?${new URLSearchParams({ then: localStorage.getItem(THEN) ?? "/" })}`}>
    {text.back}
  </a>
);

/** The page to which a login provider sends the browser back. */
export function ProviderPage({ provider }: { provider: string }) {
  const [query] = useQuery();
  const [{ code, state }] = useState(Object.fromEntries(query));
  const [login, setLogin] = useState<Login>();
  const { problem, run } = useAction();
  useEffect(() => {
    // The authorization code is removed from the browser's history.
    history.replaceState(null, "", location.pathname);
    if (!code || !state) return;
    void run(async () => {
      const path = apiPath("/api/session/providers/{id}/code", { id: provider });
      const response = await call("POST", path, { body: { code, state } });
      if (response.outcome === "LOGGED_IN") await finishLogin();
      else setLogin(response);
    });
  }, []);

  if (login) return <FirstTime login={login} />;
  const hasFailed = !code || !state || problem;
  return (
    <Page title={loginTexts.title} class="message">
      <h1>{hasFailed ? text.cancelled : text.waiting}</h1>
      <Failure of={problem} />
      {hasFailed ? <Back /> : <progress aria-label={text.waiting} />}
    </Page>
  );
}

/**
 * On the first login through a provider, the visitor creates an account or enters the password of
 * an existing one.
 */
function FirstTime({ login }: { login: Login }) {
  const isKnown = login.outcome === "ADDRESS_KNOWN";
  const [isLinking, setLinking] = useState(isKnown);
  const { isBusy, problem, run } = useAction();
  const { withRateLimitRetry } = useAuthRetry();
  const submit = (event: SubmitEvent) => {
    const { name = "", email = "", password = "", marketing } = fieldsOf(event);
    const body = { name, email, locale, marketing: !!marketing };
    const link = () => call("POST", "/api/session/link", { body: { email, password } });
    const signUp = () => call("POST", "/api/session/sign-up", { body });
    void run(async () => {
      if (isLinking) await withRateLimitRetry(link);
      else await signUp();
      await finishLogin();
    });
  };
  const title = isLinking ? text.linkTitle : accountTexts.join.title;
  return (
    <Page key={title} title={title} class="sign-in">
      <form class="stack wide" onSubmit={submit}>
        <h1>{title}</h1>
        <p>{isLinking ? `${isKnown ? text.known : ""} ${text.link}` : text.join}</p>
        <Failure of={problem} />
        {!isLinking && (
          <Field
            name="name"
            label={accountTexts.join.name}
            autocomplete="name"
            defaultValue={login.name}
            maxLength={100}
            required
          />
        )}
        <Field
          name="email"
          type="email"
          label={loginTexts.email}
          autocomplete="username"
          defaultValue={login.email}
          required
        />
        {!isLinking && <MarketingConsent />}
        {isLinking ? (
          <Field
            name="password"
            type="password"
            label={loginTexts.password}
            autocomplete="current-password"
            required
          />
        ) : (
          <p class="soft">
            {accountTexts.join.terms}{" "}
            <a href="/terms" target="_blank">
              {messages.legal.terms}
            </a>{" "}
            <a href="/privacy" target="_blank">
              {messages.legal.privacy}
            </a>
          </p>
        )}
        <button class="button primary large" aria-disabled={isBusy}>
          {isLinking ? text.linkButton : title}
        </button>
        <RetryNotice isBusy={isBusy} />
        <button class="button" type="button" onClick={() => setLinking(!isLinking)}>
          {isLinking ? loginTexts.join : text.haveAccount}
        </button>
        {isLinking && <a href="/forgot">{loginTexts.forgot}</a>}
        <Back />
      </form>
    </Page>
  );
}
