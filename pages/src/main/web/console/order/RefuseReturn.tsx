import type { Withdrawal } from "../../common/api";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Field } from "../../common/Field";
import { call } from "../../common/session";
import { text } from "../text";

type Props = { of: Withdrawal; done: (ended: Withdrawal) => unknown };

/** Ends a return without a refund, and tells the customer why. */
export const RefuseReturn = ({ of: { id }, done }: Props) => (
  <ConfirmButton
    label={text.refuseReturn}
    title={text.refuseReturnTitle}
    keep={text.keep}
    action={async (body) =>
      done(await call<Withdrawal>("POST", `/api/withdrawals/${id}/refusal`, { body }))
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
