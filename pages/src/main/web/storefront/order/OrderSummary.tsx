import type { ComponentChildren } from "preact";
import { messages } from "../../messages";
import { delivery } from "../../messages/delivery";
import { orderTexts } from "../../messages/orders";
import { placeIn } from "../../common/address";
import type { Order, OrderLine, Store, Wine } from "../../common/api";
import { ChangeAddress, hasOpenAddress } from "../../common/ChangeAddress";
import { amount, longDay, money, number, settings, time } from "../../common/format";
import { language } from "../../common/language";
import { Label, titleOf } from "../../common/pictures";
import { useLoaded } from "../../common/useLoaded";
import { CancelButton } from "./CancelButton";
import { GiveBack, useWithdrawals } from "./GiveBack";
import { OrderAgain } from "./OrderAgain";
import type { OrderProps } from "./OrderProps";

export function OrderSummary({ order, reload }: OrderProps) {
  const text = orderTexts.order;
  const withdrawals = useWithdrawals(order);
  // Lines of a sale event cannot be cancelled separately.
  const canCancelLines =
    order.lines.length > 1 &&
    !order.eventId &&
    !order.packedAt &&
    ["NOTPAYED", "PREPARING", "READY"].includes(order.status);
  return (
    <aside class="stack" aria-label={text.summary}>
      <ul class="stack">
        {order.lines.map((line) => (
          <Line key={line.productId} line={line}>
            {canCancelLines && (
              <CancelButton
                order={order}
                reload={reload}
                line={line}
                label={messages.cancel.line}
              />
            )}
            <GiveBack order={order} line={line} of={withdrawals} />
          </Line>
        ))}
      </ul>
      {order.total > 0 && (
        <dl class="sum">
          {order.discount > 0 && (
            <div>
              <dt>{order.couponCode ? text.coupon : text.discount}</dt>
              <dd>−{amount(order.discount)}</dd>
            </div>
          )}
          {!!order.deliveryCost && (
            <div>
              <dt>{text.delivery}</dt>
              <dd>{amount(order.deliveryCost)}</dd>
            </div>
          )}
          <div class="total">
            <dt>{text.total}</dt>
            <dd>{money(order.total)}</dd>
          </div>
          {vatIn(order) > 0 && (
            <div class="soft">
              <dt>{text.vat}</dt>
              <dd>{amount(vatIn(order))}</dd>
            </div>
          )}
        </dl>
      )}
      <Destination order={order} />
      {order.fulfilment?.address && hasOpenAddress(order) && (
        <ChangeAddress order={order} reload={reload} />
      )}
      {order.packedAt && order.status === "PREPARING" && <p class="soft">{delivery.packed}</p>}
      {canBeRepeated(order) && (
        <div class="row">
          <OrderAgain order={order} />
        </div>
      )}
      <p class="soft">{text.placed(longDay(order.placedAt), time(order.placedAt))}</p>
      {order.placedBy && <p class="soft">{delivery.placedByStaff}</p>}
      {order.termsVersion && (
        <p class="soft">
          <a href={`/terms?${new URLSearchParams({ version: order.termsVersion })}`}>
            {text.terms}
          </a>
        </p>
      )}
    </aside>
  );
}

/** The status of an ended order with one wine has a link to that wine instead. */
const canBeRepeated = ({ status, lines }: Order) =>
  ["STOCK_OUT", "TIMEOUT", "CANCELLED"].includes(status)
    ? lines.length > 1
    : ["SHIPPING", "DELIVERED", "COLLECTED"].includes(status) && lines.length > 0;

/** The tax that the total includes. Orders from before the present rate show none. */
function vatIn({ total, placedAt }: Order): number {
  const rate = Number(settings["vat"]);
  const applies = Date.parse(placedAt) >= Date.parse(settings["vatSince"] ?? "");
  return applies ? Math.round((total * rate) / (100 + rate)) : 0;
}

/** The store or the address; nothing if the customer has not chosen. */
function Destination({ order }: { order: Order }) {
  const storeId = order.pickup?.storeId ?? order.fulfilment?.storeId;
  const { data: stores } = useLoaded<Store[]>(storeId && "/api/stores");
  const store = stores?.find(({ id }) => id === storeId);
  const address = order.fulfilment?.address;
  if (store)
    return (
      <p>
        {messages.fulfilment.collectAt(store.name[language])}
        <br />
        {store.address[language]}, {store.hours[language]}
      </p>
    );
  if (!address) return null;
  return (
    <p>
      {address.recipient}, {address.phone}
      <br />
      {placeIn(address)}
      {order.fulfilment?.note && (
        <>
          <br />
          {delivery.noted(order.fulfilment.note)}
        </>
      )}
    </p>
  );
}

function Line({ line, children }: { line: OrderLine; children: ComponentChildren }) {
  const { data: wine } = useLoaded<Wine>(`/api/products/${line.productId}`);
  return (
    <li class="line">
      {wine ? <Label of={wine} /> : <span class="label-to-come" />}
      <div>
        <a class="name" href={`/products/${line.productId}`}>
          {wine ? titleOf(wine) : line.name}
        </a>
        <p class="soft">
          {line.unitPrice === 0
            ? messages.bottles(line.quantity)
            : wine && (wine.packSize ?? 1) > 1
              ? `${number(line.quantity)} × ${money(line.unitPrice)}`
              : orderTexts.order.bottlesAt(line.quantity, money(line.unitPrice))}
        </p>
        {line.shownPrice !== undefined && (
          <p class="notice warning">{orderTexts.order.priceRose(money(line.shownPrice))}</p>
        )}
        {children}
      </div>
      {line.amount > 0 && <span>{amount(line.amount)}</span>}
    </li>
  );
}
