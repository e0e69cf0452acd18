import { useEffect, useState } from "preact/hooks";
import { messages } from "../messages";
import { adultCheckTexts } from "../messages/later";
import { Failure } from "../common/Failure";
import { remember } from "../common/user";
import { Page } from "../common/Page";
import { inShop } from "../common/router";
import { call, get, refresh } from "../common/session";
import { useAction } from "../common/useAction";
import { openIdentification, rejectionAfterRedirect } from "./portOne";
import { withProvider } from "./script";

const PATH = "/api/users/me/identification";

/**
 * Opens the identification agency's window. The agency then sends the browser back to this page
 * with the result.
 */
export function IdentifyPage() {
  const query = new URLSearchParams(location.search);
  const [rejection, setRejection] = useState(rejectionAfterRedirect(query));
  const { isBusy, problem, run } = useAction();
  const text = adultCheckTexts;

  const open = async () => {
    const { parameters } = await get(PATH);
    setRejection(await withProvider(() => openIdentification(parameters)));
  };
  const finish = async (token: string) => {
    remember(await call("POST", PATH, { body: { token } }));
    await refresh();
    location.replace(inShop(sessionStorage.getItem("then")));
  };

  useEffect(() => {
    const then = query.get("then");
    const verified = query.get("identityVerificationId");
    if (then) sessionStorage.setItem("then", then);
    // The agency returns with the parameter `code` only if the identification failed.
    if (!query.has("code")) void run(() => (verified ? finish(verified) : open()));
  }, []);

  return (
    <Page title={messages.adultCheck.title} class="payment">
      <div class="stack">
        <h1>{messages.adultCheck.title}</h1>
        <p>{text.detail}</p>
        {rejection !== undefined && (
          <p class="notice danger" role="alert">
            {text.notCompleted} {rejection}
          </p>
        )}
        <Failure of={problem} />
        <button
          class="button primary large"
          type="button"
          aria-disabled={isBusy}
          onClick={() => run(open)}
        >
          {text.button}
        </button>
      </div>
    </Page>
  );
}
