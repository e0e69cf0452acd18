import { useState } from "preact/hooks";
import { Field } from "../../common/Field";
import { number } from "../../common/format";
import { shop } from "../../common/shop";
import { useGroups } from "../customer/groups";
import { SaleMethodFields } from "../settings/PaymentMethodFields";
import { text } from "../text";
import { BallotFields } from "./BallotFields";
import { ItemFields, NameAndMinimum } from "./ItemFields";
import {
  bound,
  boundItem,
  Check,
  Choice,
  DurationChoice,
  TimeField,
  type PlanForm,
} from "./planControls";
import { Safeguards } from "./Safeguards";

const WINDOWS = ["PT10M", "PT30M", "PT3H", "PT12H", "PT24H", "PT48H", "PT72H", "PT168H"];

type Props = { form: PlanForm };

/** The fields of a sale that has not opened. Those that few sales need are collapsed. */
export function PlanFields({ form }: Props) {
  const isBallot = form.formValues.kind === "BALLOT";
  const hasSeveral = form.formValues.items.length > 1;
  return (
    <>
      <ItemFields form={form} />
      {hasSeveral && <NameAndMinimum form={form} />}
      {isBallot ? <BallotFields form={form} /> : <ReleaseFields form={form} />}
      <details>
        <summary>{text.plan.more({ isBallot, hasSeveral })}</summary>
        <div class="stack">
          {!isBallot && <Check form={form} name="hasWaitlist" label={text.withWaitlist} />}
          <PaymentWindow form={form} />
          {!hasSeveral && <NameAndMinimum form={form} />}
        </div>
      </details>
      <PaymentMethods form={form} />
    </>
  );
}

const ReleaseFields = ({ form }: Props) => (
  <>
    <div class="side-by-side">
      <TimeField
        {...bound(form, "startsAt")}
        label={text.opens}
        hint={text.plan.zone({ zone: shop.zone })}
        required
      />
      <TimeField
        {...bound(form, "endsAt")}
        label={text.closes}
        min={form.formValues.startsAt}
        required
      />
    </div>
    <Safeguards form={form} />
    <EarlyAccess form={form} />
  </>
);

/** The fields that can still be changed when a release has opened. */
export const OpenedFields = ({ form, quantity }: Props & { quantity: number }) => (
  <>
    <p class="soft">{text.plan.promised({ isBallot: form.formValues.kind === "BALLOT" })}</p>
    {form.formValues.items.length === 1 && (
      <Field
        {...boundItem(form, 0, "quantity")}
        type="number"
        label={text.bottles}
        hint={form.formValues.kind === "BALLOT" ? text.ballot.bottlesHint : text.moreBottlesHint}
        min={Math.min(1, quantity)}
        required
      />
    )}
    <TimeField {...bound(form, "endsAt")} label={text.closes} required />
    <PaymentWindow form={form} />
    <PaymentMethods form={form} />
  </>
);

/** Lets VIP customers, or one of the merchant's groups, enter before all others. */
function EarlyAccess({ form }: Props) {
  const { forAllAt, groupId, items, startsAt, endsAt } = form.formValues;
  const groups = useGroups().data;
  const [beginsOpen] = useState(!!forAllAt);
  const labelOf = (id: string) => {
    const group = groups?.find((it) => it.id === id);
    return group ? `${group.name} (${number(group.members)})` : text.customerList.deletedGroup;
  };
  return (
    <details open={beginsOpen}>
      <summary>{text.plan.earlyAccess}</summary>
      <div class="stack">
        <TimeField
          {...bound(form, "forAllAt")}
          label={text.forAllAt}
          hint={text.forAllHint}
          min={startsAt}
          max={endsAt}
          required={!beginsOpen && !!(groupId || items.some((it) => it.firstQuantity))}
        />
        {groups && (
          <Choice
            {...bound(form, "groupId")}
            label={text.customerGroups.firstFor}
            none={text.customerGroups.vip}
            values={groups.map(({ id }) => id)}
            labelOf={labelOf}
          />
        )}
        {items.map(({ key }, index) => (
          <Field
            key={key}
            {...boundItem(form, index, "firstQuantity")}
            type="number"
            label={
              items.length > 1
                ? `${text.offer.wineNumber({ number: index + 1 })}${text.colon} ${text.firstQuantity}`
                : text.firstQuantity
            }
            min={1}
          />
        ))}
      </div>
    </details>
  );
}

const PaymentMethods = ({ form }: Props) => (
  <SaleMethodFields
    of={form.formValues.paymentMethods}
    onChoose={(paymentMethods) => form.change({ paymentMethods })}
  />
);

const PaymentWindow = ({ form }: Props) => (
  <DurationChoice
    {...bound(form, "paymentWindow")}
    label={form.formValues.kind === "BALLOT" ? text.ballot.paymentWindow : text.paymentWindow}
    hint={
      form.formValues.kind === "BALLOT" ? text.ballot.paymentWindowHint : text.paymentWindowHint
    }
    none={text.shopsWindow}
    values={WINDOWS}
  />
);
