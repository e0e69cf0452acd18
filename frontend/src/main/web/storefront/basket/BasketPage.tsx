import type { Order } from "../../common/api";
import { useState } from "preact/hooks";
import { messages } from "../../messages";
import { orderTexts } from "../../messages/later";
import { ClosedNotice, holidays } from "../../common/holiday";
import { numberOf } from "../../common/orderFacts";
import { Page } from "../../common/Page";
import { CancelButton } from "../order/CancelButton";
import { useOrder } from "../order/useOrder";
import { StatusPanel } from "../StatusPanel";
import { basket, basketCases, type BasketLine } from "./basket";
import { BasketLines } from "./BasketLines";
import { basketOrder, isInCheckout, useBasketSettlement } from "./basketOrder";
import { Checkout } from "./Checkout";
import { useBasketContents } from "./useBasketContents";
import { usePriceQuote } from "./usePriceQuote";

const text = orderTexts.basket;

/** The basket with its checkout. It reserves no stock, so there is no countdown. */
export function BasketPage() {
  const lines = basket.use();
  const cases = basketCases.use();
  const placed = basketOrder.use();
  return (
    <Page title={text.title} class="order basket">
      <h1>{text.title}</h1>
      {lines.length + cases.length === 0 ? (
        <p>
          {text.empty} <a href="/">{orderTexts.orders.showWines}</a>
        </p>
      ) : placed ? (
        <OrderedBasket key={placed.id} orderId={placed.id} lines={lines} />
      ) : (
        <OpenBasket lines={lines} />
      )}
    </Page>
  );
}

function OpenBasket({ lines }: { lines: BasketLine[] }) {
  const isClosed = holidays.use()?.closed;
  const [rejections, setRejections] = useState(0);
  // The new key after a rejection makes each line load its stock again.
  return isClosed ? (
    <>
      <QuotedLines lines={lines} />
      <ClosedNotice />
    </>
  ) : (
    <Checkout basket={lines} onRejected={() => setRejections((count) => count + 1)}>
      {(quote) => <BasketLines key={rejections} lines={lines} quote={quote} />}
    </Checkout>
  );
}

/** The lines of a basket that has no checkout. */
function QuotedLines(props: { lines: BasketLine[]; order?: Order }) {
  const { request, subtotal } = useBasketContents(props.lines);
  return <BasketLines {...props} quote={usePriceQuote(request, subtotal).quote} />;
}

/** Leads to the basket's unpaid order, with which a second one would compete for stock and coupon. */
function OrderedBasket({ orderId, lines }: { orderId: string; lines: BasketLine[] }) {
  const { data: order, problem, reload } = useOrder(orderId, false);
  useBasketSettlement(order);
  // The order's customer has logged out.
  if (problem) return <OpenBasket lines={lines} />;
  if (!order || !isInCheckout(order)) return <progress aria-label={text.title} />;
  return (
    <div class="stack wider">
      <StatusPanel title={orderTexts.checkout.unpaid({ order: numberOf(order) })}>
        <p>{text.cancelToEdit}</p>
        <div class="row">
          <a class="button primary" href={`/orders/${order.id}`}>
            {text.toPayment}
          </a>
          <CancelButton order={order} reload={reload} label={messages.status.cancel} />
        </div>
      </StatusPanel>
      <QuotedLines lines={lines} order={order} />
    </div>
  );
}
