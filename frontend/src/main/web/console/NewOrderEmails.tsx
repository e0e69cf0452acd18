import { Field } from "../common/Field";
import { call } from "../common/session";
import { useLoaded } from "../common/useLoaded";
import { Action } from "./Action";
import { Section } from "./Section";
import { text } from "./text";

const PATH = "/api/notifications/new-order-recipients";

/** The staff addresses that get an email for each paid order. */
export function NewOrderEmails() {
  const { data, reload } = useLoaded(PATH);
  if (!data) return null;
  const save = async ({ addresses }: Record<string, string>) => {
    await call("PUT", PATH, { body: { addresses: addresses!.split(",").filter(Boolean) } });
    await reload();
  };
  return (
    <Section title={text.newOrderEmails} span={6}>
      <p role="status">
        {text.newOrderEmailsGoTo({
          addresses: data.addresses.join(", "),
          hasAddresses: !!data.addresses.join(", "),
        })}
      </p>
      <Action title={text.chooseRecipients} button={text.saveRecipients} action={save}>
        <Field
          type="email"
          multiple
          name="addresses"
          label={text.staffAddresses}
          hint={text.staffAddressesHint}
          defaultValue={data.addresses.join(",")}
        />
      </Action>
    </Section>
  );
}
