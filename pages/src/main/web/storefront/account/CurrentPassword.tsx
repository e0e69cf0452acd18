import { accountTexts } from "../../messages/account";
import { Field } from "../../common/Field";

export const CurrentPassword = ({ name }: { name: string }) => (
  <Field
    name={name}
    type="password"
    label={accountTexts.profile.currentPassword}
    autocomplete="current-password"
    required
  />
);
