import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { Field, fieldsOf } from "../../common/Field";
import { Page } from "../../common/Page";
import { useQuery } from "../../common/router";
import { call, isLoggedIn, refresh } from "../../common/session";
import { useAction } from "../../common/useAction";
import { accountTexts, marketingTexts, loginTexts, providerTexts } from "../../messages/later";
import { NewPassword } from "./NewPassword";
import { useAuthRetry } from "./useAuthRetry";

/**
 * This file has the pages that links in emails lead to. Each needs a click to take effect, because
 * virus scanners open links, too.
 */

const LOGIN = { href: "/login", label: loginTexts.title };

/** The link of a user's first password has `first` in its query, and ends logged in. */
export function ResetPage() {
  const isFirst = useQuery()[0].has("first");
  const { logIn } = useAuthRetry();
  return (
    <SingleActionPage
      {...(isFirst ? accountTexts.links.firstPassword : accountTexts.links.reset)}
      action={async (token, { password = "" }) => {
        const body = { token, password };
        const { email } = await call("PUT", "/api/auth/password-resets", { body });
        if (isFirst) await logIn({ email, password }, "/account");
      }}
    >
      <NewPassword />
    </SingleActionPage>
  );
}

/**
 * The invited user has to log in first. Accepting the invitation ends a login that was made
 * through a provider.
 */
export function StaffInvitationPage() {
  const [hasEnded, setEnded] = useState(false);
  return (
    <SingleActionPage
      {...accountTexts.links.staffInvitation}
      next={{ href: "/console", label: accountTexts.account.console }}
      {...(hasEnded && {
        successMessage: providerTexts.nowStaff,
        next: { href: "/forgot", label: providerTexts.setPassword },
      })}
      action={async (token) => {
        await call("POST", "/api/staff/acceptances", { body: { token } });
        await refresh();
        setEnded(!isLoggedIn());
      }}
    />
  );
}

export const ForgotPage = () => (
  <SingleActionPage
    {...accountTexts.links.forgot}
    action={(_, { email = "" }) => call("POST", "/api/auth/password-resets", { body: { email } })}
  >
    <Field name="email" type="email" label={loginTexts.email} autocomplete="username" required />
  </SingleActionPage>
);

export const UnsubscribePage = () => (
  <SingleActionPage
    {...marketingTexts.unsubscribe}
    next={{ href: "/", label: marketingTexts.toShop }}
    action={(token) => call("POST", apiPath("/api/marketing/unsubscribe", { token }))}
  />
);

type Props = {
  title: string;
  detail: string;
  button: string;
  /** Without it, the form stays until the action has opened another page. */
  successMessage?: string;
  /** Where to go afterwards. */
  next?: typeof LOGIN;
  /** The page on which to request another link if this one is invalid. */
  newLink?: string;
  action: (token: string, fields: Record<string, string>) => Promise<unknown>;
  children?: ComponentChildren;
};

export function SingleActionPage({
  title,
  detail,
  button,
  successMessage,
  next = LOGIN,
  newLink,
  action,
  children,
}: Props) {
  const [query] = useQuery();
  const { isBusy, problem, run } = useAction();
  const [isDone, setDone] = useState(false);
  const submit = (event: SubmitEvent) => {
    const fields = fieldsOf(event);
    void run(async () => {
      await action(query.get("token") ?? "", fields);
      setDone(!!successMessage);
    });
  };
  return (
    <Page title={title} class="message">
      <h1>{title}</h1>
      <p role="status">{isDone ? successMessage : detail}</p>
      {!isDone && (
        <form class="stack" onSubmit={submit}>
          {children}
          <Failure of={problem} />
          {newLink && problem?.code === "INVALID_LINK" && (
            <a href={newLink}>{loginTexts.link.requestNew}</a>
          )}
          <button class="button primary large" aria-disabled={isBusy}>
            {button}
          </button>
        </form>
      )}
      {isDone && <a href={next.href}>{next.label}</a>}
    </Page>
  );
}
