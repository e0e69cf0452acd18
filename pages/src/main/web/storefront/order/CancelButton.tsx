import { messages } from "../../messages";
import type { OrderLine } from "../../common/api";
import { ConfirmButton } from "../../common/ConfirmButton";
import { money } from "../../common/format";
import { postOnce } from "../../common/postOnce";
import type { OrderProps } from "./OrderProps";

type Props = OrderProps & {
  label: string;
  large?: boolean;
  /** Cancels only this line, if given. */
  line?: OrderLine;
};

export function CancelButton({ order, reload, label, large, line }: Props) {
  const text = messages.cancel;
  const cancel = async () => {
    const body = line && { lines: [{ productId: line.productId, quantity: line.quantity }] };
    await postOnce(`/api/orders/${order.id}/cancellation`, body ?? {});
    await reload();
  };
  const isPaid = order.status === "PREPARING" || order.status === "READY";
  return (
    <ConfirmButton
      label={label}
      title={line ? text.lineTitle(line.name ?? "") : text.title}
      keep={line ? text.keepLine : text.keep}
      class={large ? "large" : ""}
      action={cancel}
    >
      <p>
        {!isPaid
          ? text.unpaid
          : line
            ? text.linePaid(money(line.amount - line.discount))
            : text.paid}
      </p>
    </ConfirmButton>
  );
}
