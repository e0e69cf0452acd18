import { apiPath, entered } from "../common/apiPath";
import { messages } from "../messages";
import { localized } from "../common/language";
import { Page } from "../common/Page";
import { useQuery } from "../common/router";
import { useLoaded } from "../common/useLoaded";
import { Unloaded } from "./Unloaded";

export const TermsPage = () => <LegalPage kind="terms" />;
export const PrivacyPage = () => <LegalPage kind="privacy" />;

/** Shows the merchant's terms or privacy policy, in the current or an earlier version. */
function LegalPage({ kind }: { kind: "terms" | "privacy" }) {
  const [query] = useQuery();
  const loaded = useLoaded(apiPath(`/api/shop/${kind}`, entered(query, ["version"])));
  if (!loaded.data) return <Unloaded loaded={loaded} />;

  const { version, versions, text } = loaded.data;
  const title = messages.legal[kind];
  return (
    <Page title={title} class="message">
      <h1>{title}</h1>
      {localized(text)
        .split(/\n\s*\n/)
        .map((part) => (
          <Part text={part.trim()} />
        ))}
      <p class="soft">{messages.legal.version({ version })}</p>
      {versions.length > 1 && (
        <nav class="row" aria-label={messages.legal.versions}>
          {versions.map((other) => (
            <a
              href={`/${kind}?${new URLSearchParams({ version: other })}`}
              aria-current={other === version ? "page" : undefined}
            >
              {other}
            </a>
          ))}
        </nav>
      )}
    </Page>
  );
}

/** Shows a paragraph. If its first line begins with `# `, that line becomes its heading. */
function Part({ text }: { text: string }) {
  const [, heading, rest] = /^(?:# (.*)(?:\n|$))?([\s\S]*)$/.exec(text)!;
  return (
    <section class="stack">
      {heading && <h2>{heading}</h2>}
      {rest && <p>{rest}</p>}
    </section>
  );
}
