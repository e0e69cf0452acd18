import type { Campaign } from "../common/api";
import { apiPath } from "../common/apiPath";
import { ConfirmButton } from "../common/ConfirmButton";
import { Field, type Fields } from "../common/Field";
import { day, number } from "../common/format";
import { instantOf } from "./timeInput";
import { postOnce } from "../common/postOnce";
import { call } from "../common/session";
import { Action } from "./Action";
import { DiscountFields, discountIn, discountOf } from "./DiscountFields";
import { amountOf, MoneyField } from "./MoneyField";
import { Rows } from "./Rows";
import { Amount } from "./stock/WineFields";
import { text } from "./text";
import { Board, Reason } from "./Board";

const PATH = "/api/coupon-campaigns";

type ActionProps = { campaign: Campaign; update: (campaign: Campaign) => void };

export function CouponsPage() {
  return (
    <Board title={text.areas.coupons} action={<NewCampaign />}>
      <Rows
        title={text.campaigns}

        path={apiPath("/api/coupon-campaigns", { size: 25 })}
        idOf={({ id }) => id}
        columns={[
          { title: text.name, cell: ({ name }) => name },
          { title: text.discount, cell: discountOf, isAmount: true },
          {
            title: text.left,
            cell: ({ remaining, quantity }) => `${number(remaining)} / ${number(quantity)}`,
            isAmount: true,
          },
          { title: text.onWaitlist, cell: ({ waiting }) => number(waiting), isAmount: true },
          { title: text.until, cell: ({ validUntil }) => day(validUntil) },
          {
            title: text.action,
            cell: (campaign, update) =>
              campaign.closedAt ? (
                <span class="badge ended">{text.campaignClosed}</span>
              ) : (
                <div class="row">
                  <IssueMore campaign={campaign} update={update} />
                  <Close campaign={campaign} update={update} />
                </div>
              ),
            isAmount: true,
          },
        ]}
        none={text.noCampaigns}
        isPaged
      />
    </Board>
  );
}

const IssueMore = ({ campaign, update }: ActionProps) => (
  <ConfirmButton
    label={text.issueMore}
    title={text.issueTitle({ name: campaign.name })}
    cancelLabel={text.keep}
    action={async ({ quantity }) => {
      const more = Number(quantity);
      await postOnce(
        apiPath("/api/coupon-campaigns/{campaignId}/issues", { campaignId: campaign.id }),
        { quantity: more },
      );
      update({ ...campaign, quantity: campaign.quantity + more });
    }}
  >
    <p>{text.issueDetail}</p>
    <Amount name="quantity" label={text.coupons} isRequired />
  </ConfirmButton>
);

const Close = ({ campaign, update }: ActionProps) => (
  <ConfirmButton
    label={text.closeCampaign}
    title={text.closeCampaignTitle({ name: campaign.name })}
    cancelLabel={text.keep}
    class="danger"
    action={async ({ reason, revoke }: Fields<"reason" | "revoke">) => {
      const body = { reason, revoke: revoke === "on" };
      update(
        await call(
          "POST",
          apiPath("/api/coupon-campaigns/{campaignId}/close", { campaignId: campaign.id }),
          { body },
        ),
      );
    }}
  >
    <ol class="preview">
      <li>{text.notIssued({ left: campaign.remaining })}</li>
      {campaign.waiting > 0 && <li>{text.waitlistEnds({ waiting: campaign.waiting })}</li>}
      <li>{text.discountsStay}</li>
    </ol>
    <label class="check">
      <input type="checkbox" name="revoke" />
      <span>{text.revoke({ given: campaign.quantity - campaign.remaining })}</span>
    </label>
    <p class="soft">{text.ownersEmailed}</p>
    <Reason />
  </ConfirmButton>
);

const NewCampaign = () => (
  <Action
    isMain
    title={text.newCampaign}
    button={text.startCampaign}
    successMessage={text.saved}
    isCumulative
    action={async ({ name, quantity, minimumSubtotal, validUntil, ...rest }) => {
      await postOnce(PATH, {
        name: name!,
        discount: discountIn(rest),
        quantity: Number(quantity),
        minimumSubtotal: amountOf(minimumSubtotal!),
        validUntil: instantOf(validUntil!),
      });
    }}
  >
    <Field name="name" label={text.name} required />
    <DiscountFields />
    <Amount name="quantity" label={text.coupons} isRequired />
    <MoneyField name="minimumSubtotal" label={text.minimum} initial={0} required />
    <Field name="validUntil" type="datetime-local" label={text.until} required />
  </Action>
);
