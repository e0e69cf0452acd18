import type { Withdrawal } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Field, type Fields } from "../../common/Field";
import { call } from "../../common/session";
import { text } from "../text";

type Props = { of: Withdrawal; onDone: (ended: Withdrawal) => unknown };

/** Ends a return without a refund, and tells the customer why. */
export const RejectWithdrawal = ({ of: { id }, onDone }: Props) => (
  <ConfirmButton
    label={text.rejectWithdrawal}
    title={text.rejectWithdrawalTitle}
    cancelLabel={text.keep}
    action={async (body: Fields<"message">) =>
      onDone(await call("POST", apiPath("/api/withdrawals/{id}/rejection", { id }), { body }))
    }
  >
    <Field
      name="message"
      label={text.rejectionMessage}
      hint={text.rejectionHint}
      maxLength={500}
      required
    />
  </ConfirmButton>
);
