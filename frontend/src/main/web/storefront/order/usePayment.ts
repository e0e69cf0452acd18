import { useEffect, useState } from "preact/hooks";
import type { Order, Wine } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { postOnce } from "../../common/postOnce";
import { go, useQuery } from "../../common/router";
import { UnavailableError, problemOf, expectedTotalKey, type Problem } from "../../common/session";
import { noteOf } from "./checkoutNote";
import { startSession } from "./paymentSession";

/** After these problems, a reload continues the payment. */
const RETRYABLE_CODES = ["UNREACHABLE", "PAYMENT_UNAVAILABLE", "UNAUTHENTICATED"];

/** What came of a payment. It is empty if the page had none to complete. */
export type Payment = {
  /** The order as the payment has left it. */
  updatedOrder?: Order;
  problem?: Problem;
  /** Whether the payment was made just now, and not on an earlier visit to the same address. */
  isNew?: boolean;
  /** The wines that the page of the checkout had loaded. */
  wines?: Wine[];
};

/**
 * Completes the payment when the customer returns from the payment page. The payment key stays in
 * the address until there is a response, so that a reload continues the same payment and never
 * charges twice.
 *
 * @returns undefined while the payment is being sent
 */
export function usePayment(id: string) {
  const [query, change] = useQuery();
  const token = query.get("paymentKey");
  const [payment, setPayment] = useState<Payment | undefined>(token ? undefined : {});

  useEffect(() => {
    if (!token) return;
    let isMounted = true;
    const note = sessionStorage.getItem(noteOf(id));
    sessionStorage.removeItem(noteOf(id));
    void pay(id, token).then((result) => {
      if (!isMounted) return;
      const { updatedOrder, problem } = result;
      // 3-D Secure replaces this history entry, so that Back leads to the order and its Pay button
      // instead of resending the payment.
      if (problem?.url) return go(problem.url, "replace");
      if (!RETRYABLE_CODES.includes(problem?.code ?? "")) change({ paymentKey: "", amount: "" });
      setPayment({ ...result, isNew: !!(updatedOrder ?? note), wines: JSON.parse(note ?? "[]") });
    });
    return () => void (isMounted = false);
  }, [token]);

  return payment;
}

async function pay(id: string, token: string): Promise<Payment> {
  try {
    return { updatedOrder: await submit(id, token) };
  } catch (error) {
    const problem = problemOf(error);
    // NOT_PAYABLE means that another tab or the provider itself completed the payment first. The
    // order then shows the result.
    return problem.code === "NOT_PAYABLE" ? {} : { problem };
  }
}

/**
 * All winners of a release pay at once, so a payment may queue for minutes. It is retried for as
 * long as the shop is up and the order can be paid.
 */
async function submit(id: string, token: string) {
  const path = apiPath("/api/orders/{id}/payment", { id });
  const expectedTotal = sessionStorage.getItem(expectedTotalKey(id));
  for (;;) {
    try {
      return await postOnce(path, {
        method: "CARD",
        token,
        ...(expectedTotal && { expectedTotal: +expectedTotal }),
      });
    } catch (error) {
      if (!(error instanceof UnavailableError)) throw error;
      // This request does not queue behind payments, and keeps the order from expiring.
      await startSession({ id }, { opensWindow: true });
    }
  }
}
