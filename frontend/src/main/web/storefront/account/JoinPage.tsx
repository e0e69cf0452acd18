import { accountTexts, loginTexts } from "../../messages/later";
import { Page } from "../../common/Page";
import { useQuery } from "../../common/router";
import { Failure } from "../../common/Failure";
import { fieldsOf } from "../../common/Field";
import { useAction } from "../../common/useAction";
import { ProviderButtons, useProviders } from "./Providers";
import { signUp, SignUpFields } from "./SignUp";
import { RetryNotice, useAuthRetry } from "./useAuthRetry";

export function JoinPage() {
  const [query] = useQuery();
  const then = query.get("then");
  const { isBusy, problem, run } = useAction();
  const authRetry = useAuthRetry();
  const providers = useProviders();
  const text = accountTexts.join;
  const join = (event: SubmitEvent) => {
    const fields = fieldsOf(event);
    void run(async () => authRetry.logIn(await signUp(fields, authRetry), then));
  };
  if (!providers) return <main id="main" class="page" aria-busy="true" />;

  return (
    <Page title={text.title} class="sign-in">
      <form class="stack wide" onSubmit={join}>
        <h1>{text.title}</h1>
        <ProviderButtons providers={providers} then={then} />
        <Failure of={problem} />
        <SignUpFields problem={problem} />
        <button class="button primary large" aria-disabled={isBusy}>
          {text.title}
        </button>
        <RetryNotice isBusy={isBusy} />
      </form>
      <div class="stack aside">
        <h2>{text.haveAccount}</h2>
        <a class="button" href={`/login?${query}`}>
          {loginTexts.title}
        </a>
      </div>
    </Page>
  );
}
