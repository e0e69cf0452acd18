import { accountTexts } from "../messages/later";
import { Field } from "./Field";

export const CurrentPassword = ({ name }: { name: string }) => (
  <Field
    name={name}
    type="password"
    label={accountTexts.profile.currentPassword}
    autocomplete="current-password"
    required
  />
);
