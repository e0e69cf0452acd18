import type { SaleEvent, Api } from "../../common/api";
import type { Sent } from "../../common/apiPath";
import { Field, type Fields } from "../../common/Field";
import { day, duration, secondsOf, time } from "../../common/format";
import { instantOf, minuteOf } from "../typedTime";
import { GroupField, useGroups } from "../customer/groups";
import { amountOf, MoneyField, typedAmount } from "../MoneyField";
import { Amount } from "../stock/WineFields";
import { text } from "../text";
import { WineChoice } from "../stock/WineChoice";

/** Converts the changed values of the form to the body that the API expects. */
function planOf(fields: Fields): Api["EventChange"] {
  const values = Object.entries(fields)
    .filter(([name]) => !SAFEGUARDS.includes(name))
    .map(([name, value]) => {
      if (name === "startsAt" || name === "endsAt") return [name, instantOf(value)];
      if (name === "price") return [name, value ? amountOf(value) : null];
      if (["quantity", "perCustomer"].includes(name)) {
        return [name, value ? Number(value) : null];
      }
      return [name, name === "waitingLine" ? value === "on" : value];
    });
  return Object.fromEntries(values);
}

const SAFEGUARDS = ["lotteryWindow", "confirmedBefore", "boughtBefore", "reviewed"];

/** Returns null if no safeguard is chosen. */
function safeguardsOf({ lotteryWindow, confirmedBefore, boughtBefore, reviewed }: Fields) {
  const chosen = {
    ...(lotteryWindow && { lotteryWindow }),
    ...(confirmedBefore && { confirmedBefore: instantOf(confirmedBefore) }),
    ...(boughtBefore && { boughtBefore: true }),
    ...(reviewed && { reviewed: true }),
  };
  return Object.keys(chosen).length > 0 ? chosen : null;
}

const safeguardFields = ({ safeguards = {} }: SaleEvent): Fields => ({
  lotteryWindow: safeguards.lotteryWindow ?? "",
  confirmedBefore: safeguards.confirmedBefore ? minuteOf(safeguards.confirmedBefore) : "",
  boughtBefore: safeguards.boughtBefore ? "on" : "",
  reviewed: safeguards.reviewed ? "on" : "",
});

export const newPlan = ({
  name = "",
  productId = "",
  quantity,
  perCustomer,
  startsAt = "",
  endsAt = "",
  waitingLine,
  price,
  paymentWindow,
  firstQuantity,
  groupId,
  forAllAt,
  ...safeguards
}: Fields): Sent<Api["NewEvent"]> => ({
  name,
  productId,
  quantity: Number(quantity),
  perCustomer: Number(perCustomer),
  startsAt: instantOf(startsAt),
  endsAt: instantOf(endsAt),
  waitingLine: waitingLine === "on",
  ...(price && { price: amountOf(price) }),
  ...(paymentWindow && { paymentWindow }),
  safeguards: safeguardsOf(safeguards) ?? undefined,
  ...(forAllAt && {
    tiers: [
      {
        ...(groupId ? { groupId } : { grade: "VIP" }),
        opensAt: instantOf(startsAt),
        ...(firstQuantity && { quantity: Number(firstQuantity) }),
      },
      { opensAt: instantOf(forAllAt) },
    ],
  }),
});

/**
 * Returns only the fields that were changed. The form's times have no seconds, so sending an
 * unchanged time would move it.
 */
export function changesOf(event: SaleEvent, fields: Fields) {
  const before: Fields = {
    name: event.name,
    productId: event.productId,
    quantity: String(event.quantity),
    perCustomer: String(event.perCustomer),
    price: typedAmount(event.price),
    paymentWindow: event.paymentWindow ?? "",
    startsAt: minuteOf(event.startsAt),
    endsAt: minuteOf(event.endsAt),
    waitingLine: event.waitingLine ? "on" : "",
  };
  const typed = event.status === "SCHEDULED" ? { waitingLine: "", ...fields } : fields;
  const hasOtherSafeguards =
    event.status === "SCHEDULED" &&
    Object.entries(safeguardFields(event)).some(([name, value]) => value !== (fields[name] ?? ""));
  return {
    ...planOf(
      Object.fromEntries(Object.entries(typed).filter(([name, value]) => value !== before[name])),
    ),
    ...(hasOtherSafeguards && { safeguards: safeguardsOf(fields) }),
  };
}

/** The fields of a sale event, new or to be changed. Once it has opened, only the number of bottles and the times can change. */
export function EventFields({ event }: { event?: SaleEvent }) {
  const end = (
    <>
      <Field
        name="endsAt"
        type="datetime-local"
        label={text.closes}
        defaultValue={event && minuteOf(event.endsAt)}
        required
      />
      <PaymentWindow chosen={event?.paymentWindow} />
    </>
  );
  if (event && event.status !== "SCHEDULED") {
    return (
      <>
        <Field
          key={event.quantity}
          name="quantity"
          type="number"
          label={text.bottles}
          hint={text.moreBottlesHint}
          min={Math.min(1, event.quantity)}
          defaultValue={event.quantity}
          required
        />
        {end}
      </>
    );
  }
  return (
    <>
      <Field name="name" label={text.name} defaultValue={event?.name} required />
      <WineChoice chosen={event?.productId} />
      <Amount name="quantity" label={text.bottles} value={event?.quantity} isRequired />
      <Amount
        name="perCustomer"
        label={text.perCustomer}
        value={event?.perCustomer ?? 1}
        isRequired
      />
      <MoneyField name="price" label={text.price} hint={text.priceHint} initial={event?.price} />
      <Field
        name="startsAt"
        type="datetime-local"
        label={text.opens}
        defaultValue={event && minuteOf(event.startsAt)}
        required
      />
      {end}
      {event ? <PlannedTier of={event} /> : <FirstTier />}
      <label class="check">
        <input type="checkbox" name="waitingLine" defaultChecked={event?.waitingLine ?? true} />
        <span>{text.withQueue}</span>
      </label>
      <Safeguards chosen={event ? safeguardFields(event) : {}} />
    </>
  );
}

/** Lets VIP customers, or one of the merchant's groups, enter before all others. */
function FirstTier() {
  const groups = useGroups().data ?? [];
  return (
    <>
      <Field name="forAllAt" type="datetime-local" label={text.forAllAt} hint={text.forAllHint} />
      <GroupField label={text.customerGroups.firstFor} groups={groups}>
        <option value="">{text.customerGroups.vip}</option>
      </GroupField>
      <Amount name="firstQuantity" label={text.firstQuantity} />
    </>
  );
}

function PlannedTier({ of: { tiers = [] } }: { of: SaleEvent }) {
  const groups = useGroups().data;
  if (tiers.length < 2 || !groups) return null;
  const words = text.customerGroups;
  const names = tiers
    .slice(0, -1)
    .map(({ groupId, grade }) =>
      groupId
        ? (groups.find(({ id }) => id === groupId)?.name ?? text.customerList.deletedGroup)
        : grade === "VIP"
          ? words.vip
          : text.all,
    );
  const { opensAt } = tiers.at(-1)!;
  return <p>{words.tier({ who: names.join(", "), until: `${day(opensAt)} ${time(opensAt)}` })}</p>;
}

const LOTTERIES = ["PT1M", "PT2M", "PT5M", "PT10M"];

function Safeguards({ chosen }: { chosen: Fields }) {
  const words = text.safeguards;
  return (
    <>
      <div class="field">
        <label for="lotteryWindow">{words.lottery}</label>
        <select
          class="input"
          id="lotteryWindow"
          name="lotteryWindow"
          aria-describedby="lottery-hint"
        >
          {[...new Set([chosen["lotteryWindow"] ?? "", "", ...LOTTERIES])].map((window) => (
            <option value={window}>
              {window ? duration(secondsOf(window)) : words.lastSecond}
            </option>
          ))}
        </select>
        <p class="hint" id="lottery-hint">
          {words.lotteryHint}
        </p>
      </div>
      <Field
        name="confirmedBefore"
        type="datetime-local"
        label={words.confirmedBefore}
        hint={words.confirmedHint}
        defaultValue={chosen["confirmedBefore"]}
      />
      {(["boughtBefore", "reviewed"] as const).map((name) => (
        <label class="check">
          <input type="checkbox" name={name} defaultChecked={chosen[name] === "on"} />
          <span>{words[name]}</span>
        </label>
      ))}
    </>
  );
}

const WINDOWS = ["PT10M", "PT30M", "PT3H", "PT12H", "PT24H", "PT48H", "PT72H", "PT168H"];

function PaymentWindow({ chosen }: { chosen: string | undefined }) {
  return (
    <div class="field">
      <label for="paymentWindow">{text.paymentWindow}</label>
      <select class="input" id="paymentWindow" name="paymentWindow" aria-describedby="window-hint">
        {!chosen && <option value="">{text.shopsWindow}</option>}
        {[...new Set([...(chosen ? [chosen] : []), ...WINDOWS])].map((window) => (
          <option value={window}>{duration(secondsOf(window))}</option>
        ))}
      </select>
      <p class="hint" id="window-hint">
        {text.paymentWindowHint}
      </p>
    </div>
  );
}
