import type { Order, PaymentMethod } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import type { Fields } from "../../common/Field";
import { retryWhileUnavailable } from "../../common/postOnce";
import { call } from "../../common/session";
import { shop } from "../../common/shop";
import { Action } from "../Action";
import { text } from "../text";

const words = text.offline;

/** Chooses payment at pick-up or by transfer for a customer who is on the phone. */
export function PhoneOrderPaymentMethod({
  order,
  reload,
}: {
  order: Order;
  reload: () => Promise<void>;
}) {
  const methods = (shop.paymentMethods ?? [])
    .filter((method) => method !== "PROVIDER")
    .filter((method) => method !== order.offlinePayment?.method)
    .filter((method) => method !== "AT_PICKUP" || order.fulfilment?.type === "PICKUP");
  if (methods.length === 0) return null;
  const age = order.confirmedAge ? undefined : shop.ageToConfirm;
  const choose = async ({ paymentMethod }: Fields<"paymentMethod">) => {
    const path = apiPath("/api/orders/{id}/payment-method", { id: order.id });
    const body = { method: paymentMethod as PaymentMethod, ...(age && { confirmedAge: age }) };
    await retryWhileUnavailable(() => call("PUT", path, { body }));
    await reload();
  };
  return (
    <Action
      title={words.chooseMethod}
      button={words.sendInstructions}
      successMessage={text.saved}
      action={choose}
    >
      {methods.map((method) => (
        <label class="check" key={method}>
          <input type="radio" name="paymentMethod" value={method} required />
          <span>{words.methods[method]}</span>
        </label>
      ))}
      {age && (
        <label class="check">
          <input type="checkbox" required />
          <span>{words.customerIsOfAge({ age })}</span>
        </label>
      )}
    </Action>
  );
}
