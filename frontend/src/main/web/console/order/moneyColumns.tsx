import type { Order } from "../../common/api";
import { deadline, money } from "../../common/format";
import { CustomerName } from "../customer/CustomerName";
import type { Column } from "../Rows";
import { text } from "../text";
import { OrderLink } from "./OrdersPage";
import { OrderState } from "./OrderState";
import { RecordRefund, RecordMoney, Reinstate } from "./RecordMoney";

const amountColumn = (name: "missing" | "surplus"): Column<Order> => ({
  title: text.offline[name],
  cell: ({ offlinePayment }) => (offlinePayment?.[name] ? money(offlinePayment[name]) : "–"),
  isAmount: true,
});

/** The columns of the lists of orders that are paid at pick-up or by transfer. */
export const column = {
  order: { title: text.order, cell: ({ id }) => <OrderLink id={id} /> },
  customer: { title: text.customer, cell: ({ customerId }) => <CustomerName id={customerId} /> },
  state: { title: text.state, cell: (order) => <OrderState of={order} /> },
  missing: amountColumn("missing"),
  surplus: amountColumn("surplus"),
  deadline: {
    title: text.offline.deadline,
    cell: ({ paymentDueAt }) => paymentDueAt && deadline(paymentDueAt),
  },
  record: {
    title: text.action,
    cell: (order, update) =>
      order.offlinePayment ? (
        <div class="row">
          <RecordMoney order={order} onChange={update} />
          <Reinstate order={order} onChange={update} />
        </div>
      ) : (
        text.offline.notChosen
      ),
  },
  recordRefund: {
    title: text.action,
    cell: (order, update) => (
      <div class="row">
        <RecordRefund order={order} onChange={update} />
        <Reinstate order={order} onChange={update} />
      </div>
    ),
  },
} satisfies Record<string, Column<Order>>;
