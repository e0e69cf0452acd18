import { can } from "../../common/actions";
import { AddressFields } from "../../common/AddressFields";
import type { Address, Api, Order } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import type { Fields } from "../../common/Field";
import { money } from "../../common/format";
import { localized } from "../../common/language";
import { call } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { Action } from "../Action";
import { Choice } from "../settings/controls";
import { text } from "../text";

const words = text.switchMethod;

/** Switches a paid order from delivery to pick-up or back, if the order allows that. */
export function SwitchMethod({ order, reload }: { order: Order; reload: () => Promise<void> }) {
  const isSent = order.fulfilment?.type === "DELIVERY";
  const isAllowed = can(isSent ? order.actions.switchToPickup : order.actions.switchToDelivery);
  const stores = useLoaded(isAllowed && isSent ? "/api/stores" : undefined).data ?? [];
  const switchTo = async (body: Api["NewFulfilment"]) => {
    await call("PUT", apiPath("/api/orders/{id}/delivery-method", { id: order.id }), { body });
    await reload();
  };
  const form = { title: words.title, successMessage: text.saved };

  if (!isAllowed || (isSent && stores.length === 0)) return null;
  return isSent ? (
    <Action
      {...form}
      button={words.toPickup}
      action={({ storeId }: Fields<"storeId">) => switchTo({ type: "PICKUP", storeId })}
    >
      <Choice
        name="storeId"
        label={words.location}
        options={stores.map(({ id, name }) => [id, localized(name)])}
      />
      {!!order.deliveryCost && <p>{words.refund({ amount: money(order.deliveryCost) })}</p>}
      <p>{words.emailed}</p>
    </Action>
  ) : (
    <Action
      {...form}
      button={words.toDelivery}
      action={({ note, ...address }: Fields<"note" | keyof Address>) =>
        switchTo({ type: "DELIVERY", address, note })
      }
    >
      <AddressFields isForStaff customerId={order.customerId} />
      <p>{words.waived}</p>
      <p>{words.emailed}</p>
    </Action>
  );
}
