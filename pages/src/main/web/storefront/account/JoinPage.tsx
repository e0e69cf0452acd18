import { messages } from "../../messages";
import { accountTexts, loginTexts } from "../../messages/later";
import { locale } from "../../common/language";
import { Page } from "../../common/Page";
import { freshKey } from "../../common/postOnce";
import { useQuery } from "../../common/router";
import { call } from "../../common/session";
import type { Api } from "../../common/api";
import { Field, fieldsOf } from "../../common/Field";
import { useAction } from "../../common/useAction";
import { AdvertisingConsent } from "./Advertising";
import { SignUpFailure, signUpOrClaim } from "./ClaimPage";
import { NewPassword } from "./NewPassword";
import { ProviderButtons, useProviders } from "./Providers";
import { withProofOfWork } from "./proofOfWork";
import { TurnNotice, useTurn } from "./useTurn";

/** The idempotency keys stay in memory, because `postOnce` would store the password with them. */
const keys: Record<string, string> = {};

function signUp(body: Api["SignUp"]) {
  const key = (keys[JSON.stringify(body)] ??= freshKey());
  return call("POST", "/api/users", { body, headers: { "Idempotency-Key": key } });
}

export function JoinPage() {
  const [query] = useQuery();
  const { isBusy, problem, run } = useAction();
  const { inTurn, logIn } = useTurn();
  const providers = useProviders();
  const text = accountTexts.join;
  const join = (event: SubmitEvent) => {
    const { name = "", email = "", password = "", advertising } = fieldsOf(event);
    void run(async () => {
      const body = { name, email, password, locale, advertising: !!advertising };
      await signUpOrClaim(email, () =>
        withProofOfWork((proof) => inTurn(() => signUp({ ...body, ...(proof && { proof }) }))),
      );
      await logIn({ email, password }, query.get("then"));
    });
  };
  if (!providers) return <main id="main" class="page" aria-busy="true" />;

  return (
    <Page title={text.title} class="sign-in">
      <form class="stack wide" onSubmit={join}>
        <h1>{text.title}</h1>
        <ProviderButtons providers={providers} />
        <SignUpFailure of={problem} />
        <Field name="name" label={text.name} autocomplete="name" maxLength={100} required />
        <Field
          name="email"
          type="email"
          label={loginTexts.email}
          autocomplete="username"
          isWrong={problem?.code === "EMAIL_TAKEN" && !problem.unclaimed}
          required
        />
        <NewPassword label={loginTexts.password} />
        <AdvertisingConsent />
        <p class="soft">
          {text.terms} <a href="/terms">{messages.legal.terms}</a>{" "}
          <a href="/privacy">{messages.legal.privacy}</a>
        </p>
        <button class="button primary large" aria-disabled={isBusy}>
          {text.title}
        </button>
        <TurnNotice isBusy={isBusy} />
      </form>
      <div class="stack aside">
        <h2>{text.memberAlready}</h2>
        <a class="button" href={`/login?${query}`}>
          {loginTexts.title}
        </a>
      </div>
    </Page>
  );
}
