import { useEffect, useState } from "preact/hooks";
import type { Order } from "../../common/api";
import { saveBillingAddress } from "../../common/invoices";
import { retryWhileUnavailable } from "../../common/postOnce";
import { useAction } from "../../common/useAction";
import { useRestored } from "../../common/useRestored";
import { addToBox } from "./Box";
import { chooseOffline } from "./chooseOffline";
import type { OrderProps } from "./OrderProps";
import { storePaymentPlan, paymentPlanOf, type PaymentPlan } from "./paymentPlan";
import { redirectTo, startSession } from "./paymentSession";

/**
 * Carries out what the customer chose in the checkout, as soon as the saga has set the bottles
 * aside. If that stops anywhere, the order's page shows its countdown and the usual buttons.
 */
export function usePaymentPlan({ order, reload }: OrderProps) {
  const [plan] = useState(() => paymentPlanOf(order.id));
  const [hasStopped, setStopped] = useState(!plan || !!plan.isSpent);
  const { problem, run } = useAction();
  const isToChoose = order.status === "NOTPAYED" && !order.offlinePayment;

  useEffect(() => {
    if (!plan || hasStopped || !isToChoose) return;
    let isMounted = true;
    void run(async () => {
      let session;
      try {
        session = await follow(plan, order);
      } finally {
        storePaymentPlan(order.id, { ...plan, isSpent: true });
        if (!session) await reload();
        if (!session || !isMounted) setStopped(true);
      }
      if (session && isMounted) redirectTo(session, order);
    });
    return () => void (isMounted = false);
  }, [isToChoose]);

  // The back button may restore this document as it was when it left for the provider.
  useRestored(() => setStopped(true));

  return {
    isInProgress: isToChoose && !hasStopped,
    problem: isToChoose ? problem : undefined,
    /** The total of the checkout, if the order now has another one. */
    formerTotal: isToChoose && plan?.total !== order.total ? plan?.total : undefined,
  };
}

/**
 * Each step can be retried, so a reload begins again with the first one.
 *
 * @returns the session at the payment provider, if the customer is to go there
 */
async function follow({ total, method, box, billingAddress }: PaymentPlan, placed: Order) {
  if (billingAddress) await retryWhileUnavailable(() => saveBillingAddress(placed, billingAddress));
  const order =
    box && !placed.boxId ? await retryWhileUnavailable(() => addToBox(placed, box)) : placed;
  if (!method || !order.fulfilment || order.total !== total) return undefined;
  if (method !== "PROVIDER") {
    await chooseOffline(order, { method, expectedTotal: total });
    return undefined;
  }
  const session = await startSession(order);
  return session.amount === total ? session : undefined;
}
