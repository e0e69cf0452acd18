import type { DiscountCode } from "../common/api";
import { apiPath } from "../common/apiPath";
import { ConfirmButton } from "../common/ConfirmButton";
import { Field } from "../common/Field";
import { day, money, number } from "../common/format";
import { postOnce } from "../common/postOnce";
import { call } from "../common/session";
import { Action } from "./Action";
import { Board } from "./Board";
import { DiscountFields, discountIn, discountOf } from "./DiscountFields";
import { amountOf, MoneyField } from "./MoneyField";
import { Rows } from "./Rows";
import { text } from "./text";
import { instantOf } from "./timeInput";

const usesOf = ({ uses, usesMax }: DiscountCode) =>
  usesMax ? `${number(uses)} / ${number(usesMax)}` : number(uses);

export const DiscountCodesPage = () => (
  <Board title={text.areas.discountCodes} action={<NewDiscountCode />}>
    <Rows
      title={text.discountCodes.all}
      path={apiPath("/api/discount-codes", { size: 25 })}
      idOf={({ id }) => id}
      columns={[
        { title: text.discountCodes.code, cell: ({ code }) => code },
        { title: text.discount, cell: discountOf, isAmount: true },
        { title: text.minimum, cell: (it) => money(it.minimumSubtotal), isAmount: true },
        { title: text.discountCodes.uses, cell: usesOf, isAmount: true },
        {
          title: text.discountCodes.perCustomer,
          cell: (it) => it.usesPerCustomer && number(it.usesPerCustomer),
          isAmount: true,
        },
        { title: text.discountCodes.from, cell: ({ validFrom }) => validFrom && day(validFrom) },
        { title: text.until, cell: ({ validUntil }) => validUntil && day(validUntil) },
        {
          title: text.action,
          cell: (code, update) => <Close of={code} update={update} />,
          isAmount: true,
        },
      ]}
      none={text.discountCodes.none}
      isPaged
    />
  </Board>
);

type CloseProps = { of: DiscountCode; update: (code: DiscountCode) => void };

const Close = ({ of: { id, code, closedAt }, update }: CloseProps) =>
  closedAt ? (
    <span class="badge ended">{text.discountCodes.closed}</span>
  ) : (
    <ConfirmButton
      label={text.closeCampaign}
      title={text.closeCampaignTitle({ name: code })}
      cancelLabel={text.keep}
      class="danger"
      action={async () =>
        update(await call("POST", apiPath("/api/discount-codes/{id}/close", { id })))
      }
    >
      <p>{text.discountCodes.closeDetail}</p>
    </ConfirmButton>
  );

const NewDiscountCode = () => (
  <Action
    isMain
    title={text.discountCodes.add}
    button={text.discountCodes.create}
    successMessage={text.saved}
    isCumulative
    action={({ code, minimumSubtotal, usesMax, usesPerCustomer, validFrom, validUntil, ...rest }) =>
      postOnce("/api/discount-codes", {
        code: code!,
        discount: discountIn(rest),
        minimumSubtotal: amountOf(minimumSubtotal!),
        ...(usesPerCustomer && { usesPerCustomer: Number(usesPerCustomer) }),
        ...(usesMax && { usesMax: Number(usesMax) }),
        ...(validFrom && { validFrom: instantOf(validFrom) }),
        ...(validUntil && { validUntil: instantOf(validUntil) }),
      })
    }
  >
    <Field
      name="code"
      label={text.discountCodes.code}
      hint={text.discountCodes.codeHint}
      pattern="[A-Za-z0-9_\-]{4,32}"
      autocapitalize="characters"
      required
    />
    <DiscountFields />
    <MoneyField name="minimumSubtotal" label={text.minimum} initial={0} required />
    <Field
      name="usesMax"
      type="number"
      min="1"
      label={text.discountCodes.usesMax}
      hint={text.optional}
    />
    <Field
      name="usesPerCustomer"
      type="number"
      min="1"
      defaultValue="1"
      label={text.discountCodes.perCustomer}
      hint={text.discountCodes.perCustomerHint}
    />
    <Field
      name="validFrom"
      type="datetime-local"
      label={text.discountCodes.from}
      hint={text.optional}
    />
    <Field name="validUntil" type="datetime-local" label={text.until} hint={text.optional} />
  </Action>
);
