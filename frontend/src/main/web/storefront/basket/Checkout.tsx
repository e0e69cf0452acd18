import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { OrderLine, Order, PriceQuote } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { money } from "../../common/format";
import { bottlesOf, numberOf } from "../../common/orderFacts";
import { shop } from "../../common/shop";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { user } from "../../common/user";
import { titleOf } from "../../common/wineTexts";
import { orderTexts } from "../../messages/later";
import { RetryNotice } from "../account/useAuthRetry";
import { BuyerRights } from "../BuyerRights";
import { useBoxChoice } from "../order/Box";
import { useMethodChoice } from "../order/useMethodChoice";
import { PayBar } from "../PayBar";
import { useAgeConfirmation } from "../useAgeConfirmation";
import { fulfilmentIn, useFulfilmentChoice } from "../useFulfilmentChoice";
import { usePromoCode } from "../usePromoCode";
import { updateWine, type BasketLine } from "./basket";
import { reportStock } from "./BasketLines";
import { LimitNotice } from "./LimitNotice";
import { buy, interruptedPurchase, type Purchase } from "./purchase";
import { Sum } from "./Sum";
import { useBasketContents } from "./useBasketContents";
import { useBillingChoice } from "./useBillingChoice";
import { useBuyer } from "./useBuyer";
import { useCheckoutStart } from "./useCheckoutStart";
import { useGiftMessage } from "./useGiftMessage";
import { LINES_MAX } from "./usePriceQuote";

const text = orderTexts.checkout;

type Props = {
  basket: BasketLine[];
  /** Is called when the saga has rejected an order, because the stock has probably changed. */
  onRejected: () => void;
  /** Renders the list of the wines. */
  children: (quote: PriceQuote | undefined) => ComponentChildren;
};

/**
 * Asks for everything that an order and its payment need. Its one button starts the session of a
 * guest, places the order and starts the payment.
 */
export function Checkout({ basket, onRejected, children }: Props) {
  const { isBusy, problem, run } = useAction();
  const { lines, subtotal, request, contents } = useBasketContents(basket);
  const bottles = bottlesOf({ lines: lines.map(({ wine, quantity }) => ({ ...wine, quantity })) });
  const [rejected, setRejected] = useState<Order>();
  const start = useCheckoutStart();
  const currentUser = user.use();

  const buyer = useBuyer();
  const form = useRef<HTMLFormElement>(null);
  const {
    deliveryCost,
    fields,
    isDelivery = false,
    vatPercent,
  } = useFulfilmentChoice(form, { subtotal, bottles }, true, {
    stores: start.stores,
    saved: start.saved,
    addressRules: start.addressRules,
    isSavedUnknown: start.isSavedUnknown,
    recipient: buyer.name,
  });
  const billing = useBillingChoice();
  const gift = useGiftMessage();
  const method = useMethodChoice(start.methods, {
    isDelivery,
    movesDeadline: true,
    proposed: start.saved?.method,
  });
  // The customer may have lost sight of this order, and be about to place it again.
  const unpaid = start.saved?.unpaidOrderId;
  const code = usePromoCode(
    {
      request: { ...request, deliveryCost, ...(vatPercent !== undefined && { vatPercent }) },
      subtotal,
    },
    { email: buyer.email, hasUnpaidOrder: !!unpaid, isOrdering: isBusy },
  );
  const { promo, quote, totals } = code;
  const age = useAgeConfirmation(true, start.saved?.confirmedAge);
  // Without a quote, the server prices the order anyway, and `usePaymentPlan` stops at another total.
  const total = totals?.total ?? subtotal + deliveryCost;
  // An order that costs nothing is paid at once, and only an unpaid one can be added to a box.
  const box = useBoxChoice(isDelivery && !!currentUser && total > 0);

  const send = (purchase: Purchase) =>
    run(async () => {
      setRejected(undefined);
      await buyer.ensureSession();
      const ended = await buy(purchase);
      if (!ended) return;
      setRejected(ended);
      onRejected();
      if (ended.reason === "PROMO_CODE_REJECTED") await code.onRejected();
    });
  useEffect(() => {
    const interrupted = interruptedPurchase(basket);
    if (interrupted) void send(interrupted);
  }, []);

  const order = () => {
    if (code.isPending || !reportStock(basket)) return;
    if (!buyer.reportValidity() || (form.current && !form.current.reportValidity())) return;
    if (!billing.reportValidity() || !code.reportValidity()) return;
    const confirmed = age.confirm();
    if (!confirmed) return;
    const fulfilment = fulfilmentIn(form.current);
    return send({
      order: {
        lines: lines.map(({ wine, quantity }) => ({
          productId: wine.id,
          quantity,
          expectedPrice: wine.price,
        })),
        ...(contents.mixedCases.length > 0 && { cases: contents.mixedCases }),
        ...confirmed,
        ...(promo && { promoCode: promo.code }),
        ...(fulfilment && { fulfilment }),
        ...(gift.message && { giftMessage: gift.message }),
      },
      contents,
      plan: { total, method: method.chosen, box: box.chosen, billingAddress: billing.address() },
    });
  };

  const isSoldOut = lines.length === 0;
  const hasOnlyGoods = !isSoldOut && bottles === 0;
  const excess = lines.length - LINES_MAX;
  const isOrderable = !isSoldOut && !hasOnlyGoods && excess <= 0;
  const isOffline = !!method.chosen && method.chosen !== "PROVIDER";
  return (
    <>
      {/* The order is fixed at the click, so nothing may change its total until the response. */}
      <div class="stack wider" inert={isBusy}>
        {children(quote)}
        {hasOnlyGoods && (
          <p class="notice" role="status">
            {text.wineRequired}
          </p>
        )}
        {excess > 0 && (
          <p class="notice" role="status">
            {text.tooManyLines({ most: LINES_MAX, excess })}
          </p>
        )}
        {start.isLoaded ? (
          <>
            {/* Without this element, a new session would make Preact rebuild the typed address. */}
            <div hidden={!isOrderable}>{buyer.fields}</div>
            <div class="stack" hidden={!isOrderable || buyer.isLoggingIn}>
              {fields}
              {box.fields}
              {gift.fields}
              {billing.fields}
              {total > 0 && method.field}
              {total > 0 && isOffline && !currentUser?.emailConfirmed && (
                <p class="notice">{text.confirmAfterwards}</p>
              )}
            </div>
          </>
        ) : (
          <progress aria-label={text.details} />
        )}
      </div>
      {!isOrderable && rejected && <Rejection of={rejected} />}
      {start.isLoaded && isOrderable && (
        <section class="stack summary" aria-label={orderTexts.basket.order}>
          <div inert={isBusy}>{code.field}</div>
          <Sum
            subtotal={subtotal}
            quote={quote}
            discount={totals?.discount ?? 0}
            deliveryCost={deliveryCost}
            total={total}
            vat={totals?.vat}
            vatPercent={vatPercent}
          />
          <div class="stack finish" hidden={buyer.isLoggingIn}>
            {unpaid && !isBusy && (
              <p class="notice">
                <a href={`/orders/${unpaid}`}>{text.unpaid({ order: numberOf({ id: unpaid }) })}</a>
              </p>
            )}
            {age.field}
            {!shop.ageToConfirm && !currentUser?.adult && <p class="soft">{text.ageCheck}</p>}
            {rejected && <Rejection of={rejected} />}
            {!isBusy && !problem && <LimitNotice lines={lines} promoCode={promo?.code} />}
            <PayBar
              label={text.orderAndPay({ amount: money(total) })}
              total={total}
              isBusy={isBusy || code.isPending}
              problem={problem}
              onClick={order}
            />
            <RetryNotice isBusy={isBusy && !currentUser} />
            <BuyerRights isCheckout />
          </div>
        </section>
      )}
    </>
  );
}

/** Says why the saga has rejected an order, and names each wine that was short. */
function Rejection({ of: order }: { of: Order }) {
  const { title, detail } = orderTexts.ended.reasons[order.reason ?? "OPERATOR"];
  const notice = useRef<HTMLDivElement>(null);
  useEffect(() => notice.current!.scrollIntoView({ block: "nearest" }), []);
  return (
    <div class="notice danger" role="alert" ref={notice}>
      <p>
        <strong>{title}</strong>
      </p>
      {order.lines.map((line) => (
        <Shortage key={line.productId} line={line} />
      ))}
      <p>
        {detail} {text.notCharged}
      </p>
    </div>
  );
}

/** The gateway caches a wine's stock for a moment, so this asks again for the first few seconds. */
function Shortage({ line: { productId, quantity } }: { line: OrderLine }) {
  const [until] = useState(Date.now() + 6_000);
  const wine = useLoaded(apiPath("/api/products/{id}", { id: productId }), () =>
    Date.now() < until ? 1_000 : undefined,
  ).data;
  useEffect(() => void (wine && updateWine(wine)), [wine]);
  if (!wine || wine.available >= quantity) return null;
  return <p>{text.shortage({ wine: titleOf(wine), available: wine.available })}</p>;
}
