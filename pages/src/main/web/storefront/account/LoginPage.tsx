import { useEffect, useState } from "preact/hooks";
import { Page } from "../../common/Page";
import { useQuery } from "../../common/router";
import { Failure } from "../../common/Failure";
import { Field, fieldsOf } from "../../common/Field";
import { useAction } from "../../common/useAction";
import { loginTexts } from "../../messages/later";
import { PasskeyButton } from "./Passkeys";
import { ProviderButtons, useProviders } from "./Providers";
import { Code } from "../../common/SecondFactor";
import { TurnNotice, useTurn } from "./useTurn";

export function LoginPage() {
  const [query] = useQuery();
  const { isBusy, problem, run } = useAction();
  const { logIn } = useTurn();
  const providers = useProviders();
  const text = loginTexts;
  const isWrong = problem?.code === "BAD_CREDENTIALS";
  const [needsCode, askForCode] = useState(false);
  useEffect(() => {
    if (problem?.code === "CODE_REQUIRED") askForCode(true);
  }, [problem]);
  if (!providers) return <main id="main" class="page" aria-busy="true" />;

  return (
    <Page title={text.title} class="sign-in">
      <form
        class="stack wide"
        onSubmit={(event) => {
          const { email = "", password = "", code } = fieldsOf(event);
          void run(() => logIn({ email, password, ...(code && { code }) }, query.get("then")));
        }}
      >
        <h1>{text.title}</h1>
        {query.has("then") && <p>{text.goOn}</p>}
        <PasskeyButton />
        <ProviderButtons providers={providers} />
        <Failure of={problem} />
        <Field
          name="email"
          type="email"
          label={text.email}
          autocomplete="username webauthn"
          isWrong={isWrong}
          required
        />
        <Field
          name="password"
          type="password"
          label={text.password}
          autocomplete="current-password"
          isWrong={isWrong}
          required
        />
        {needsCode && <Code />}
        <button class="button primary large" aria-disabled={isBusy}>
          {text.title}
        </button>
        <TurnNotice isBusy={isBusy} />
        <a href="/forgot">{text.forgot}</a>
      </form>
      <div class="stack aside">
        <h2>{text.newHere}</h2>
        <p>{text.joinDetail}</p>
        <p>{text.joinEarly}</p>
        <a class="button" href={`/join?${query}`}>
          {text.join}
        </a>
      </div>
    </Page>
  );
}
