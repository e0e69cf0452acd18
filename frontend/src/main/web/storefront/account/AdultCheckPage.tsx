import { useEffect, useState } from "preact/hooks";
import { messages } from "../../messages";
import { adultCheckTexts } from "../../messages/later";
import { Page } from "../../common/Page";
import { go, inShop, useQuery } from "../../common/router";
import { call, refresh } from "../../common/session";
import { Failure } from "../../common/Failure";
import { remember } from "../../common/user";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { Unloaded } from "../Unloaded";

/**
 * Leads to the identification agency's window. In the local mall, this page simulates that window
 * instead.
 */
export function AdultCheckPage() {
  const [query] = useQuery();
  const [person, choose] = useState("tok_adult");
  const { isBusy, problem, run } = useAction();
  const agency = useLoaded("/api/users/me/identification");
  const hasWindow = agency.data?.parameters.provider !== undefined;
  const text = adultCheckTexts;
  useEffect(() => {
    if (hasWindow) location.replace(`/identify?${query}`);
  }, [hasWindow]);
  const identify = (event: SubmitEvent) => {
    event.preventDefault();
    void run(async () => {
      const body = { token: person };
      remember(await call("POST", "/api/users/me/identification", { body }));
      await refresh();
      go(inShop(query.get("then")), "replace");
    });
  };
  if (!agency.data || hasWindow) return <Unloaded loaded={agency} />;
  return (
    <Page title={messages.adultCheck.title} class="payment">
      <form class="stack" onSubmit={identify}>
        <h1>{messages.adultCheck.title}</h1>
        <p>{text.detail}</p>
        <p class="notice warning">{text.test}</p>
        <fieldset class="stack">
          <legend>{text.person}</legend>
          {Object.entries(text.people).map(([token, label]) => (
            <label class="option">
              <input
                type="radio"
                name="person"
                checked={person === token}
                onChange={() => choose(token)}
              />
              <span>{label}</span>
            </label>
          ))}
        </fieldset>
        <Failure of={problem} />
        <button class="button primary large" aria-disabled={isBusy}>
          {text.button}
        </button>
      </form>
    </Page>
  );
}
