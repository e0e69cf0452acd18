import { apiPath } from "../../common/apiPath";
import { Field, type Fields } from "../../common/Field";
import { call } from "../../common/session";
import type { User } from "../../common/user";
import { Action } from "../Action";
import { text } from "../text";

const words = text.customerRecord;

/** Corrects the address that a guest has mistyped. */
export const CorrectEmail = ({
  of: { id, email },
  reload,
}: {
  of: User;
  reload: () => Promise<void>;
}) => (
  <Action
    title={words.correctEmail}
    button={words.saveEmail}
    successMessage={text.saved}
    action={(body: Fields<"email">) =>
      call("PUT", apiPath("/api/users/{id}/guest-email", { id }), { body }).then(reload)
    }
  >
    <p>{words.correctEmailDetail}</p>
    <Field name="email" type="email" label={words.email} defaultValue={email} required />
  </Action>
);
