import { useState } from "preact/hooks";
import { can } from "../../common/actions";
import { messages } from "../../messages";
import { ConfirmButton } from "../../common/ConfirmButton";
import { cancel, isPaid } from "./cancel";
import { CancellationRefund } from "./CancellationRefund";
import type { OrderProps } from "./OrderProps";

/** Cancels the whole order, if it allows that. */
export function CancelButton({
  label,
  large,
  ...props
}: OrderProps & { label: string; large?: boolean }) {
  const [isOpen, setOpen] = useState(false);
  const [isReady, onReady] = useState(false);
  const text = messages.cancel;
  if (!can(props.order.actions.cancel)) return null;
  return (
    <ConfirmButton
      label={label}
      title={text.title}
      cancelLabel={text.keep}
      class={large ? "large" : isPaid(props.order) ? "link" : ""}
      onToggle={setOpen}
      isBlocked={isPaid(props.order) && !!props.order.boxId && !isReady}
      action={() => cancel(props, {})}
    >
      {isPaid(props.order) ? (
        isOpen && <CancellationRefund order={props.order} onReady={onReady} />
      ) : (
        <p>{text.unpaid}</p>
      )}
    </ConfirmButton>
  );
}
