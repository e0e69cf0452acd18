import { apiPath } from "../../common/apiPath";
import { SearchForm } from "../../common/SearchForm";
import { Board } from "../Board";
import paths from "../paths.json";
import { Rows } from "../Rows";
import { text } from "../text";
import { column } from "./moneyColumns";
import { useOrderSearch } from "./useOrderSearch";

const words = text.offline;

/**
 * Staff compare their bank statement with the awaited transfers. The search covers all orders,
 * because money also arrives twice or too late.
 */
export function TransfersPage() {
  const { q } = useOrderSearch();
  const list = {
    idOf: ({ id }: { id: string }) => id,
    columns: [
      column.order,
      column.customer,
      column.state,
      column.deadline,
      column.missing,
      column.record,
    ],
    isPaged: true,
  };
  return (
    <Board title={text.areas.transfers}>
      <p class="soft">
        {words.transfersDetail} <a href={paths.bankStatements}>{words.uploadInstead}</a>
      </p>
      <SearchForm label={text.find} hint={words.findTransfer} />
      {q ? (
        <Rows
          {...list}
          title={words.found}
          path={apiPath("/api/orders", { scope: "all", newestFirst: true, size: 25, q })}
          none={text.noOrders}
        />
      ) : (
        <Rows
          {...list}
          title={words.awaitedTransfers}
          path={apiPath("/api/offline-payments", {
            state: "AWAITED",
            method: "TRANSFER",
            size: 50,
          })}
          none={words.noTransfers}
        />
      )}
    </Board>
  );
}
