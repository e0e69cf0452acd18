import type { ComponentChildren } from "preact";
import { can, isBlockedBy } from "../../common/actions";
import { apiPath } from "../../common/apiPath";
import { messages } from "../../messages";
import { delivery, offerTexts, orderTexts } from "../../messages/later";
import { placeIn, recipientOf } from "../../common/address";
import type { Api, Order, OrderItem, Refund, Wine } from "../../common/api";
import { ChangeAddress } from "../../common/ChangeAddress";
import { amount, longDay, money, time } from "../../common/format";
import { localized } from "../../common/language";
import { Label } from "../../common/pictures";
import { Savings } from "../../common/savings";
import { shop } from "../../common/shop";
import { useLoaded } from "../../common/useLoaded";
import { IncludedVat } from "../IncludedVat";
import { CancelCaseButton } from "./CancelCaseButton";
import { CancelLineButton } from "./CancelLineButton";
import { hasEnded, isNothingKept } from "../../common/orderFacts";
import { Invoices } from "./Invoices";
import { OrderReturns } from "./OrderReturns";
import { OrderAgain } from "./OrderAgain";
import { OrderedCase } from "./OrderedCase";
import type { OrderProps } from "./OrderProps";
import { orderedTitleOf, titleOf } from "../../common/wineTexts";
import { InBox } from "./Box";
import { ChangeFulfilment } from "./ChangeFulfilment";
import { GiftMessage } from "../../common/GiftMessage";
import { isOneWine } from "./refillBasket";

/** @param wines those that need not be loaded */
export function OrderSummary({
  order,
  reload,
  wines,
  refunds,
}: OrderProps & { wines: Wine[]; refunds: Refund[] }) {
  const text = orderTexts.order;
  const canCancelLines = can(order.actions.cancelItems);
  const refunded = refunds.at(-1)?.runningTotal;
  const cases = order.items.filter(({ caseId }) => caseId);
  const singles = order.items.filter(({ caseId }) => !caseId);
  // The actions on a wine cover all its bottles. They are with its singles, or else its first case.
  const keptWines = [...singles, ...cases.flatMap((it) => it.wines!)].filter(
    ({ kept }) => kept > 0,
  );
  const actionsOf = (wine: (typeof keptWines)[number]) => {
    const isSame = ({ productId }: { productId?: string }) => productId === wine.productId;
    const line = wine === keptWines.find(isSame) && order.lines.find(isSame);
    return line && canCancelLines && <CancelLineButton order={order} reload={reload} line={line} />;
  };
  return (
    <aside class="stack" aria-label={text.summary}>
      <ul class="stack">
        {cases.map((item) => (
          <OrderedCase key={item.caseId} of={item} actionsOf={actionsOf}>
            {canCancelLines && <CancelCaseButton order={order} reload={reload} of={item} />}
          </OrderedCase>
        ))}
        {singles.map((line) => (
          <Line key={line.productId} line={line} wines={wines}>
            {actionsOf(line)}
          </Line>
        ))}
      </ul>
      {canCancelLines && !!order.minimumBottles && (
        <p class="soft">{offerTexts.keepsMinimum({ count: order.minimumBottles })}</p>
      )}
      <OrderReturns order={order} reload={reload} />
      {order.replaces && (
        <p class="notice">
          {text.replacement} <a href={`/orders/${order.replaces}`}>{text.replaced}</a>
        </p>
      )}
      {order.promoCodeLapsed && <p class="notice">{text.promoCodeLapsed}</p>}
      {order.total > 0 && !isNothingKept(order) && (
        <dl class="sum">
          <Savings of={order.savings} format={amount} />
          {order.otherDiscount > 0 && (
            <div>
              <dt>{order.promoCode ? text.promoCode : text.discount}</dt>
              <dd>−{amount(order.otherDiscount)}</dd>
            </div>
          )}
          {!!order.deliveryCost && (
            <div>
              <dt>{text.delivery}</dt>
              <dd>{amount(order.deliveryCost)}</dd>
            </div>
          )}
          <div class="total">
            <dt>{refunds.length > 0 && !hasEnded(order) ? text.totalLeft : text.total}</dt>
            <dd>{money(order.total)}</dd>
          </div>
          <IncludedVat vat={order.vat} percent={order.conditions?.vatPercent} format={amount} />
        </dl>
      )}
      {order.conditions?.export && !hasEnded(order) && <p class="soft">{delivery.export}</p>}
      {refunded && <RefundSums of={refunded} />}
      {!!order.keptForBox && (
        <p class="notice">{delivery.box.kept({ amount: money(order.keptForBox) })}</p>
      )}
      <Destination order={order} />
      <GiftMessage of={order} />
      {order.boxId && <InBox key={order.updatedAt} order={order} reload={reload} />}
      {order.fulfilment && can(order.actions.changeAddress) && (
        <ChangeAddress order={order} reload={reload} />
      )}
      {order.fulfilment && !order.boxId && can(order.actions.chooseFulfilment) && (
        <ChangeFulfilment order={order} reload={reload} />
      )}
      {isBlockedBy(order.actions.cancel, "IN_CELLAR") && (
        <p class="soft">{order.packedAt ? delivery.packed : delivery.inCellar}</p>
      )}
      {shop.invoices !== undefined && !order.replaces && <Invoices order={order} />}
      {canBeReordered(order) && (
        <div class="row">
          <OrderAgain order={order} />
        </div>
      )}
      <p class="soft">{text.placed({ date: longDay(order.placedAt), at: time(order.placedAt) })}</p>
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

/**
 * Whether "Order again" is offered. An ended order with one single wine does not need it, because its
 * status links to that wine.
 */
const canBeReordered = (order: Order) =>
  hasEnded(order)
    ? order.items.length > 0 && !isOneWine(order)
    : ["SHIPPING", "DELIVERED", "COLLECTED"].includes(order.status) && order.lines.length > 0;

/**
 * Shows the pick-up store or the delivery address, or nothing if the customer has not chosen yet.
 */
function Destination({ order }: { order: Order }) {
  const storeId = order.pickup?.storeId ?? order.fulfilment?.storeId;
  const { data: stores } = useLoaded(storeId && "/api/stores");
  const listed = stores?.find(({ id }) => id === storeId);
  // A store that takes no new orders is only in the full list.
  const all = useLoaded(stores && !listed ? apiPath("/api/stores", { all: true }) : undefined).data;
  const store = listed ?? all?.find(({ id }) => id === storeId);
  const address = order.fulfilment?.address;
  if (store)
    return (
      <p>
        {messages.fulfilment.collectAt({ store: localized(store.name) })}
        <br />
        {localized(store.address)}, {localized(store.hours)}
      </p>
    );
  if (!address) return null;
  return (
    <p>
      {recipientOf(address)}
      <br />
      {placeIn(address)}
      {order.fulfilment?.note && (
        <>
          <br />
          {delivery.noted({ note: order.fulfilment.note })}
        </>
      )}
    </p>
  );
}

function RefundSums({ of: refunded }: { of: Api["RefundTotal"] }) {
  const text = orderTexts.order;
  return (
    <dl class="sum">
      <div>
        <dt>{text.refundsInAll}</dt>
        <dd>{money(refunded.amount)}</dd>
      </div>
      {refunded.delivery > 0 && (
        <div class="soft">
          <dt>{text.deliveryRefunded}</dt>
          <dd>{amount(refunded.delivery)}</dd>
        </div>
      )}
    </dl>
  );
}

type LineProps = {
  line: OrderItem;
  wines: Wine[];
  children: ComponentChildren;
};

function Line({ line, wines, children }: LineProps) {
  const loadedWine = wines.find(({ id }) => id === line.productId);
  const wine =
    useLoaded(loadedWine ? undefined : apiPath("/api/products/{id}", { id: line.productId! }))
      .data ?? loadedWine;
  const pack = line.packSize ?? wine?.packSize;
  return (
    <li class="line">
      {wine ? <Label of={wine} /> : <span class="label-to-come" />}
      <div>
        <a class="name" href={`/products/${line.productId}`}>
          {wine ? titleOf(wine) : orderedTitleOf(line)}
        </a>
        <p class="soft">
          {line.unitPrice === 0
            ? messages.units({ count: line.quantity, pack: pack ?? 1 })
            : orderTexts.order.unitsAt({
                count: line.quantity,
                price: money(line.unitPrice),
                pack: pack ?? 1,
              })}{" "}
        </p>
        {line.refunded > 0 && (
          <p>
            {orderTexts.order.unitsRefunded({
              units: messages.units({ count: line.refunded, pack: pack ?? 1 }),
            })}
          </p>
        )}
        {line.expectedPrice !== undefined && (
          <p class="notice warning">
            {orderTexts.order.priceRose({ before: money(line.expectedPrice) })}
          </p>
        )}
        {children}
      </div>
      {line.amount > 0 && <span>{amount(line.amount)}</span>}
    </li>
  );
}
