import { useRef, useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { messages } from "../../messages";
import { accountTexts, orderTexts } from "../../messages/later";
import type { Api, Campaign, Claim, Discount } from "../../common/api";
import { now } from "../../common/clock";
import { day, isInWon, money, number, time } from "../../common/format";
import { useSecondsLeft } from "../../common/Countdown";
import { isConnected, useChanges } from "../../common/live";
import { enterOnce } from "../../common/postOnce";
import { useLoaded } from "../../common/useLoaded";
import { Failure } from "../../common/Failure";
import { LeaveButton } from "../LeaveButton";
import { Unloaded } from "../Unloaded";
import { useFrozen } from "../useFrozen";
import { useAction } from "../../common/useAction";
import { AccountPage } from "./AccountPage";
import { ConfirmButton } from "../../common/ConfirmButton";
import { call } from "../../common/session";
import { SaveReceipt } from "../SaveReceipt";

/** A coupon that was just claimed is shown before the list has it, with the terms of its campaign. */
type Coupon = Omit<Api["OwnCoupon"], "terms">;

/**
 * A campaign is shown this many milliseconds before it begins, so that customers can wait for it on
 * the page.
 */
const SHOWN_AHEAD = 3_600_000;

/** Lists the customer's coupons, and the campaigns in which more can be claimed. */
export function CouponsPage() {
  const coupons = useLoaded(apiPath("/api/coupons", { size: 100 }));
  const campaigns = useLoaded(apiPath("/api/coupon-campaigns", { size: 100 }), undefined, true);
  const [claimed, setClaimed] = useState<Coupon[]>([]);
  /** The last claim for each campaign. Its coupon may be pushed before its response has come. */
  const claims = useRef(new Map<string, Promise<Claim>>()).current;
  useChanges(async (change) => {
    if (change && change.type !== "coupon") return;
    if (change?.status === "REVOKED") return coupons.reload();
    const [claim] = await Promise.allSettled([change && claims.get(change.id)]);
    if (claim.status === "rejected" || claim.value?.outcome !== "ASSIGNED") void coupons.reload();
  });
  if (!coupons.data) return <Unloaded loaded={coupons} />;
  if (!campaigns.data) return <Unloaded loaded={campaigns} />;

  const text = accountTexts.coupons;
  const { content: listed, waitlists } = coupons.data;
  const unlisted = claimed.filter(({ code }) => !listed.some((it) => it.code === code));
  const ownCoupons = [...unlisted, ...listed].toSorted((a, b) => Number(a.used) - Number(b.used));
  const offered = campaigns.data.content.filter(
    ({ id, validFrom, validUntil, closedAt }) =>
      !closedAt &&
      !ownCoupons.some(({ campaignId }) => campaignId === id) &&
      now() < Date.parse(validUntil) &&
      (!validFrom || Date.parse(validFrom) <= now() + SHOWN_AHEAD),
  );
  const returnCoupon = async ({ code, campaignId }: Coupon) => {
    claims.delete(campaignId);
    await call("DELETE", apiPath("/api/coupons/{code}", { code }));
    setClaimed((before) => before.filter((it) => it.code !== code));
    await Promise.all([coupons.reload(), campaigns.reload()]);
  };
  const nameOf = (id: string) =>
    campaigns.data?.content.find((campaign) => campaign.id === id)?.name;
  return (
    <AccountPage tab="coupons">
      {ownCoupons.length + offered.length === 0 && <p>{text.none}</p>}
      <ul class="lines">
        {offered.map((campaign) => (
          <Offer
            key={campaign.id}
            campaign={campaign}
            position={waitlists.find((it) => it.campaignId === campaign.id)?.position}
            reload={() => Promise.all([coupons.reload(), campaigns.reload()])}
            onClaim={(claim) => claims.set(campaign.id, claim)}
            onCoupon={(code) =>
              setClaimed((before) => [
                ...before,
                { ...campaign, campaignId: campaign.id, code, used: false, revoked: false },
              ])
            }
          />
        ))}
        {ownCoupons.map((coupon) => (
          <OwnCoupon
            key={coupon.code}
            coupon={coupon}
            name={nameOf(coupon.campaignId) ?? ""}
            returnCoupon={() => returnCoupon(coupon)}
          />
        ))}
      </ul>
    </AccountPage>
  );
}

type OfferProps = {
  campaign: Campaign;
  /** The customer's place on the waitlist when the coupons were loaded. */
  position: number | undefined;
  reload: () => Promise<unknown>;
  onClaim: (claim: Promise<Claim>) => void;
  onCoupon: (code: string) => void;
};

function Offer({ campaign, position, reload, onClaim, onCoupon }: OfferProps) {
  const path = apiPath("/api/coupon-campaigns/{campaignId}/claims", { campaignId: campaign.id });
  const isEarly = useSecondsLeft(campaign.validFrom) > 0;
  /** The claim is null once the customer has left the waitlist. */
  const [response, setClaim] = useState<Claim | null>();
  const place = response === undefined ? position : response?.position;
  const { isBusy, problem, run } = useAction();
  const { remaining, waiting } = useFrozen(campaign, isBusy);
  useChanges((change) => {
    if (!change) setClaim(undefined);
    if (change?.id !== campaign.id) return;
    if (change.status === "LEFT") setClaim(null);
    else if (change.position) setClaim({ outcome: "WAITLISTED", position: change.position });
  });
  const text = accountTexts.coupons;
  const take = () =>
    run(async () => {
      const sent = enterOnce(path, {});
      onClaim(sent);
      const response = await sent;
      setClaim(response);
      if (response.outcome === "ASSIGNED") onCoupon(response.couponCode);
      if (!isConnected()) await reload();
    });
  return (
    <li class="coupon">
      <Value of={campaign.discount} />
      <div>
        <h2>{campaign.name}</h2>
        <p class="soft">{termsOf(campaign)}</p>
        <Failure of={problem} />
      </div>
      {place ? (
        <div class="row">
          <span class="badge">{orderTexts.orders.onWaitlist({ position: place })}</span>
          <LeaveButton
            path={apiPath("/api/coupon-campaigns/{campaignId}/claims/me", {
              campaignId: campaign.id,
            })}
            reload={async () => {
              setClaim(null);
              await reload();
            }}
          />
        </div>
      ) : isEarly ? (
        <button class="button primary" type="button" aria-disabled="true">
          {messages.release.opensAt({ at: time(campaign.validFrom!) })}
        </button>
      ) : (
        <button class="button primary" type="button" aria-disabled={isBusy} onClick={take}>
          {remaining > 0 ? text.take : text.joinWaitlist({ position: waiting + 1 })}
        </button>
      )}
    </li>
  );
}

type OwnCouponProps = { coupon: Coupon; name: string; returnCoupon: () => Promise<void> };

function OwnCoupon({ coupon, name, returnCoupon }: OwnCouponProps) {
  const text = accountTexts.coupons;
  const isOver = coupon.revoked || Date.parse(coupon.validUntil) <= now();
  return (
    <li class={`coupon ${coupon.used || isOver ? "ended" : ""}`}>
      <Value of={coupon.discount} />
      <div>
        <h2>{name}</h2>
        <p class="soft">{coupon.revoked && !coupon.used ? text.revokedDetail : termsOf(coupon)}</p>
        {!coupon.used && !isOver && (
          <p>
            {text.howToUse} <a href="/">{orderTexts.orders.showWines}</a>
          </p>
        )}
        <div class="row">
          <SaveReceipt
            path={apiPath("/api/coupon-campaigns/{campaignId}/claims/me/receipt", {
              campaignId: coupon.campaignId,
            })}
            label={messages.release.saveReceipt}
            none={text.noReceipt}
          />
          {isOver && (
            <a
              href={apiPath("/api/coupon-campaigns/{campaignId}/admissions", {
                campaignId: coupon.campaignId,
              })}
              download="admissions.ndjson"
            >
              {text.log}
            </a>
          )}
          {!coupon.used && !isOver && (
            <ConfirmButton
              label={text.returnCoupon}
              title={text.returnCouponTitle}
              cancelLabel={text.keep}
              action={returnCoupon}
            >
              <p>{text.returnCouponDetail}</p>
            </ConfirmButton>
          )}
        </div>
      </div>
      {coupon.used || isOver ? (
        <span class="badge ended">
          {coupon.used ? text.used : coupon.revoked ? text.revoked : text.expired}
        </span>
      ) : (
        <code>{coupon.code}</code>
      )}
    </li>
  );
}

const Value = ({ of: { type, value } }: { of: Discount }) => (
  <p class="value">
    {type === "PERCENT" || isInWon ? number(value) : money(value)}
    <small>{type === "PERCENT" ? "%" : isInWon && messages.won.unit}</small>
  </p>
);

function termsOf({ minimumSubtotal, discount, validUntil }: Campaign | Coupon) {
  const { terms } = accountTexts.coupons;
  return [
    minimumSubtotal > 0 && terms.minimum({ amount: money(minimumSubtotal) }),
    discount.max && terms.maximum({ amount: money(discount.max) }),
    terms.until({ day: day(validUntil) }),
  ]
    .filter(Boolean)
    .join(", ");
}
