import type { Withdrawal } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Field, type Fields } from "../../common/Field";
import { call } from "../../common/session";
import { text } from "../text";

type Props = { of: Withdrawal; done: (ended: Withdrawal) => unknown };

/** Ends a return without a refund, and tells the customer why. */
export const RefuseWithdrawal = ({ of: { id }, done }: Props) => (
  <ConfirmButton
    label={text.refuseWithdrawal}
    title={text.refuseWithdrawalTitle}
    keep={text.keep}
    action={async (body: Fields<"message">) =>
      done(await call("POST", apiPath("/api/withdrawals/{id}/refusal", { id }), { body }))
    }
  >
    <Field
      name="message"
      label={text.refusalMessage}
      hint={text.refusalHint}
      maxLength={500}
      required
    />
  </ConfirmButton>
);
