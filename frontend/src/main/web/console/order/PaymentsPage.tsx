import { apiPath, type ListPath } from "../../common/apiPath";
import { money } from "../../common/format";
import { useLoaded } from "../../common/useLoaded";
import { Board } from "../Board";
import paths from "../paths.json";
import type { OpenRefund } from "../api";
import { Rows, type Column } from "../Rows";
import { Since } from "../Since";
import { may, onlyReads } from "../staff";
import { text } from "../text";
import { Accounts } from "./Accounts";
import { deadlineOf } from "./Disputes";
import { OfflinePaymentRows } from "./OfflinePaymentRows";
import { column } from "./moneyColumns";
import { OrderLink } from "./OrdersPage";
import { RefundActions, RefundBadge } from "./Refunds";
import type { Tasks } from "../tasks";

const unlessReadOnly = <Row,>(actions: Column<Row>) => (onlyReads() ? [] : [actions]);

/** Disputed payments, refunds that customers still wait for, and files for the accounts. */
export const PaymentsPage = () => (
  <Board title={text.areas.payments}>
    <Rows
      title={text.disputes}
      path={apiPath("/api/payments/disputes", { size: 100 })}
      idOf={({ orderId, id }) => orderId + id}
      columns={[
        { title: text.order, cell: ({ orderId }) => <OrderLink id={orderId} /> },
        { title: text.reason, cell: ({ reason }) => text.disputeReason({ reason }) },
        { title: text.respondBy, cell: deadlineOf },
        { title: text.total, cell: ({ amount }) => money(amount), isAmount: true },
      ]}
      none={text.noDisputes}
    />
    <Rows
      title={text.openRefunds}
      path={apiPath("/api/payments/refunds", { size: 50 })}
      idOf={({ id }) => id}
      columns={[
        { title: text.order, cell: ({ orderId }) => <OrderLink id={orderId} /> },
        { title: text.refund, cell: ({ amount }) => money(amount), isAmount: true },
        { title: text.state, cell: ({ state }) => <RefundBadge state={state} /> },
        { title: text.providerSays, cell: ({ error }) => error },
        {
          title: text.requestedAt,
          cell: ({ requestedAt }) => <Since at={requestedAt} />,
          isAmount: true,
        },
        ...unlessReadOnly<OpenRefund>({
          title: text.action,
          cell: (refund, update) => (
            <RefundActions refund={refund} orderId={refund.orderId} onDone={update} />
          ),
        }),
      ]}
      none={text.noOpenRefunds}
      isPaged
    />
    <OfflinePaymentRows
      title={text.offline.surplusList}
      filter={{ state: "SURPLUS" }}
      columns={[
        column.order,
        column.customer,
        column.state,
        column.surplus,
        ...unlessReadOnly(column.recordRefund),
      ]}
    />
    <OfflinePaymentRows
      title={text.offline.missingList}
      filter={{ state: "MISSING" }}
      columns={[
        column.order,
        column.customer,
        column.state,
        column.missing,
        ...unlessReadOnly(column.record),
      ]}
    />
    <DuplicatePayments />
    <Accounts />
  </Board>
);

const BADGES = { REFUNDING: "", REFUNDED: "success", FAILED: "danger" };

/** Online charges of orders that were paid with another payment method. Most shops never have one. */
function DuplicatePayments() {
  const words = text.offline.duplicatePayments;
  const path = apiPath("/api/payments/duplicate-payments", { size: 20 });
  const loaded = useLoaded(path, () => 15_000);
  if (!loaded.data?.content.length) return null;
  return (
    <Rows
      title={words.title}
      path={path}
      loaded={loaded}
      idOf={({ orderId }) => orderId}
      columns={[
        { title: text.order, cell: ({ orderId }) => <OrderLink id={orderId} /> },
        { title: text.refund, cell: ({ amount }) => money(amount), isAmount: true },
        {
          title: text.state,
          cell: ({ state }) => <span class={`badge ${BADGES[state]}`}>{words[state]}</span>,
        },
        { title: text.at, cell: ({ foundAt }) => <Since at={foundAt} />, isAmount: true },
      ]}
      none={text.offline.none}
    />
  );
}

const useList = (path: ListPath) => useLoaded(may("payments") ? path : undefined, () => 15_000);

const countOf = ({ data }: ReturnType<typeof useList>) => data?.page.totalElements ?? 0;

/** Lists the money that staff have to return or to look out for, as links. */
export function useMoneyTasks(): Tasks {
  const words = text.offline.tasks;
  const refunds = useList(apiPath("/api/payments/refunds", { state: "DUE", size: 1 }));
  const surplus = useList(apiPath("/api/offline-payments", { state: "SURPLUS", size: 1 }));
  const missing = useList(apiPath("/api/offline-payments", { state: "MISSING", size: 1 }));
  const transfers = useList(
    apiPath("/api/offline-payments", { state: "AWAITED", method: "TRANSFER", size: 1 }),
  );
  const uploaded = useList(apiPath("/api/bank-transfers", { state: "OPEN", size: 1 }));
  const kinds = [
    { list: refunds, href: paths.payments, label: words.refunds },
    { list: surplus, href: paths.payments, label: words.surplus },
    { list: missing, href: paths.payments, label: words.missing },
    { list: transfers, href: paths.transfers, label: words.transfers },
    { list: uploaded, href: paths.bankStatements, label: words.uploaded },
  ];
  return {
    links: kinds
      .filter(({ list }) => countOf(list) > 0)
      .map(({ list, href, label }) => [href, label({ count: countOf(list) })]),
    sources: kinds.map(({ list }) => list),
  };
}

/** Describes the payment problems that staff have to decide on. */
export function usePaymentIssues() {
  const disputes = useList(apiPath("/api/payments/disputes", { size: 1 }));
  const refunds = useList(apiPath("/api/payments/refunds", { state: "FAILED", size: 1 }));
  const issues = [
    countOf(disputes) > 0 && text.disputed({ count: countOf(disputes) }),
    countOf(refunds) > 0 && text.refundsFailed({ count: countOf(refunds) }),
  ].filter((fault) => fault !== false);
  return { issues, sources: [disputes, refunds] };
}
