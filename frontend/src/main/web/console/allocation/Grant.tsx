import { useRef } from "preact/hooks";
import { isBlockedBy } from "../../common/actions";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { Field, type Fields } from "../../common/Field";
import { postOnce } from "../../common/postOnce";
import { itemsOf } from "../../common/sales";
import { Action } from "../Action";
import type { Allocation, AllocationItem, ListedShare } from "../api";
import { WineTitle } from "../release/ItemTable";
import { text } from "../text";

type Props = {
  allocation: Allocation;
  item: AllocationItem;
  /** The rows of the list that the page shows. */
  rows: ListedShare[];
  /** The open request that fills the form. Without one, staff name the customer. */
  request?: { email: string; quantity: number };
  reload: () => Promise<unknown>;
};

/** Places an order of unallocated bottles for a customer. */
export function Grant({ allocation, item, rows, request, reload }: Props) {
  const { productId, totals, actions } = item;
  const words = text.allocation;
  // The list keeps refreshing behind the form, so a grant from elsewhere would count as seen.
  const seen = useRef(rows);
  const index = itemsOf(allocation).findIndex((it) => it.productId === productId);
  const grantedBefore = (email: string) => {
    const row = seen.current.find((it) => it.email?.toLowerCase() === email.trim().toLowerCase());
    return row ? itemsOf(row)[index]!.grantedManually : 0;
  };
  if (isBlockedBy(actions?.grant, "WRONG_STATUS")) return null;
  const reason = actions?.grant.reason;
  return (
    <Action
      title={request ? text.grant : words.grant}
      button={words.grantButton}
      successMessage={words.grantCreated}
      isCumulative
      onOpen={() => (seen.current = rows)}
      action={async ({ email, quantity }: Fields<"email" | "quantity">) => {
        const path = apiPath("/api/sales/{id}/allocations/grants", {
          id: allocation.id,
          productId,
        });
        await postOnce(path, {
          email,
          quantity: Number(quantity),
          grantedBefore: grantedBefore(email),
        });
        await reload();
      }}
    >
      {itemsOf(allocation).length > 1 && (
        <p>
          <WineTitle id={productId} />
        </p>
      )}
      {reason ? (
        <Failure of={{ code: reason }} />
      ) : (
        <p class="soft">{words.grantDetail({ free: totals?.free ?? 0 })}</p>
      )}
      <Field
        name="email"
        type="email"
        label={text.address}
        defaultValue={request?.email}
        required
      />
      <Field
        key={request?.quantity}
        name="quantity"
        type="number"
        min={1}
        max={999}
        label={text.bottles}
        defaultValue={request?.quantity.toString()}
        required
      />
    </Action>
  );
}
