import { Page } from "../../common/Page";
import { useQuery } from "../../common/router";
import { loginTexts as text } from "../../messages/later";
import { LoginForm } from "./LoginForm";
import { useProviders } from "./Providers";

/** The changes that end the session. The account page names one in the query of this page. */
const CONFIRMATIONS = ["passwordChanged", "accountDeleted"] as const;

export function LoginPage() {
  const [query] = useQuery();
  const providers = useProviders();
  const confirmation = CONFIRMATIONS.find((name) => query.has(name));
  if (!providers) return <main id="main" class="page" aria-busy="true" />;

  return (
    <Page title={text.title} class="sign-in">
      <LoginForm providers={providers} then={query.get("then")}>
        <h1>{text.title}</h1>
        {confirmation && (
          <p class="notice success" role="status">
            {text[confirmation]}
          </p>
        )}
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
