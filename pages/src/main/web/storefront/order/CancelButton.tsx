import { useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { messages } from "../../messages";
import type { Order } from "../../common/api";
import { ConfirmButton } from "../../common/ConfirmButton";
import { postOnce } from "../../common/postOnce";
import { laterSlots } from "../laterSlots";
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
  const [isOpen, setOpen] = useState(false);
  const [isReady, onReady] = useState(false);
  const text = messages.cancel;
  return (
    <ConfirmButton
      label={label}
      title={text.title}
      keep={text.keep}
      class={large ? "large" : ""}
      onToggle={setOpen}
      isBlocked={isPaid(props.order) && !!props.order.boxId && !isReady}
      action={() => cancel(props, {})}
    >
      {isPaid(props.order) ? (
        isOpen && <laterSlots.CancellationRefund order={props.order} onReady={onReady} />
      ) : (
        <p>{text.unpaid}</p>
      )}
    </ConfirmButton>
  );
}
