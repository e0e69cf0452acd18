import { useState } from "preact/hooks";
import type { Fields } from "../common/Field";
import { apiPath } from "../common/apiPath";
import { ConfirmButton } from "../common/ConfirmButton";
import { Failure } from "../common/Failure";
import { useQuery } from "../common/router";
import { SearchForm, Select } from "../common/SearchForm";
import { call } from "../common/session";
import { useAction } from "../common/useAction";
import { useLoaded } from "../common/useLoaded";
import type { Mail, MailStatus } from "./api";
import { NewOrderMails } from "./NewOrderMails";
import { Rows, useSearch, type Column } from "./Rows";
import { Runbook } from "./Runbook";
import { Since } from "./Since";
import { has, mayCall } from "./staff";
import { text } from "./text";
import { Board, Reason } from "./Board";

const RESENDABLE: MailStatus[] = ["SENT", "FAILED", "IN_DOUBT", "SUPPRESSED"];

export const mailColumns: Column<Mail>[] = [
  {
    title: text.mail,
    cell: (mail) => <Content mail={mail} />,
  },
  { title: text.recipient, cell: ({ recipient }) => recipient ?? "–" },
  {
    title: text.state,
    cell: ({ status }) => <span class={`badge ${lookOf(status)}`}>{text.mailStates[status]}</span>,
  },
  {
    title: text.since,
    cell: ({ createdAt }) => <Since at={createdAt} />,
    isAmount: true,
  },
  {
    title: text.action,
    cell: (mail, update) => <Resend mail={mail} update={update} />,
    isAmount: true,
  },
];

export function MailsPage() {
  const [query] = useQuery();
  const search = {
    size: 25,
    ...useSearch(["status", "orderId"]),
    recipient: query.get("q") || undefined,
  };
  return (
    <Board title={text.areas.mails}>
      {mayCall("PUT /api/notifications/new-order-recipients") && <NewOrderMails />}
      <SearchForm label={text.find} hint={text.recipient}>
        <Select
          name="status"
          label={text.state}
          options={[
            ["", text.anyState],
            ...(Object.entries(text.mailStates) as [MailStatus, string][]),
          ]}
        />
      </SearchForm>
      {has("ADMIN") && ["FAILED", "IN_DOUBT"].includes(query.get("status") ?? "") && (
        <Runbook section="emails-not-sent" />
      )}
      <Rows
        title={text.areas.mails}
        path={apiPath("/api/notifications", search)}
        idOf={({ id }) => id}
        columns={mailColumns}
        none={text.noMails}
        isPaged
      />
      <Rows
        title={text.suppressed}
        path={apiPath("/api/notifications/suppressions", { inForce: true, size: 25 })}
        idOf={({ id }) => id}
        columns={[
          { title: text.recipient, cell: ({ address }) => address },
          { title: text.why, cell: ({ cause }) => text.suppressionCauses[cause] },
          { title: text.since, cell: ({ since }) => <Since at={since} />, isAmount: true },
          {
            title: text.action,
            cell: (suppression, update) =>
              suppression.liftedAt ? (
                <span class="badge success">{text.lifted}</span>
              ) : (
                <ConfirmButton
                  label={text.lift}
                  title={text.liftTitle({ address: suppression.address })}
                  keep={text.keep}
                  action={async (body: Fields<"reason">) =>
                    update(
                      await call(
                        "POST",
                        apiPath("/api/notifications/suppressions/{id}/lift", {
                          id: suppression.id,
                        }),
                        { body },
                      ),
                    )
                  }
                >
                  <p>{text.liftDetail}</p>
                  <Reason />
                </ConfirmButton>
              ),
            isAmount: true,
          },
        ]}
        none={text.noSuppressed}
      />
    </Board>
  );
}

/** Loads the mail's text only when staff unfold it. */
function Content({ mail }: { mail: Mail }) {
  const [isOpen, setOpen] = useState(false);
  const { data } = useLoaded(
    isOpen ? apiPath("/api/notifications/{id}/text", { id: mail.id }) : undefined,
  );
  return (
    <>
      <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary>{mail.subject ?? <span title={mail.kind}>{text.mailToCome}</span>}</summary>
        {data && (
          <pre class="wrapped" lang={mail.language} tabIndex={0}>
            {data.text}
          </pre>
        )}
      </details>
      {mail.lastError && (
        <span class="soft" lang="en">
          {mail.lastError}
        </span>
      )}
    </>
  );
}

const lookOf = (status: MailStatus) =>
  ({ SENT: "success", FAILED: "danger", IN_DOUBT: "warning", SUPPRESSED: "ended" })[
    status as string
  ] ?? "";

function Resend({ mail, update }: { mail: Mail; update: (mail: Mail) => void }) {
  const { isBusy, problem, run } = useAction();
  if (!RESENDABLE.includes(mail.status)) return null;
  return (
    <>
      <button
        class="button"
        type="button"
        aria-disabled={isBusy}
        onClick={() =>
          void run(async () =>
            update(await call("POST", apiPath("/api/notifications/{id}/resend", { id: mail.id }))),
          )
        }
      >
        {text.resend}
      </button>
      <Failure of={problem} />
    </>
  );
}
