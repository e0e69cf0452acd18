import { useState } from "preact/hooks";
import type { Fields } from "../../common/Field";
import { number } from "../../common/format";
import { call } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { Action } from "../Action";
import { Table } from "../Board";
import { Section } from "../Section";
import { text } from "../text";
import { formOf, NewSecret, WebhookFields, WebhookState } from "./WebhookFields";

const words = text.webhooks;

/** Lists the webhook endpoints, and adds one. */
export function Webhooks() {
  const { data: webhooks, isUnavailable, reload } = useLoaded("/api/webhooks", () => 5_000);
  const [secret, setSecret] = useState("");
  const add = async (fields: Fields<"name" | "url">) => {
    setSecret((await call("POST", "/api/webhooks", { body: formOf(fields) })).secret);
    await reload();
  };
  return (
    <>
      {secret && <NewSecret value={secret} />}
      <Section
        title={words.title}
        aside={
          <Action
            title={words.add}
            button={words.addNow}
            successMessage={words.added}
            isCumulative
            action={add}
          >
            <WebhookFields />
          </Action>
        }
      >
        <p class="soft">{words.detail}</p>
        {!!webhooks?.length && (
          <Table label={words.title}>
            <thead>
              <tr>
                {[words.name, words.topicsLabel, text.state].map((title) => (
                  <th scope="col">{title}</th>
                ))}
                <th scope="col" class="amount">
                  {words.states.PENDING}
                </th>
              </tr>
            </thead>
            <tbody>
              {webhooks.map((webhook) => (
                <tr key={webhook.id}>
                  <td>
                    <a href={`/console/webhooks/${webhook.id}`}>{webhook.name}</a>
                  </td>
                  <td>{webhook.topics.map((topic) => words.topics[topic]).join(", ")}</td>
                  <td>
                    <WebhookState of={webhook} />
                  </td>
                  <td class="amount">{number(webhook.pending)}</td>
                </tr>
              ))}
            </tbody>
          </Table>
        )}
        {isUnavailable && <p role="status">{text.serviceUnavailable}</p>}
      </Section>
    </>
  );
}
