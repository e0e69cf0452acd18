import { apiPath } from "../../common/apiPath";
import { Field, type Fields } from "../../common/Field";
import { postOnce } from "../../common/postOnce";
import { itemsOf } from "../../common/sales";
import { Action } from "../Action";
import type { Allocation, AllocationItem } from "../api";
import { WineTitle } from "../release/ItemTable";
import { text } from "../text";

type Props = {
  allocation: Allocation;
  item: AllocationItem;
  /** The open request that fills the form. Without one, staff name the customer. */
  request?: { email: string; quantity: number };
  reload: () => Promise<unknown>;
};

/** Places an order of unallocated bottles for a customer. */
export function Grant({ allocation, item, request, reload }: Props) {
  const { productId, status, totals } = item;
  const words = text.allocation;
  if (status === "ALLOTTING" || status === "SHORT" || status === "RETURNING" || status === "CLOSED")
    return null;
  return (
    <Action
      title={request ? text.grant : words.grant}
      button={words.grantButton}
      successMessage={words.grantCreated}
      isCumulative
      action={async ({ email, quantity }: Fields<"email" | "quantity">) => {
        const path = apiPath("/api/sales/{id}/allocations/grants", {
          id: allocation.id,
          productId,
        });
        await postOnce(path, { email, quantity: Number(quantity) });
        await reload();
      }}
    >
      {itemsOf(allocation).length > 1 && (
        <p>
          <WineTitle id={productId} />
        </p>
      )}
      <p class="soft">{words.grantDetail({ free: totals?.free ?? 0 })}</p>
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
