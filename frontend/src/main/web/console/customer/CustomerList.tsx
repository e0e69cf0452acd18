import { useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { fieldsOf } from "../../common/Field";
import { date, money } from "../../common/format";
import { Select } from "../../common/SearchForm";
import { useAction } from "../../common/useAction";
import { useLoaded, type Loaded } from "../../common/useLoaded";
import { Rows, useSearch } from "../Rows";
import { mayCall } from "../staff";
import { text } from "../text";
import { changeMembers, GroupField, type CustomerGroup } from "./groups";

type Row = Api["ListedCustomer"];

const words = text.customerList;

/** The most customers that one request can add to a group. */
const SELECTED_MAX = 1000;

/** The fields that narrow and sort [CustomerList]. */
export const ListFilters = ({ groups }: { groups: CustomerGroup[] }) => (
  <>
    <Select
      name="group"
      label={words.group}
      options={[
        ["", words.anyGroup],
        ...groups.map(({ id, name }): [string, string] => [id, name]),
      ]}
    />
    <Select name="only" label={words.only} options={Object.entries(words.onlys)} />
    <Select name="sort" label={words.sort} options={Object.entries(words.sorts)} />
  </>
);

/** All customers with what they have spent. The selection stays while the merchant turns pages. */
export function CustomerList({ groups }: { groups: Loaded<CustomerGroup[]> }) {
  const path = apiPath("/api/customers/directory", {
    size: 50,
    exactTotal: false,
    ...useSearch(["group", "only", "sort", "page"]),
  });
  const loaded = useLoaded(path);
  const [selected, setSelected] = useState<string[]>([]);
  const select = (ids: string[]) =>
    setSelected([...new Set([...selected, ...ids])].slice(0, SELECTED_MAX));
  const namesOf = (ids: string[]) =>
    groups.data?.flatMap(({ id, name }) => (ids.includes(id) ? name : [])).join(", ");
  const maySelect = mayCall("POST /api/customer-groups/{id}/members");

  const name = ({ account: { id, name, email, unclaimed } }: Row) => (
    <div class="customer">
      {maySelect && (
        <input
          type="checkbox"
          aria-label={words.select({ name })}
          checked={selected.includes(id)}
          onChange={({ currentTarget }) =>
            currentTarget.checked ? select([id]) : setSelected(selected.filter((it) => it !== id))
          }
        />
      )}
      <div>
        <a href={`/console/customers/${id}`}>{name}</a>{" "}
        {unclaimed && <span class="badge">{words.unclaimed}</span>}
        {name !== email && <div class="soft">{email}</div>}
      </div>
    </div>
  );
  return (
    <>
      <Rows
        title={words.title}
        path={path}
        loaded={loaded}
        idOf={({ account }) => account.id}
        columns={[
          { title: text.customer, cell: name },
          {
            title: words.spent,
            cell: ({ spending }) => spending.spent > 0 && money(spending.spent),
            isAmount: true,
          },
          {
            title: words.lastOrder,
            cell: ({ spending }) => spending.lastOrderAt && date(spending.lastOrderAt),
            isAmount: true,
          },
          { title: words.groups, cell: ({ account }) => namesOf(account.groups) },
          {
            title: words.marketing,
            cell: ({ account }) =>
              account.consenting && <span class="badge success">{words.agreed}</span>,
          },
          {
            title: text.customerRecord.note,
            cell: ({ account }) => <p class="note-start">{account.note}</p>,
          },
        ]}
        none={words.none}
        isPaged
        aside={
          maySelect &&
          !!loaded.data?.content.length && (
            <button
              class="button"
              type="button"
              onClick={() => select(loaded.data!.content.map(({ account }) => account.id))}
            >
              {words.selectPage}
            </button>
          )
        }
      />
      {selected.length > 0 && groups.data && (
        <Selection
          ids={selected}
          groups={groups.data}
          clear={() => setSelected([])}
          changed={() => Promise.all([loaded.reload(), groups.reload()])}
        />
      )}
    </>
  );
}

type SelectionProps = {
  ids: string[];
  groups: CustomerGroup[];
  clear: () => void;
  changed: () => Promise<unknown>;
};

function Selection({ ids, groups, clear, changed }: SelectionProps) {
  const { isBusy, problem, run } = useAction();
  const [doneFor, setDoneFor] = useState<string[]>();
  const submit = (event: SubmitEvent) => {
    const { groupId } = fieldsOf(event);
    const isRemoval = (event.submitter as HTMLButtonElement | null)?.name === "remove";
    setDoneFor(undefined);
    void run(async () => {
      await changeMembers(groupId!, isRemoval ? { remove: ids } : { add: ids });
      await changed();
      setDoneFor(ids);
    });
  };
  return (
    <form class="row selection" onSubmit={submit}>
      <strong>{words.selected({ count: ids.length })}</strong>
      {groups.length > 0 ? (
        <>
          <GroupField label={words.group} groups={groups} />
          <button class="button primary" aria-disabled={isBusy}>
            {words.add}
          </button>
          <button class="button" name="remove" aria-disabled={isBusy}>
            {words.remove}
          </button>
        </>
      ) : (
        <a href="/console/customer-groups">{words.createFirst}</a>
      )}
      <button class="button" type="button" onClick={clear}>
        {words.clear}
      </button>
      <p role="status">{doneFor === ids && words.changed}</p>
      <Failure of={problem} />
    </form>
  );
}
