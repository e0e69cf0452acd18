import { apiPath } from "../../common/apiPath";
import { messages } from "../../messages";
import { accountTexts, soldOutTexts } from "../../messages/later";
import { Label } from "../../common/pictures";
import { call } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { Failure } from "../../common/Failure";
import { Unloaded } from "../Unloaded";
import { useAction } from "../../common/useAction";
import { AccountPage } from "./AccountPage";
import { ReleaseReminders } from "./ReleaseReminders";
import { titleOf } from "../../common/wineTexts";

/** The wines for which the customer gets restock notices, and the reminders of releases. */
export function NoticesPage() {
  const notices = useLoaded("/api/restock-subscriptions");
  if (!notices.data) return <Unloaded loaded={notices} />;
  return (
    <AccountPage tab="notices">
      <p>{notices.data.length > 0 ? accountTexts.notices.detail : accountTexts.notices.none}</p>
      <ul class="lines">
        {notices.data.map(({ productId }) => (
          <Row key={productId} id={productId} reload={notices.reload} />
        ))}
      </ul>
      <ReleaseReminders />
    </AccountPage>
  );
}

function Row({ id, reload }: { id: string; reload: () => Promise<void> }) {
  const { data: wine, problem: isGone } = useLoaded(apiPath("/api/products/{id}", { id }));
  const { isBusy, problem, run } = useAction();
  const end = () =>
    run(async () => {
      await call("DELETE", apiPath("/api/products/{id}/restock-subscription", { id }));
      await reload();
    });
  return (
    <li class="line">
      {wine ? <Label of={wine} /> : <span class="label-to-come" />}
      <div>
        {(wine || isGone) && (
          <a class="name" href={`/products/${id}`}>
            {wine ? titleOf(wine) : messages.shelf.offSale}
          </a>
        )}
        <Failure of={problem} />
      </div>
      <span />
      <div class="row">
        <button class="button" type="button" aria-disabled={isBusy} onClick={end}>
          {soldOutTexts.unsubscribe}
        </button>
      </div>
    </li>
  );
}
