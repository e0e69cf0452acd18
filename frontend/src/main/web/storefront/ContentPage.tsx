import type { lexer } from "marked";
import { useEffect, useState } from "preact/hooks";
import { apiPath } from "../common/apiPath";
import { localized } from "../common/language";
import { CONTENT, Markdown } from "../common/Markdown";
import { Page } from "../common/Page";
import { useLoaded } from "../common/useLoaded";
import { Unloaded } from "./Unloaded";

/** Shows a page that the merchant wrote in Markdown, or its source if the parser fails to load. */
export function ContentPage({ id }: { id: string }) {
  const loaded = useLoaded(apiPath("/api/shop/pages/{slug}", { slug: id }));
  const [parser, setParser] = useState<{ lexer: typeof lexer } | "failed">();
  // The parser is a separate download, so that it does not slow down the checkout.
  useEffect(() => void import("marked").then(setParser, () => setParser("failed")), []);
  if (!loaded.data || !parser) return <Unloaded loaded={loaded} />;

  const title = localized(loaded.data.title);
  const source = localized(loaded.data.text);
  return (
    <Page title={title} class="message">
      <h1>{title}</h1>
      <div class="stack prose">
        {parser === "failed" ? (
          source
        ) : (
          <Markdown tokens={parser.lexer(source, CONTENT)} label={title} />
        )}
      </div>
    </Page>
  );
}
