import { useEffect, useState } from "preact/hooks";
import type { Order, Wine } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { payOnce } from "../../common/postOnce";
import { go, useQuery } from "../../common/router";
import { Busy, problemOf, shownTotalKey, type Problem } from "../../common/session";
import { noteOf } from "./checkoutNote";

/** After these problems, a reload continues the payment. */
const UNANSWERED = ["AWAY", "BUSY", "UNAUTHENTICATED"];

/** What came of a payment. It is empty if the page had none to complete. */
export type Payment = {
  /** The order as the payment has left it. */
  answer?: Order;
  problem?: Problem;
  /** Whether the payment was made just now, and not on an earlier visit to the same address. */
  isNew?: boolean;
  /** The wines that the page of the checkout had loaded. */
  wines?: Wine[];
};

/**
 * Completes the payment when the customer returns from the payment page. The payment key stays in
 * the address until there is an answer, so that a reload continues the same payment and never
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
    let isShown = true;
    const note = sessionStorage.getItem(noteOf(id));
    sessionStorage.removeItem(noteOf(id));
    void pay(id, token).then((result) => {
      if (!isShown) return;
      const { answer, problem } = result;
      // 3-D Secure replaces this history entry, so that Back leads to the order and its Pay button
      // instead of resending the payment.
      if (problem?.url) return go(problem.url, "replace");
      if (!UNANSWERED.includes(problem?.code ?? "")) change({ paymentKey: "", amount: "" });
      setPayment({ ...result, isNew: !!(answer ?? note), wines: JSON.parse(note ?? "[]") });
    });
    return () => void (isShown = false);
  }, [token]);

  return payment;
}

async function pay(id: string, token: string): Promise<Payment> {
  try {
    const path = apiPath("/api/orders/{id}/payment", { id });
    const shown = sessionStorage.getItem(shownTotalKey(id));
    return {
      answer: await payOnce(path, { method: "CARD", token, ...(shown && { shownTotal: +shown }) }),
    };
  } catch (error) {
    if (error instanceof Busy) return { problem: { status: 503, code: "BUSY" } };
    const problem = problemOf(error);
    // NOT_PAYABLE means that another tab or the provider itself completed the payment first. The
    // order then shows the result.
    return problem.code === "NOT_PAYABLE" ? {} : { problem };
  }
}
