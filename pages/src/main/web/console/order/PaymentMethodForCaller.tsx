import type { Order, PaymentMethod } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import type { Fields } from "../../common/Field";
import { repeatWhileAway } from "../../common/postOnce";
import { call } from "../../common/session";
import { shop } from "../../common/shop";
import { Action } from "../Action";
import { text } from "../text";

const words = text.offline;

/** Chooses payment at pick-up or by transfer for a customer who is on the phone. */
export function PaymentMethodForCaller({
  order,
  reload,
}: {
  order: Order;
  reload: () => Promise<void>;
}) {
  const ways = (shop.waysToPay ?? [])
    .filter((way) => way !== "PROVIDER")
    .filter((way) => way !== order.directPayment?.way)
    .filter((way) => way !== "AT_PICKUP" || order.fulfilment?.type === "PICKUP");
  if (ways.length === 0) return null;
  const age = order.confirmedAge ? undefined : shop.ageToConfirm;
  const choose = async ({ way }: Fields<"way">) => {
    const path = apiPath("/api/orders/{id}/way-to-pay", { id: order.id });
    const body = { way: way as PaymentMethod, ...(age && { confirmedAge: age }) };
    await repeatWhileAway(() => call("PUT", path, { body }));
    await reload();
  };
  return (
    <Action
      title={words.chooseMethod}
      button={words.sendInstructions}
      done={text.saved}
      action={choose}
    >
      {ways.map((way) => (
        <label class="check" key={way}>
          <input type="radio" name="way" value={way} required />
          <span>{words.methods[way]}</span>
        </label>
      ))}
      {age && (
        <label class="check">
          <input type="checkbox" required />
          <span>{words.callerIsOfAge({ age })}</span>
        </label>
      )}
    </Action>
  );
}
