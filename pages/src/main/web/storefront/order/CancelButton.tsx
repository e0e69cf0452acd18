import { apiPath } from "../../common/apiPath";
import { messages } from "../../messages";
import type { Order } from "../../common/api";
import { ConfirmButton } from "../../common/ConfirmButton";
import { postOnce } from "../../common/postOnce";
import type { OrderProps } from "./OrderProps";

export const isPaid = ({ status }: Order) => status === "PREPARING" || status === "READY";

export async function cancel({ order, reload }: OrderProps, body: object) {
  await postOnce(apiPath("/api/orders/{id}/cancellation", { id: order.id }), body);
  await reload();
}

/** Cancels the whole order. */
export function CancelButton({
  label,
  large,
  ...props
}: OrderProps & { label: string; large?: boolean }) {
  const text = messages.cancel;
  return (
    <ConfirmButton
      label={label}
      title={text.title}
      keep={text.keep}
      class={large ? "large" : ""}
      action={() => cancel(props, {})}
    >
      <p>{isPaid(props.order) ? text.paid : text.unpaid}</p>
    </ConfirmButton>
  );
}
