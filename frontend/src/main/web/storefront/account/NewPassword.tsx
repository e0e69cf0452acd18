import { accountTexts } from "../../messages/later";
import { Field } from "../../common/Field";

const LENGTH_MIN = 10;

export const NewPassword = ({ label = accountTexts.join.password, required = true }) => (
  <Field
    name="password"
    type="password"
    label={label}
    hint={accountTexts.join.passwordHint({ length: LENGTH_MIN })}
    autocomplete="new-password"
    minLength={LENGTH_MIN}
    maxLength={128}
    required={required}
  />
);
