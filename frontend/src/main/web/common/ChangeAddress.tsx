import type { Fields } from "./Field";
import { apiPath } from "./apiPath";
import { messages } from "../messages";
import { delivery as text } from "../messages/later";
import { AddressFields } from "./AddressFields";
import type { Address, Order } from "./api";
import { Change } from "./Change";
import { call } from "./session";

type Props = {
  order: Order;
  reload: () => Promise<unknown>;
  isForStaff?: boolean;
  /** The console shows the form in a dialog. */
  Form?: typeof Change;
};

/** Changes the address of an order and the note to the courier. */
export const ChangeAddress = ({ order, reload, isForStaff = false, Form = Change }: Props) => (
  <Form
    title={text.change}
    button={messages.fulfilment.save}
    successMessage={text.changed}
    action={async ({ note, ...address }: Fields<"note" | keyof Address>) => {
      await call("PUT", apiPath("/api/orders/{id}/address", { id: order.id }), {
        body: { address, note },
      });
      await reload();
    }}
  >
    <AddressFields
      present={order.fulfilment}
      isForStaff={isForStaff}
      customerId={isForStaff && !order.fulfilment ? order.customerId : undefined}
      isCountryFixed={!isForStaff && (order.status === "PREPARING" || !!order.boxId)}
    />
  </Form>
);
