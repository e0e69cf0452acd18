import { useEffect, useRef, useState } from "preact/hooks";
import { OrReason } from "../order/OrReason";
import { applies } from "../../common/actions";
import type { Api, NewOrder, Order, Wine } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { Field } from "../../common/Field";
import { money } from "../../common/format";
import { postOnce } from "../../common/postOnce";
import { Savings } from "../../common/savings";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { useQuoted } from "../../common/useQuoted";
import type { User } from "../../common/user";
import { titleOf } from "../../common/wineTexts";
import { DialogButton } from "../Action";
import { OrderLink } from "../order/OrdersPage";
import { Section } from "../Section";
import { text } from "../text";
import { storyOf } from "./story";

const words = text.customers;

type Line = { wine: Wine; quantity: number };

/** Places an order for a customer who calls. The customer then pays on the shop's own pages. */
export const PhoneOrder = ({ customer: { id, name } }: { customer: User }) => (
  <Section title={words.orderFor} span={4}>
    <StaffOrderForm
      consent={words.requestedByCustomer({ name })}
      place={(body) => postOnce(apiPath("/api/customers/{id}/orders", { id }), body)}
      requestQuote={(body) =>
        call("POST", apiPath("/api/customers/{id}/order-quotes", { id }), { body })
      }
    />
    <p class="soft">{words.orderDetail}</p>
  </Section>
);

const obstacles: Record<string, string> = words.addWines.obstacles;

/** Places a further order for the customer of a paid one, which ships in the same box. */
export const AddWines = ({
  order: {
    id,
    actions: { addWines },
  },
}: {
  order: Order;
}) => (
  <OrReason
    action={addWines}
    title={words.addWines.title}
    reason={applies(addWines) ? obstacles[addWines?.cause ?? addWines?.reason ?? ""] : undefined}
  >
    <DialogButton title={words.addWines.title}>
      <div class="stack">
        <p>{words.addWines.detail}</p>
        <StaffOrderForm
          consent={words.addWines.requested}
          place={(body) => postOnce(apiPath("/api/orders/{id}/additions", { id }), body)}
          requestQuote={(body) =>
            call("POST", apiPath("/api/orders/{id}/addition-quotes", { id }), { body })
          }
        />
      </div>
    </DialogButton>
  </OrReason>
);

type FormProps = {
  consent: string;
  place: (body: NewOrder) => Promise<Order>;
  requestQuote: (body: NewOrder) => Promise<Api["OrderQuote"]>;
};

/** The milliseconds without typing after which the quote is requested. */
const DEBOUNCE_MILLIS = 300;

function StaffOrderForm({ consent, place, requestQuote }: FormProps) {
  const [input, setInput] = useState("");
  const [lines, setLines] = useState<Line[]>([]);
  const [placed, setPlaced] = useState<string>();
  const [promoCode, setPromoCode] = useState("");
  const [mayWait, setMayWait] = useState(false);
  const { isBusy, problem, run } = useAction();

  const add = (wine: Wine) => {
    setLines([...lines.filter((it) => it.wine.id !== wine.id), { wine, quantity: 1 }]);
    setInput("");
    setPlaced(undefined);
  };
  const isShort = lines.some(({ wine, quantity }) => quantity > wine.available);
  const body: NewOrder = {
    lines: lines.map(({ wine, quantity }) => ({
      productId: wine.id,
      quantity,
      expectedPrice: wine.price,
    })),
    ...(promoCode.trim() && { promoCode: promoCode.trim() }),
    ...(mayWait && isShort && lines.length === 1 && { whenOutOfStock: "BACKORDER" }),
  };
  const isComplete = lines.length > 0 && lines.every(({ quantity }) => quantity > 0);
  const quoted = useQuoted(isComplete && body, () => requestQuote(body), DEBOUNCE_MILLIS);
  const { quote } = quoted;
  // Staff tell the customer the amount, so they wait for it. A failed quote blocks no order.
  const isBlocked = isBusy || !(quote ?? quoted.problem);
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    if (isBlocked) return;
    void run(async () => {
      setPlaced((await place(body)).id);
      setLines([]);
      setPromoCode("");
      setMayWait(false);
    });
  };
  // The storefront has texts for these rejections too, but those address the customer.
  const rejections: Record<string, string> = words.rejections;
  const failure = problem ?? quoted.problem;
  const rejection = failure && (obstacles[failure.cause ?? ""] ?? rejections[failure.code]);
  return (
    <>
      <Field
        type="search"
        label={text.findWine}
        value={input}
        onInput={({ currentTarget }) => setInput(currentTarget.value)}
      />
      {input.trim() && <Wines q={input} choose={add} />}
      {lines.length > 0 && (
        <form class="stack" onSubmit={submit}>
          {lines.map((line) => (
            <LineField
              key={line.wine.id}
              line={line}
              change={(...next) => setLines(lines.flatMap((it) => (it === line ? next : it)))}
            />
          ))}
          {isShort &&
            (lines.length === 1 ? (
              <label class="check">
                <input
                  type="checkbox"
                  name="backorder"
                  checked={mayWait}
                  onChange={({ currentTarget }) => setMayWait(currentTarget.checked)}
                />
                <span>{words.backorder}</span>
              </label>
            ) : (
              <p class="notice warning">{words.tooFew}</p>
            ))}
          <Field
            name="promoCode"
            label={words.promoCode}
            maxLength={64}
            value={promoCode}
            onInput={({ currentTarget }) => setPromoCode(currentTarget.value)}
          />
          <div role="status">{quote && <QuotedSum of={quote} />}</div>
          <label class="check">
            <input type="checkbox" required />
            <span>{consent}</span>
          </label>
          {rejection ? (
            <p class="notice danger" role="alert">
              {rejection}
            </p>
          ) : (
            <Failure of={failure} />
          )}
          <button class="button primary" aria-disabled={isBlocked}>
            {quote && !quote.promoCodeProblem
              ? words.place({ amount: money(quote.total) })
              : words.placeUnquoted}
          </button>
        </form>
      )}
      <div role="status">{placed && <Placed key={placed} id={placed} />}</div>
    </>
  );
}

function QuotedSum({ of: quote }: { of: Api["OrderQuote"] }) {
  if (quote.promoCodeProblem)
    return <p class="notice warning">{words.promoCodeProblems[quote.promoCodeProblem]}</p>;
  return (
    <dl class="sum">
      <Savings of={quote.savings} />
      {quote.promoCodeDiscount > 0 && (
        <div>
          <dt>{text.promoCode}</dt>
          <dd>−{money(quote.promoCodeDiscount)}</dd>
        </div>
      )}
      {quote.deliveryCost > 0 && (
        <div>
          <dt>{text.delivery}</dt>
          <dd>{money(quote.deliveryCost)}</dd>
        </div>
      )}
    </dl>
  );
}

function Wines({ q, choose }: { q: string; choose: (wine: Wine) => void }) {
  const { data, isStale } = useLoaded(apiPath("/api/products", { q, forSale: true, size: 10 }));
  if (isStale) return <progress aria-label={text.findWine} />;
  const wines = data?.content;
  return wines?.length === 0 ? (
    <p class="soft">{text.noWines}</p>
  ) : (
    <ul class="decisions">
      {wines?.map((wine) => (
        <li key={wine.id}>
          <button class="link" type="button" onClick={() => choose(wine)}>
            {titleOf(wine)}
          </button>{" "}
          <span class="soft">
            {words.priceAndStock({ price: money(wine.price), left: wine.available })}
          </span>
        </li>
      ))}{" "}
      {data && data.page.totalElements > data.content.length && (
        <li class="soft">
          {text.firstOfWines({ shown: data.content.length, total: data.page.totalElements })}
        </li>
      )}
    </ul>
  );
}

/**
 * Edits one line of the order.
 *
 * @param change is called without a line to remove this one
 */
function LineField({ line, change }: { line: Line; change: (...next: Line[]) => void }) {
  const { wine, quantity } = line;
  const container = useRef<HTMLDivElement>(null);
  // The button that added this line has been removed, so the line's field takes the focus.
  useEffect(() => container.current!.querySelector("input")!.focus(), []);
  return (
    <div class="row" ref={container}>
      <Field
        type="number"
        label={titleOf(wine)}
        hint={words.priceAndStock({ price: money(wine.price), left: wine.available })}
        min={1}
        max={999}
        required
        value={quantity || ""}
        onInput={({ currentTarget }) => change({ wine, quantity: Number(currentTarget.value) })}
      />
      <button class="link" type="button" onClick={() => change()}>
        {words.removeLine}
      </button>
    </div>
  );
}

function Placed({ id }: { id: string }) {
  const { data } = useLoaded(apiPath("/api/orders/{id}", { id }), ({ status }) =>
    status === "PENDING" ? 500 : undefined,
  );
  return (
    <p class="notice">
      <OrderLink id={id} /> {data ? storyOf(data) : words.stories.PENDING}
    </p>
  );
}
