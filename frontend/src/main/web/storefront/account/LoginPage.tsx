import { Page } from "../../common/Page";
import { useQuery } from "../../common/router";
import { loginTexts as text } from "../../messages/later";
import { LoginForm } from "./LoginForm";
import { useProviders } from "./Providers";

export function LoginPage() {
  const [query] = useQuery();
  const providers = useProviders();
  if (!providers) return <main id="main" class="page" aria-busy="true" />;

  return (
    <Page title={text.title} class="sign-in">
      <LoginForm providers={providers} then={query.get("then")}>
        <h1>{text.title}</h1>
        {query.has("then") && <p>{text.goOn}</p>}
      </LoginForm>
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
