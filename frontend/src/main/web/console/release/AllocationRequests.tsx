import { can } from "../../common/actions";
import { apiPath } from "../../common/apiPath";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Field } from "../../common/Field";
import { call } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import type { SaleItem } from "../api";
import { OrderLink } from "../order/OrdersPage";
import { Rows } from "../Rows";
import { Since } from "../Since";
import { text } from "../text";
import { CustomerLink } from "../customer/CustomerLink";

/**
 * Lists the customers who requested more bottles. After the sale's end, staff can grant the
 * allocation requests that are still open.
 */
export function AllocationRequests({ of, item }: { of: string; item: SaleItem }) {
  const { productId } = item;
  const wine = useLoaded(apiPath("/api/products/{id}", { id: productId }), () => 5_000);
  const left = wine.data?.available;
  return (
    <Rows
      title={text.allocationRequests}
      span={7}
      path={apiPath("/api/sales/{id}/allocation-requests", { id: of, productId, size: 100 })}
      idOf={({ id }) => id}
      columns={[
        { title: text.since, cell: ({ requestedAt }) => <Since at={requestedAt} /> },
        { title: text.customer, cell: ({ customerId }) => <CustomerLink id={customerId} /> },
        { title: text.bottles, cell: ({ quantity }) => quantity, isAmount: true },
        { title: text.granted, cell: ({ granted }) => granted ?? "", isAmount: true },
        {
          title: text.order,
          cell: ({ id, quantity, orderId, actions }, update) =>
            orderId ? (
              <OrderLink id={orderId} />
            ) : (
              can(actions.grant) && (
                <ConfirmButton
                  label={text.grant}
                  title={text.grantTitle}
                  cancelLabel={text.keep}
                  action={async (fields) => {
                    const body = { quantity: Number(fields["quantity"]) };
                    update(
                      await call(
                        "POST",
                        apiPath("/api/sales/{id}/allocation-requests/{allocationRequestId}/grant", {
                          id: of,
                          productId,
                          allocationRequestId: id,
                        }),
                        { body },
                      ),
                    );
                    await wine.reload();
                  }}
                >
                  <p>{text.grantDetail}</p>
                  <Field
                    label={text.bottles}
                    name="quantity"
                    type="number"
                    min={1}
                    max={quantity}
                    defaultValue={String(Math.max(1, Math.min(quantity, left ?? quantity)))}
                    required
                  />
                </ConfirmButton>
              )
            ),
        },
      ]}
      none={text.noAllocationRequests}
      aside={
        item.status === "CLOSED" &&
        left !== undefined && <span class="soft">{text.forSale({ units: left })}</span>
      }
    />
  );
}
