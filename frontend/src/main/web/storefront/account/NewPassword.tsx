import { Field } from "../../common/Field";
import { accountTexts } from "../../messages/later";

const LENGTH_MIN = 10;

export const NewPassword = ({ label = accountTexts.join.password }) => (
  <Field
    name="password"
    type="password"
    label={label}
    hint={accountTexts.join.passwordHint({ length: LENGTH_MIN })}
    autocomplete="new-password"
    minLength={LENGTH_MIN}
    maxLength={128}
    required
  />
);
