import type { DiscountCode } from "../common/api";
import { apiPath } from "../common/apiPath";
import { ConfirmButton } from "../common/ConfirmButton";
import { Field, type Fields } from "../common/Field";
import { day, money, number } from "../common/format";
import { postOnce } from "../common/postOnce";
import { call } from "../common/session";
import { Board } from "./Board";
import { DiscountFields, discountIn, discountOf } from "./DiscountFields";
import { CreateAction, EditAction } from "./formActions";
import { amountOf, MoneyField } from "./MoneyField";
import { Rows } from "./Rows";
import { Check } from "./settings/controls";
import { text } from "./text";
import { ValidityFields, validityIn } from "./ValidityFields";
import { describeSelection, WineSelectionField, wineSelectionIn } from "./WineSelectionField";

const usesOf = ({ uses, usesMax }: DiscountCode) =>
  usesMax ? `${number(uses)} / ${number(usesMax)}` : number(uses);

const winesOf = ({ wines, fullPriceOnly }: DiscountCode) =>
  fullPriceOnly
    ? text.discountCodes.atFullPrice({ wines: describeSelection(wines) })
    : describeSelection(wines);

export const DiscountCodesPage = () => (
  <Board title={text.areas.discountCodes} action={<NewDiscountCode />}>
    <Rows
      title={text.discountCodes.all}
      path={apiPath("/api/discount-codes", { size: 25 })}
      idOf={({ id }) => id}
      columns={[
        { title: text.discountCodes.code, cell: ({ code }) => code },
        { title: text.discount, cell: discountOf, isAmount: true },
        { title: text.wines, cell: winesOf },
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
          cell: (code, update) => (
            <div class="actions">
              {!code.closedAt && <Edit of={code} update={update} />}
              <Close of={code} update={update} />
            </div>
          ),
        },
      ]}
      none={text.discountCodes.none}
      isPaged
    />
  </Board>
);

type RowProps = { of: DiscountCode; update: (code: DiscountCode) => void };

const Close = ({ of: { id, code, closedAt }, update }: RowProps) =>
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

const limitsIn = (fields: Fields, saved?: DiscountCode) => ({
  minimumSubtotal: amountOf(fields["minimumSubtotal"]!),
  usesPerCustomer: Number(fields["usesPerCustomer"]) || undefined,
  usesMax: Number(fields["usesMax"]) || undefined,
  ...validityIn(fields, saved),
});

const Edit = ({ of: saved, update }: RowProps) => (
  <EditAction
    action={async (fields) => {
      const path = apiPath("/api/discount-codes/{id}/limits", { id: saved.id });
      update(await call("PUT", path, { body: limitsIn(fields, saved) }));
    }}
  >
    <p>{text.discountCodes.editDetail({ code: saved.code })}</p>
    <LimitFields saved={saved} />
  </EditAction>
);

const NewDiscountCode = () => (
  <CreateAction
    title={text.discountCodes.add}
    button={text.discountCodes.create}
    action={(fields) =>
      postOnce("/api/discount-codes", {
        code: fields["code"]!,
        discount: discountIn(fields),
        wines: wineSelectionIn(fields),
        fullPriceOnly: !!fields["fullPriceOnly"],
        ...limitsIn(fields),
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
    <WineSelectionField />
    <Check name="fullPriceOnly" isChecked={false}>
      {text.discountCodes.fullPriceOnly}
    </Check>
    <LimitFields />
  </CreateAction>
);

const LimitFields = ({ saved }: { saved?: DiscountCode }) => (
  <>
    <MoneyField
      name="minimumSubtotal"
      label={text.minimum}
      initial={saved?.minimumSubtotal ?? 0}
      required
    />
    <Field
      name="usesMax"
      type="number"
      min="1"
      defaultValue={String(saved?.usesMax ?? "")}
      label={text.discountCodes.usesMax}
      hint={text.optional}
    />
    <Field
      name="usesPerCustomer"
      type="number"
      min="1"
      defaultValue={String(saved ? (saved.usesPerCustomer ?? "") : 1)}
      label={text.discountCodes.perCustomer}
      hint={text.discountCodes.perCustomerHint}
    />
    <ValidityFields from={saved?.validFrom} until={saved?.validUntil} />
  </>
);
