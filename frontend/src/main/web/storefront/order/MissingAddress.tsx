import type { Address } from "../../common/api";
import type { Fields } from "../../common/Field";
import { apiPath } from "../../common/apiPath";
import { messages } from "../../messages";
import { Change } from "../../common/Change";
import { call } from "../../common/session";
import { AddressFields } from "../../common/AddressFields";
import type { OrderProps } from "./OrderProps";

/** Asks for the address of an order that needed no payment, if the shop offers only delivery. */
export function MissingAddress({ order, reload }: OrderProps) {
  const text = messages.fulfilment;
  return (
    <Change
      title={text.missing}
      button={text.save}
      action={async ({ note, ...address }: Fields<"note" | keyof Address>) => {
        await call("PUT", apiPath("/api/orders/{id}/fulfilment", { id: order.id }), {
          body: { type: "DELIVERY", address, note },
        });
        await reload();
      }}
    >
      <AddressFields />
    </Change>
  );
}
