import { Field } from "../../common/Field";
import { messages } from "../../messages";
import { accountTexts } from "../../messages/later";

const text = accountTexts.join;

export const NameField = ({ value }: { value?: string | undefined }) => (
  <Field
    name="name"
    label={text.name}
    autocomplete="name"
    maxLength={100}
    defaultValue={value}
    required
  />
);

export const TermsNote = () => (
  <p class="soft">
    {text.terms} <a href="/terms">{messages.legal.terms}</a>{" "}
    <a href="/privacy">{messages.legal.privacy}</a>
  </p>
);
