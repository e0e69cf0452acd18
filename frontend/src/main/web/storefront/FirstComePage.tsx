import { messages } from "../messages";
import { releaseTexts } from "../messages/later";
import { Page } from "../common/Page";

/** Explains how sales are sold. */
export function FirstComePage() {
  const text = releaseTexts.firstCome;
  return (
    <Page title={text.title} class="message">
      <h1>{text.title}</h1>
      {Object.values(text.parts).map(({ title, detail }) => (
        <section class="stack">
          <h2>{title}</h2>
          <p>{detail}</p>
        </section>
      ))}
      <a class="button" href="/sales">
        {messages.layout.releases}
      </a>
    </Page>
  );
}
