import type { Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { OrderTotal } from "../../common/OrderTotal";
import { useQuery } from "../../common/router";
import { SearchForm } from "../../common/SearchForm";
import { useLoaded } from "../../common/useLoaded";
import type { FoundCustomer } from "../api";
import { Board, Head, Table } from "../Board";
import { OrderLink, winesOf } from "../order/OrdersPage";
import { OrderState } from "../order/OrderState";
import { Rows } from "../Rows";
import { Section } from "../Section";
import { Since } from "../Since";
import { text } from "../text";
import { CustomerLink } from "./CustomerLink";
import { CustomerList, ListFilters } from "./CustomerList";
import { useGroups } from "./groups";
import paths from "../paths.json";
import { may } from "../staff";

const words = text.customers;

/** The most results that each of the two searches returns. */
const FOUND_MAX = 20;

/** Lists the customers, and searches accounts, deliveries and orders for whatever detail a caller gives. */
export function CustomersPage() {
  const [query] = useQuery();
  const q = query.get("q")?.trim().slice(0, 200);
  const groups = useGroups();
  return (
    <Board
      title={text.areas.customers}
      action={
        may("customerImport") && (
          <a class="button primary" href={paths.customerImport}>
            {text.areas.customerImport}
          </a>
        )
      }
    >
      <SearchForm label={text.find} hint={words.hint}>
        {!q && <ListFilters groups={groups.data ?? []} />}
      </SearchForm>
      {q ? (
        <Found key={q} q={q} />
      ) : (
        <>
          <p class="soft">{words.howToFind}</p>
          <CustomerList groups={groups} />
        </>
      )}
    </Board>
  );
}

function Found({ q }: { q: string }) {
  const ordersPath = apiPath("/api/orders", { scope: "all", size: 10, exactTotal: false, q });
  const accounts = useLoaded(apiPath("/api/users/search", { q }));
  const recipients = useLoaded(apiPath("/api/customers", { q }));
  // Orders are not searched if the text is a customer's name or email address.
  const mayBeOrder = !q.includes("@") && (/\d/.test(q) || accounts.data?.length === 0);
  const orders = useLoaded(mayBeOrder ? ordersPath : undefined);
  const searches = mayBeOrder ? [accounts, recipients, orders] : [accounts, recipients];
  const problem = searches.find((it) => it.problem)?.problem;
  const lists = [accounts, recipients];
  const found = new Map<string, Partial<FoundCustomer & Api["Profile"]>>(
    [...(accounts.data ?? []), ...(recipients.data ?? [])].map((it) => [it.id, it]),
  );
  const hasOrders = !!orders.data?.content.length;

  function status() {
    if (searches.some(({ isUnavailable }) => isUnavailable)) return text.serviceUnavailable;
    if (!searches.every(({ data }) => data)) return !problem && text.checking;
    if (found.size === 0) return words.none;
    return lists.some(({ data }) => data?.length === FOUND_MAX) && words.more;
  }

  return (
    <>
      {(found.size > 0 || !hasOrders) && (
        <Section title={words.found}>
          {found.size > 0 && (
            <Table label={words.found}>
              <Head titles={[text.name, text.address, words.delivery]} />
              <tbody>
                {[...found].map(
                  ([id, { name, email, importedAddress, company, recipient, phone }]) => (
                    <tr key={id}>
                      <td>
                        <a href={`/console/customers/${id}`}>{name}</a>
                      </td>
                      <td>{email}</td>
                      <td>
                        {[company, recipient, phone].filter(Boolean).join(", ") ||
                          importedAddress?.line2}
                      </td>
                    </tr>
                  ),
                )}
              </tbody>
            </Table>
          )}
          <Failure of={problem} />
          <p role="status" class="soft">
            {status()}
          </p>
        </Section>
      )}
      {hasOrders && (
        <Rows
          title={text.areas.orders}
          path={ordersPath}
          loaded={orders}
          idOf={({ id }) => id}
          columns={[
            { title: text.order, cell: ({ id }) => <OrderLink id={id} /> },
            { title: text.customer, cell: ({ customerId }) => <CustomerLink id={customerId!} /> },
            { title: text.wine, cell: winesOf },
            { title: text.state, cell: (order) => <OrderState of={order} /> },
            { title: text.total, cell: (order) => <OrderTotal of={order} />, isAmount: true },
            { title: text.placed, cell: ({ placedAt }) => <Since at={placedAt} />, isAmount: true },
          ]}
          none={text.noOrders}
          aside={<a href={`/console/orders?${new URLSearchParams({ q })}`}>{text.all}</a>}
        />
      )}
    </>
  );
}
