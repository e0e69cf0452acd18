import { useEffect } from "preact/hooks";
import { messages } from "../messages";
import { Page } from "../common/Page";
import { go } from "../common/router";
import { isFault, outage, type Problem } from "../common/session";
import type { Loaded } from "../common/useLoaded";
import { logInFirst, adultCheck } from "../common/user";
import { NotFoundPage } from "./NotFoundPage";

/** Shown instead of a page while its data is loading, or if it cannot be loaded. */
export function Unloaded({ loaded }: { loaded: Loaded<unknown> }) {
  const isUnavailable = outage.use();
  const isForUsers = loaded.problem?.code === "UNAUTHENTICATED";
  const isForAdults = loaded.problem?.code === "ADULT_CHECK_REQUIRED";
  useEffect(() => {
    if (isForUsers) logInFirst();
    if (isForAdults) go(adultCheck(), "replace");
  }, [isForUsers, isForAdults]);

  if (loaded.problem && isFault(loaded.problem)) return <FaultPage of={loaded.problem} />;
  if (loaded.problem && !isForUsers && !isForAdults) return <NotFoundPage />;
  if (isUnavailable) return <UnavailablePage />;
  return <main id="main" class="page" aria-busy="true" />;
}

const FaultPage = ({ of: { code } }: { of: Problem }) => (
  <Page title={messages.notLoaded} class="message">
    <h1>{messages.notLoaded}</h1>
    <p>{messages.problem({ code })}</p>
  </Page>
);

function UnavailablePage() {
  const text = messages.unavailable;
  return (
    <Page title={text.title} class="message">
      <h1>{text.title}</h1>
      <p>{text.text}</p>
      <progress aria-label={text.title} />
    </Page>
  );
}
