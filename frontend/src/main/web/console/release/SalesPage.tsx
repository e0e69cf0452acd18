import { apiPath } from "../../common/apiPath";
import { day, number, time } from "../../common/format";
import { itemsOf } from "../../common/sales";
import { Rows } from "../Rows";
import { text } from "../text";
import { Board } from "../Board";
import paths from "../paths.json";
import { SaleState } from "./SaleState";
import { sumOf } from "./sumOf";

export function SalesPage() {
  return (
    <Board
      title={text.areas.sales}
      action={
        <>
          <a class="button primary" href={paths.newSale}>
            {text.planSale}
          </a>
          <a class="button" href={`${paths.newSale}?kind=ballot`}>
            {text.ballot.planSale}
          </a>
        </>
      }
    >
      <Rows
        title={text.areas.sales}

        path={apiPath("/api/sales", { size: 25 })}
        idOf={({ id }) => id}
        columns={[
          {
            title: text.name,
            cell: ({ id, name }) => <a href={`/console/sales/${id}`}>{name}</a>,
          },
          {
            title: text.state,
            cell: (sale) => <SaleState of={sale} />,
          },
          {
            title: text.opens,
            cell: ({ startsAt }) => `${day(startsAt)} ${time(startsAt)}`,
          },
          {
            title: text.left,
            cell: (it) =>
              `${number(sumOf(itemsOf(it), "remaining"))} / ${number(sumOf(itemsOf(it), "quantity"))}`,
            isAmount: true,
          },
          {
            title: text.onWaitlist,
            cell: (it) => number(sumOf(itemsOf(it), "waiting")),
            isAmount: true,
          },
        ]}
        none={text.noSales}
        isPaged
      />
    </Board>
  );
}
