import type { Return } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Rows, type Column } from "../Rows";
import { Since } from "../Since";
import { mayCall } from "../staff";
import { text } from "../text";
import { Board } from "../Board";
import { OrderLink } from "./OrdersPage";
import { ReturnActions } from "./ReturnActions";
import { ReturnParts } from "./Returns";
import { WithdrawalStatements } from "./WithdrawalStatements";

const columns = (): Column<Return>[] => [
  { title: text.order, cell: ({ orderId }) => <OrderLink id={orderId} /> },
  { title: text.returns.items, cell: (row) => <ReturnParts of={row} /> },
  {
    title: text.requestedAt,
    cell: ({ requestedAt }) => <Since at={requestedAt} />,
    isAmount: true,
  },
  { title: text.action, cell: (row, update) => <ReturnActions of={row} onDone={update} /> },
];

/** Lists the wine that customers are returning, and their withdrawals from orders in the shop. */
export const WithdrawalsPage = () => (
  <Board title={text.areas.withdrawals}>
    {mayCall("GET /api/withdrawal-statements") && <WithdrawalStatements />}
    <Rows
      title={text.awaitingReturn}
      path={apiPath("/api/returns", { dispatched: true, size: 50 })}
      idOf={({ id }) => id}
      columns={columns()}
      none={text.noReturnsAwaited}
      isPaged
    />
    <Rows
      title={text.withdrawnBeforeDispatch}
      path={apiPath("/api/returns", { dispatched: false, size: 50 })}
      idOf={({ id }) => id}
      columns={columns()}
      none={text.noWithdrawalsInShop}
    />
  </Board>
);
