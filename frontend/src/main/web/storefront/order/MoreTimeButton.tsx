import { can, isBlockedBy } from "../../common/actions";
import { apiPath } from "../../common/apiPath";
import { messages } from "../../messages";
import { announce } from "../../common/announce";
import { deadline } from "../../common/format";
import { call } from "../../common/session";
import { Failure } from "../../common/Failure";
import { useAction } from "../../common/useAction";
import type { OrderProps } from "./OrderProps";

/** Moves the payment deadline, unless there are backorders for the wine. */
export function MoreTimeButton({ order, reload }: OrderProps) {
  const { isBusy, problem, run } = useAction();
  const text = messages.status.toPay;
  const extend = () =>
    run(async () => {
      const later = await call(
        "POST",
        apiPath("/api/orders/{id}/payment-extensions", { id: order.id }),
      );
      announce(text.detail({ due: deadline(later.paymentDueAt!) }));
      await reload();
    });
  const { extendPayment } = order.actions;
  // The rejection of an unconfirmed address offers to resend the confirmation link.
  if (!can(extendPayment) && !isBlockedBy(extendPayment, "EMAIL_NOT_CONFIRMED")) return null;
  return (
    <>
      <button class="button large" type="button" aria-disabled={isBusy} onClick={extend}>
        {text.moreTime}
      </button>
      <Failure of={problem} />
    </>
  );
}
