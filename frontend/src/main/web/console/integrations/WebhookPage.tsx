import { useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { ConfirmButton } from "../../common/ConfirmButton";
import type { Fields } from "../../common/Field";
import { deadline, number, time } from "../../common/format";
import { useQuery } from "../../common/router";
import { Select } from "../../common/SearchForm";
import { call } from "../../common/session";
import { clearCache, useLoaded } from "../../common/useLoaded";
import { Action, MoreActions } from "../Action";
import { Board } from "../Board";
import { DeleteButton } from "../DeleteButton";
import { Fact } from "../Fact";
import paths from "../paths.json";
import { Rows, useSearch, type Column } from "../Rows";
import { Section } from "../Section";
import { Since } from "../Since";
import { text } from "../text";
import { formOf, NewSecret, WebhookFields, WebhookState, type Webhook } from "./WebhookFields";

const words = text.webhooks;

const BADGES = { PENDING: "", DELIVERED: "success", FAILED: "danger" };

/** One webhook with the messages that were stored for it. */
export function WebhookPage({ id }: { id: string }) {
  const path = apiPath("/api/webhooks/{id}", { id });
  const { data: webhook, problem, reload } = useLoaded(path, () => 5_000);
  const [secret, setSecret] = useState("");
  const [lastTest, setLastTest] = useState("");
  if (!webhook) return <Board title={problem ? words.unknown : words.title} />;

  const isSending = webhook.active && !webhook.suspended;
  const test = async () => {
    const sent = await call("POST", apiPath("/api/webhooks/{id}/tests", { id }));
    clearCache();
    setLastTest(sent.id);
  };
  const replaceSecret = async () => {
    setSecret((await call("POST", apiPath("/api/webhooks/{id}/secret", { id }))).secret);
    await reload();
  };
  return (
    <Board
      title={webhook.name}
      aside={<WebhookState of={webhook} />}
      action={
        <>
          {webhook.suspended && (
            <Action
              isMain
              title={words.confirm}
              button={words.confirm}
              successMessage={text.saved}
              action={() =>
                call("POST", apiPath("/api/webhooks/{id}/confirmation", { id })).then(reload)
              }
            >
              <p>{words.confirmDetail({ url: webhook.url })}</p>
            </Action>
          )}
          {isSending && (
            <Action
              isMain
              title={words.test}
              button={words.sendNow}
              successMessage={words.sending}
              action={test}
            >
              <p>{words.testDetail}</p>
            </Action>
          )}
          <MoreActions>
            {isSending && (
              <Action
                title={words.sendMissing}
                button={words.sendNow}
                successMessage={words.sending}
                action={() =>
                  call("POST", apiPath("/api/webhooks/{id}/resend", { id })).then(reload)
                }
              >
                <p>{words.sendMissingDetail}</p>
              </Action>
            )}
            <Action
              title={words.change}
              button={text.save}
              successMessage={text.saved}
              action={(fields: Fields<"name" | "url">) =>
                call("PUT", path, { body: formOf(fields) }).then(reload)
              }
            >
              <WebhookFields key={webhook.active} of={webhook} />
            </Action>
            <Action
              title={words.replaceSecret}
              button={words.replaceNow}
              successMessage={words.replaced}
              action={replaceSecret}
            >
              <p>{words.replaceDetail}</p>
              {webhook.previousSecretUntil && <p class="notice warning">{words.replaceAgain}</p>}
            </Action>
            <DeleteButton
              name={webhook.name}
              path={path}
              detail={words.deleteDetail}
              list={paths.integrations}
            />
          </MoreActions>
        </>
      }
    >
      {secret && <NewSecret value={secret} />}
      <Facts of={webhook} />
      <Deliveries key={lastTest} id={id} />
    </Board>
  );
}

const Facts = ({ of }: { of: Webhook }) => (
  <Section title={text.state}>
    <dl class="facts wrapped">
      <Fact name={words.url}>{of.url}</Fact>
      <Fact name={words.topicsLabel}>
        {of.topics.map((topic) => words.topics[topic]).join(", ")}
      </Fact>
      <Fact name={words.states.PENDING}>{number(of.pending)}</Fact>
      {of.lastResult && <Fact name={words.lastResult}>{words.results[of.lastResult]}</Fact>}
      {of.failingSince && <Fact name={words.failingSince}>{deadline(of.failingSince)}</Fact>}
      {of.active && of.pausedUntil && <Fact name={words.pausedUntil}>{time(of.pausedUntil)}</Fact>}
      {of.previousSecretUntil && (
        <Fact name={words.previousUntil}>{deadline(of.previousSecretUntil)}</Fact>
      )}
    </dl>
  </Section>
);

function Deliveries({ id }: { id: string }) {
  const [, change] = useQuery();
  return (
    <Rows
      title={words.messages}
      path={apiPath("/api/webhooks/{id}/deliveries", { id, size: 25, ...useSearch(["status"]) })}
      idOf={(delivery) => delivery.id}
      columns={columnsOf(id)}
      none={words.noMessages}
      isPaged
      aside={
        <form
          onInput={({ target }) =>
            change({ status: (target as HTMLSelectElement).value, page: "" })
          }
        >
          <Select
            name="status"
            label={text.state}
            options={[["", text.anyState], ...Object.entries(words.states)]}
          />
        </form>
      }
    />
  );
}

const columnsOf = (webhook: string): Column<Api["WebhookDelivery"]>[] => [
  {
    title: words.message,
    cell: ({ id, type, body }) => (
      <details lang="en">
        <summary>{type}</summary>
        <pre class="wrapped" tabIndex={0}>{`webhook-id: ${id}\n\n${body}`}</pre>
      </details>
    ),
  },
  {
    title: text.state,
    cell: ({ status }) => <span class={`badge ${BADGES[status]}`}>{words.states[status]}</span>,
  },
  {
    title: words.lastResult,
    cell: ({ lastResult, httpStatus }) =>
      lastResult ? words.results[lastResult] + (httpStatus ? ` (${httpStatus})` : "") : "–",
  },
  { title: words.attempts, cell: ({ attempts }) => number(attempts), isAmount: true },
  { title: text.since, cell: ({ createdAt }) => <Since at={createdAt} />, isAmount: true },
  {
    title: text.action,
    cell: ({ id: deliveryId }, update) => (
      <ConfirmButton
        label={text.resend}
        confirm={words.sendNow}
        title={words.resendTitle}
        cancelLabel={text.keep}
        action={() =>
          call(
            "POST",
            apiPath("/api/webhooks/{id}/deliveries/{deliveryId}/resend", {
              id: webhook,
              deliveryId,
            }),
          ).then(update)
        }
      >
        <p>{words.resendDetail}</p>
      </ConfirmButton>
    ),
    isAmount: true,
  },
];
