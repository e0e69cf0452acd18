import { useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Field, type Fields } from "../../common/Field";
import { call, get } from "../../common/session";
import { useAction } from "../../common/useAction";
import { Action } from "../Action";
import { GroupField, useGroups } from "../customer/groups";
import { ImportRemarks } from "../customer/ImportRemarks";
import { FileFailure } from "../FileFailure";
import { text } from "../text";

/** Fills the list of an allocation with the customers of a group. */
export function ListFromGroup({
  wines,
  setList,
}: {
  wines: number;
  setList: (list: string) => void;
}) {
  const groups = useGroups().data?.filter(({ members }) => members > 0);
  if (!groups?.length) return null;
  const words = text.customerGroups;
  const fill = async ({ groupId, each }: Fields<"groupId" | "each">) => {
    const members = await get(apiPath("/api/customer-groups/{id}/members", { id: groupId }));
    setList(members.map(({ email }) => email + `\t${each}`.repeat(wines)).join("\n"));
  };
  return (
    <Action title={words.fill} button={words.fillNow} action={fill}>
      <p class="soft">{words.fillDetail}</p>
      <GroupField label={text.customerList.group} groups={groups} />
      <Field
        name="each"
        type="number"
        min={0}
        max={999}
        label={words.each}
        {...(wines > 1 && { hint: text.offer.forEach })}
        defaultValue="1"
        required
      />
    </Action>
  );
}

/** Imports the addresses of a list that have no account, so that they are not left out. */
export function CreateAccounts({
  rows,
  created,
}: {
  rows: Api["CheckedRow"][];
  created: () => void;
}) {
  const { isBusy, problem, run } = useAction();
  const [report, setReport] = useState<Api["ImportedCustomers"]>();
  const missing = rows.filter(({ error }) => error === "NO_USER");
  if (missing.length === 0) return null;
  const words = text.customerImport;
  const create = async () => {
    // Each address stays in its original row, so that the row numbers in the import's remarks match
    // those of the list.
    const lines = Array.from({ length: missing.at(-1)!.row }, () => "");
    for (const { row, email } of missing) lines[row - 1] = email;
    const response = await call(
      "POST",
      apiPath("/api/users/imports", { titleRow: 0, columns: "email:1" }),
      {
        body: lines.join("\n"),
        headers: { "Content-Type": "application/octet-stream" },
      },
    );
    setReport(response);
    created();
  };
  return (
    <div class="notice stack">
      <div class="row">
        <button
          class="button"
          type="button"
          aria-disabled={isBusy}
          onClick={() => void run(create)}
        >
          {words.createAccounts({ count: missing.length })}
        </button>
        <span>{words.createAccountsDetail}</span>
      </div>
      {report && <ImportRemarks of={report} />}
      <FileFailure of={problem} />
    </div>
  );
}
