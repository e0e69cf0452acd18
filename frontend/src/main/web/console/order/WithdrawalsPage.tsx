import { apiPath } from "../../common/apiPath";
import { Rows } from "../Rows";
import { Since } from "../Since";
import { text } from "../text";
import { Board } from "../Board";
import { OrderLink, winesOf } from "./OrdersPage";
import { WithdrawalActions, WithdrawalState } from "./Withdrawals";

/** Lists the wine that customers are returning. */
export const WithdrawalsPage = () => (
  <Board title={text.areas.withdrawals}>
    <Rows
      title={text.awaitingReturn}
      path={apiPath("/api/withdrawals", { awaited: true, size: 50 })}
      idOf={({ id }) => id}
      columns={[
        { title: text.order, cell: ({ orderId }) => <OrderLink id={orderId} /> },
        { title: text.wine, cell: (row) => winesOf({ lines: [row] }) },
        {
          title: text.requestedAt,
          cell: ({ requestedAt }) => <Since at={requestedAt} />,
          isAmount: true,
        },
        { title: text.state, cell: (row) => <WithdrawalState of={row} /> },
        {
          title: text.action,
          cell: (row, update) => <WithdrawalActions of={row} onDone={update} />,
        },
      ]}
      none={text.noReturnsAwaited}
      isPaged
    />
  </Board>
);
