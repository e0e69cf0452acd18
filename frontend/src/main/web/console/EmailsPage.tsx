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
import type { Email, EmailStatus } from "./api";
import { NewOrderEmails } from "./NewOrderEmails";
import { Rows, useSearch, type Column } from "./Rows";
import { Runbook } from "./Runbook";
import { Since } from "./Since";
import { has, mayCall } from "./staff";
import { text } from "./text";
import { Board, Reason } from "./Board";

const RESENDABLE: EmailStatus[] = ["SENT", "FAILED", "IN_DOUBT", "SUPPRESSED"];

export const emailColumns: Column<Email>[] = [
  {
    title: text.email,
    cell: (email) => <Content email={email} />,
  },
  { title: text.recipient, cell: ({ recipient }) => recipient ?? "–" },
  {
    title: text.state,
    cell: ({ status }) => (
      <span class={`badge ${badgeOf(status)}`}>{text.emailStates[status]}</span>
    ),
  },
  {
    title: text.since,
    cell: ({ createdAt }) => <Since at={createdAt} />,
    isAmount: true,
  },
  {
    title: text.action,
    cell: (email, update) => <Resend email={email} update={update} />,
    isAmount: true,
  },
];

export function EmailsPage() {
  const [query] = useQuery();
  const search = {
    size: 25,
    ...useSearch(["status", "orderId"]),
    recipient: query.get("q") || undefined,
  };
  return (
    <Board title={text.areas.emails}>
      {mayCall("PUT /api/notifications/new-order-recipients") && <NewOrderEmails />}
      <SearchForm label={text.find} hint={text.recipient}>
        <Select
          name="status"
          label={text.state}
          options={[
            ["", text.anyState],
            ...(Object.entries(text.emailStates) as [EmailStatus, string][]),
          ]}
        />
      </SearchForm>
      {has("ADMIN") && ["FAILED", "IN_DOUBT"].includes(query.get("status") ?? "") && (
        <Runbook section="emails-not-sent" />
      )}
      <Rows
        title={text.areas.emails}
        path={apiPath("/api/notifications", search)}
        idOf={({ id }) => id}
        columns={emailColumns}
        none={text.noEmails}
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
                  cancelLabel={text.keep}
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

/** Loads the email's text only when staff unfold it. */
function Content({ email }: { email: Email }) {
  const [isOpen, setOpen] = useState(false);
  const { data } = useLoaded(
    isOpen ? apiPath("/api/notifications/{id}/text", { id: email.id }) : undefined,
  );
  return (
    <>
      <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary>{email.subject ?? <span title={email.kind}>{text.emailToCome}</span>}</summary>
        {data && (
          <pre class="wrapped" lang={email.language} tabIndex={0}>
            {data.text}
          </pre>
        )}
      </details>
      {email.lastError && (
        <span class="soft" lang="en">
          {email.lastError}
        </span>
      )}
    </>
  );
}

const badgeOf = (status: EmailStatus) =>
  ({ SENT: "success", FAILED: "danger", IN_DOUBT: "warning", SUPPRESSED: "ended" })[
    status as string
  ] ?? "";

function Resend({ email, update }: { email: Email; update: (email: Email) => void }) {
  const { isBusy, problem, run } = useAction();
  if (!RESENDABLE.includes(email.status)) return null;
  return (
    <>
      <button
        class="button"
        type="button"
        aria-disabled={isBusy}
        onClick={() =>
          void run(async () =>
            update(await call("POST", apiPath("/api/notifications/{id}/resend", { id: email.id }))),
          )
        }
      >
        {text.resend}
      </button>
      <Failure of={problem} />
    </>
  );
}
