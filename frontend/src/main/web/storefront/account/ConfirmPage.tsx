import { useEffect, useState } from "preact/hooks";
import { CurrentPassword } from "../../common/CurrentPassword";
import type { Fields } from "../../common/Field";
import { Page } from "../../common/Page";
import { useQuery } from "../../common/router";
import { call, get, isLoggedIn, isRejection } from "../../common/session";
import { useAction } from "../../common/useAction";
import { remember } from "../../common/user";
import { accountTexts, orderTexts } from "../../messages/later";
import { SingleActionPage } from "./LinkPages";
import { LoginForm } from "./LoginForm";
import { useProviders } from "./Providers";
import { ConfirmSubscriptionPage } from "./Subscription";

const { logIn: logInText, enterPassword, changed, ...text } = accountTexts.links.confirm;

export const ConfirmPage = () =>
  useQuery()[0].has("subscription") ? <ConfirmSubscriptionPage /> : <ConfirmAccountPage />;

/**
 * A stranger may have requested the link, so it works only with the login or the password of its
 * account. The shop says which of them to ask for.
 */
function ConfirmAccountPage() {
  const [query] = useQuery();
  const [needs, setNeeds] = useState<"click" | "login" | "password" | undefined>(
    isLoggedIn() ? "click" : undefined,
  );
  const { problem, run } = useAction();
  const confirm = async (token: string, { password }: Fields = {}) => {
    try {
      await call("POST", "/api/users/confirmations", { body: { token, password } });
    } catch (error) {
      if (!isRejection(error, "LOGIN_REQUIRED")) throw error;
      return setNeeds(error.problem.askForPassword ? "password" : "login");
    }
    if (isLoggedIn()) remember(await get("/api/users/me"));
  };
  // Without a login this changes nothing, so it is safe from virus scanners that open the link.
  useEffect(() => void (needs || run(() => confirm(query.get("token") ?? ""))), []);

  if (!needs && !problem) return <main id="main" class="page" aria-busy="true" />;
  if (needs === "login") return <LogInFirst />;
  return (
    <SingleActionPage
      key={needs}
      {...text}
      {...(needs === "password" && { detail: enterPassword, successMessage: changed })}
      {...(isLoggedIn() && { next: { href: "/", label: orderTexts.orders.showWines } })}
      action={confirm}
    >
      {needs === "password" && <CurrentPassword name="password" />}
    </SingleActionPage>
  );
}

function LogInFirst() {
  const providers = useProviders();
  if (!providers) return <main id="main" class="page" aria-busy="true" />;
  return (
    <Page title={text.title} class="sign-in">
      <LoginForm providers={providers} then={location.pathname + location.search}>
        <h1>{text.title}</h1>
        <p role="status">{logInText}</p>
      </LoginForm>
    </Page>
  );
}
