import type { Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { useChanges } from "../../common/live";
import { Label } from "../../common/pictures";
import { useLoaded } from "../../common/useLoaded";
import { titleOf } from "../../common/wineTexts";
import { orderTexts } from "../../messages/later";
import { LeaveButton } from "../LeaveButton";

const text = orderTexts.orders;

/** The customer's places on the waitlists of releases and coupon campaigns. */
export function Waitlists() {
  const releases = useLoaded("/api/sales/waitlists/me");
  const wallet = useLoaded(apiPath("/api/coupons", { size: 100 }));
  const wines = releases.data ?? [];
  const coupons = wallet.data?.waitlists ?? [];
  useChanges((change) => {
    // A new connection announces each entry, which is no change.
    if (change?.type === "entry") return;
    if (!change || wines.some(({ saleId }) => saleId === change.id || saleId === change.saleId))
      void releases.reload();
    if (!change || coupons.some(({ campaignId }) => campaignId === change.id)) void wallet.reload();
  });
  if (wines.length + coupons.length === 0) return null;
  return (
    <section class="stack" aria-labelledby="waitlists">
      <h2 id="waitlists">{text.waitlists}</h2>
      <ul class="lines">
        {wines.map((place) => (
          <WinePlace key={place.saleId + place.productId} place={place} reload={releases.reload} />
        ))}
        {coupons.map(({ campaignId, name, position }) => (
          <li key={campaignId} class="line">
            <span class="label-to-come" />
            <div>
              <a class="name" href="/coupons">
                {name}
              </a>
            </div>
            <span />
            <div class="row">
              <span class="badge">{text.onWaitlist({ position })}</span>
              <LeaveButton
                path={apiPath("/api/coupon-campaigns/{campaignId}/claims/me", { campaignId })}
                reload={wallet.reload}
              />
            </div>
          </li>
        ))}
      </ul>
    </section>
  );
}

type PlaceProps = { place: Api["WaitlistPlace"]; reload: () => Promise<void> };

function WinePlace({ place: { saleId: id, name, productId, position }, reload }: PlaceProps) {
  const { data: wine } = useLoaded(apiPath("/api/products/{id}", { id: productId }));
  const title = wine ? titleOf(wine) : name;
  return (
    <li class="line">
      {wine ? <Label of={wine} /> : <span class="label-to-come" />}
      <div>
        <a class="name" href={`/sales/${id}`}>
          {title}
        </a>
        {title !== name && <p class="soft">{name}</p>}
      </div>
      <span />
      <div class="row">
        <span class="badge">{text.onWaitlist({ position })}</span>
        <LeaveButton
          path={apiPath("/api/sales/{id}/entries/me", { id, productId })}
          reload={reload}
        />
      </div>
    </li>
  );
}
