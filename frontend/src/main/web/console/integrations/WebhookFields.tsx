import type { Api } from "../../common/api";
import { Field, type Fields } from "../../common/Field";
import { CopyField } from "../CopyField";
import { Section } from "../Section";
import { text } from "../text";

export type Webhook = Api["WebhookEndpoint"];

const TOPICS = [
  "ORDERS",
  "PAYMENTS",
  "REFUNDS",
  "INVOICES",
  "STOCK",
  "SALES",
  "CUSTOMERS",
] as const;

const words = text.webhooks;

export const formOf = (fields: Fields<"name" | "url">) => ({
  name: fields.name,
  url: fields.url,
  topics: TOPICS.filter((topic) => topic in fields),
  active: "active" in fields,
});

export const WebhookFields = ({ of }: { of?: Webhook }) => (
  <>
    <Field name="name" label={words.name} defaultValue={of?.name ?? ""} maxLength={60} required />
    <Field
      name="url"
      inputMode="url"
      label={words.url}
      hint={words.urlHint}
      defaultValue={of?.url ?? ""}
      maxLength={2000}
      required
    />
    <fieldset class="stack roles">
      <legend>{words.chooseTopics}</legend>
      {TOPICS.map((topic) => (
        <label class="check">
          <input type="checkbox" name={topic} defaultChecked={of?.topics.includes(topic) ?? true} />
          <span>{words.topics[topic]}</span>
        </label>
      ))}
    </fieldset>
    <label class="check">
      <input type="checkbox" name="active" defaultChecked={of?.active ?? true} />
      <span>{words.active}</span>
    </label>
  </>
);

export function WebhookState({ of: { active, suspended, lastResult } }: { of: Webhook }) {
  if (suspended) return <span class="badge danger">{words.suspended}</span>;
  if (!active) return <span class="badge ended">{words.off}</span>;
  return lastResult && lastResult !== "ACCEPTED" ? (
    <span class="badge danger">{words.failing}</span>
  ) : (
    <span class="badge success">{words.on}</span>
  );
}

/** Shows a new secret until the page is left. The shop does not show it again. */
export const NewSecret = ({ value }: { value: string }) => (
  <Section title={words.secret.title}>
    <CopyField key={value} value={value} words={words.secret} />
  </Section>
);
