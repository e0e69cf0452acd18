import { text } from "../text";
import { TextArea } from "../../common/TextArea";

/** The field for the merchant's message, which is included in the offers of an allocation. */
export const MessageField = ({ value }: { value?: string | undefined }) => (
  <TextArea
    name="message"
    label={text.allocation.message}
    hint={text.allocation.messageHint}
    maxLength={2000}
    defaultValue={value}
  />
);
