import { apiPath } from "../../common/apiPath";
import { date, dayAndTime, number } from "../../common/format";
import { Board } from "../Board";
import paths from "../paths.json";
import { Rows } from "../Rows";
import { text } from "../text";
import { PriceChangeState } from "./PriceChangePage";
import { ruleText } from "./priceRule";

const words = text.priceChange;

/** Lists the changes of many prices, so that the merchant can find one and undo it. */
export const PriceChangesPage = () => (
  <Board
    title={text.areas.priceChanges}
    action={
      <a class="button primary" href={paths.stock}>
        {words.selectWines}
      </a>
    }
  >
    <Rows
      title={words.lastYear}
      path={apiPath("/api/price-changes", { size: 25 })}
      idOf={({ id }) => id}
      columns={[
        {
          title: words.how,
          cell: ({ id, rule }) => <a href={`${paths.priceChanges}/${id}`}>{ruleText(rule)}</a>,
        },
        { title: text.state, cell: (change) => <PriceChangeState of={change} /> },
        {
          title: words.states.APPLIED,
          cell: ({ appliedAt, appliedBy }) => `${dayAndTime(appliedAt!, date)} · ${appliedBy}`,
        },
        { title: text.wines, cell: ({ changed }) => number(changed), isAmount: true },
      ]}
      none={words.none}
      isPaged
    />
  </Board>
);
