import { messages } from "../messages";
import { Page } from "../common/Page";
import { go } from "../common/router";

export function NotFoundPage() {
  const text = messages.notFound;
  const search = (event: SubmitEvent) => {
    event.preventDefault();
    const words = new FormData(event.currentTarget as HTMLFormElement).get("q");
    go(`/?q=${encodeURIComponent(String(words))}`);
  };
  return (
    <Page title={text.title} class="message">
      <h1>{text.title}</h1>
      <p>{text.text}</p>
      <form class="row" role="search" onSubmit={search}>
        <input
          class="input"
          name="q"
          type="search"
          aria-label={messages.shelf.search}
          placeholder={messages.shelf.searchHint}
        />
        <button class="button primary">{text.search}</button>
      </form>
    </Page>
  );
}
