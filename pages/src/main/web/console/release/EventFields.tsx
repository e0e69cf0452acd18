import { useState } from "preact/hooks";
import type { PageOf, SaleEvent, Wine } from "../../common/api";
import { Field } from "../../common/Field";
import { duration, instantOf, minuteOf, number, secondsOf } from "../../common/format";
import { titleOf } from "../../common/pictures";
import { useLoaded } from "../../common/useLoaded";
import { messages } from "../../messages";
import { Amount } from "../stock/WineFields";
import { text } from "../text";

type Fields = Record<string, string>;

/** What was typed, as the API takes it. */
function planOf(fields: Fields): Record<string, unknown> {
  const values = Object.entries(fields)
    .filter(([name]) => !SAFEGUARDS.includes(name))
    .map(([name, value]) => {
      if (name === "startsAt" || name === "endsAt") return [name, instantOf(value)];
      if (["quantity", "perCustomer", "price"].includes(name)) {
        return [name, value ? Number(value) : null];
      }
      return [name, name === "waitingLine" ? value === "on" : value];
    });
  return Object.fromEntries(values);
}

const SAFEGUARDS = ["lotteryWindow", "confirmedBefore", "boughtBefore", "reviewed"];

/** Null if none is chosen. */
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
  waitingLine = "",
  price,
  paymentWindow,
  vipQuantity,
  forAllAt,
  ...fields
}: Fields) => ({
  ...planOf({
    ...fields,
    waitingLine,
    ...(price && { price }),
    ...(paymentWindow && { paymentWindow }),
  }),
  ...(safeguardsOf(fields) && { safeguards: safeguardsOf(fields) }),
  ...(forAllAt && {
    tiers: [
      {
        grade: "VIP",
        opensAt: instantOf(fields["startsAt"]!),
        ...(vipQuantity && { quantity: Number(vipQuantity) }),
      },
      { opensAt: instantOf(forAllAt) },
    ],
  }),
});

/** Only what was changed: a time on the form has no seconds. */
export function changesOf(event: SaleEvent, fields: Fields) {
  const before: Fields = {
    name: event.name,
    productId: event.productId,
    quantity: String(event.quantity),
    perCustomer: String(event.perCustomer),
    price: String(event.price ?? ""),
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

/** The fields of a sale event, new or to be changed. Once it has opened, bottles can be added, and times changed. */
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
          name="quantity"
          type="number"
          label={text.bottles}
          hint={text.moreBottlesHint}
          min={event.quantity}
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
      <Amount name="price" label={text.price} hint={text.priceHint} value={event?.price} />
      <Field
        name="startsAt"
        type="datetime-local"
        label={text.opens}
        defaultValue={event && minuteOf(event.startsAt)}
        required
      />
      {end}
      {!event && (
        <>
          <Field
            name="forAllAt"
            type="datetime-local"
            label={text.forAllAt}
            hint={text.forAllHint}
          />
          <Amount name="vipQuantity" label={text.vipQuantity} />
        </>
      )}
      <label class="check">
        <input type="checkbox" name="waitingLine" defaultChecked={event?.waitingLine ?? false} />
        <span>{text.withQueue}</span>
      </label>
      <Safeguards chosen={event ? safeguardFields(event) : {}} />
    </>
  );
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

/** One of a thousand wines. */
export function WineChoice({ chosen }: { chosen: string | undefined }) {
  const [words, setWords] = useState("");
  const found = useLoaded<PageOf<Wine>>(
    `/api/products?${new URLSearchParams({ q: words, sort: "name", size: "100" })}`,
  );
  const own = useLoaded<Wine>(chosen && `/api/products/${chosen}`);
  // Without its own wine in the list, another one would be chosen.
  if (chosen && !own.data) return null;
  const others = (found.data?.content ?? []).filter(({ id }) => id !== chosen);
  return (
    <>
      <Field
        type="search"
        label={text.findWine}
        placeholder={messages.shelf.searchHint}
        onChange={({ currentTarget }) => setWords(currentTarget.value)}
        onKeyDown={(event) => {
          // Otherwise Enter sends the form, with the wine that happens to be first.
          if (event.key !== "Enter") return;
          event.preventDefault();
          setWords(event.currentTarget.value);
        }}
      />
      <div class="field">
        <label for="productId">{text.wine}</label>
        <select key={words} class="input" id="productId" name="productId" required>
          {[...(own.data ? [own.data] : []), ...others].map((wine) => (
            <option value={wine.id}>
              {titleOf(wine)} ({number(wine.available)})
            </option>
          ))}
        </select>
      </div>
    </>
  );
}
