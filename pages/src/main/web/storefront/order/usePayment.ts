import { useEffect } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { payOnce } from "../../common/postOnce";
import { go, useQuery } from "../../common/router";
import { Refused } from "../../common/session";
import { useAction } from "../../common/useAction";
import type { OrderProps } from "./OrderProps";

/** Completes the payment when the customer returns from the payment page. The payment key stays in
 * the address until there is an answer, so that a reload continues the same payment and never
 * charges twice. */
export function usePayment({ order, reload }: OrderProps) {
  const [query, change] = useQuery();
  const token = query.get("paymentKey");
  const payment = useAction();

  useEffect(() => {
    if (!token) return;
    void payment.run(async () => {
      const refused = await pay(order.id, token);
      if (refused?.url) return go(refused.url);
      await reload();
      change({ paymentKey: "", amount: "" });
      // NOT_PAYABLE means that another tab or the provider itself completed the payment first. The
      // order then shows the result.
      if (refused && refused.code !== "NOT_PAYABLE") throw new Refused(refused);
    });
  }, [token]);

  return payment;
}

/**
 * Sends the payment.
 *
 * @returns the problem, if the shop refuses it
 */
async function pay(id: string, token: string) {
  try {
    await payOnce(apiPath("/api/orders/{id}/payment", { id }), { method: "CARD", token });
    return undefined;
  } catch (error) {
    if (error instanceof Refused) return error.problem;
    throw error;
  }
}
