import type { Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { ConfirmButton } from "../../common/ConfirmButton";
import { call } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import type { ReviewGroup } from "../api";
import { CustomerMessage, Head, Table } from "../Board";
import { OrderLink, shortId } from "../order/OrdersPage";
import { Section } from "../Section";
import { text } from "../text";

const POLL_MILLIS = 10_000;

/** Shows groups of a release's orders that may have been placed by the same person. */
export function Reviews({ of }: { of: string }) {
  const { data, isUnavailable, reload } = useLoaded(
    apiPath("/api/sales/{id}/reviews", { id: of }),
    () => POLL_MILLIS,
  );
  return (
    <Section title={text.review.title}>
      {isUnavailable && <p role="status">{text.serviceUnavailable}</p>}
      {data?.length === 0 && <p class="soft">{text.review.none}</p>}
      {data?.map((group) => (
        <Group key={group.orders[0]!.id} of={group} reload={reload} />
      ))}
    </Section>
  );
}

function Group({
  of: { shared, orders },
  reload,
}: {
  of: ReviewGroup;
  reload: () => Promise<void>;
}) {
  const words = text.review;
  const title =
    shared.length > 0
      ? words.shared({ traits: shared.map((trait) => words.traits[trait]).join(", ") })
      : words.changed;
  return (
    <>
      <h3>{title}</h3>
      <Table label={`${title}, ${shortId(orders[0]!.id)}`}>
        <Head
          titles={[text.order, text.customer, words.destination, text.bottles, words.decision]}
        />
        <tbody>
          {orders.map(
            ({ id, customerId, name, email, address, quantity, status, held, clearedBy }) => (
              <tr key={id}>
                <td>
                  <OrderLink id={id} />
                </td>
                <td>
                  <a href={`/console/customers/${customerId}`}>{name ?? text.hasLeft}</a>
                  <br />
                  {email}
                </td>
                <td>
                  {address &&
                    [address.recipient, address.phone, address.line1, address.line2, address.town]
                      .filter(Boolean)
                      .join(", ")}
                </td>
                <td>{quantity}</td>
                <td>
                  {held ? (
                    <Decision order={id} reload={reload} />
                  ) : clearedBy ? (
                    words.clearedBy({ name: clearedBy })
                  ) : (
                    text.orderStates[status]
                  )}
                </td>
              </tr>
            ),
          )}
        </tbody>
      </Table>
    </>
  );
}

function Decision({ order, reload }: { order: string; reload: () => Promise<void> }) {
  const words = text.review;
  const post = async (action: "clearance" | "cancellation", body?: Api["Cancellation"]) => {
    await call("POST", apiPath(`/api/orders/{id}/${action}`, { id: order }), { body });
    await reload();
  };
  return (
    <div class="row">
      <ConfirmButton
        label={words.clear}
        title={words.clearTitle}
        cancelLabel={text.keep}
        action={() => post("clearance")}
      >
        <p>{words.clearDetail}</p>
      </ConfirmButton>
      <ConfirmButton
        label={words.reject}
        title={words.rejectTitle}
        cancelLabel={text.keep}
        class="danger"
        action={({ message }) =>
          post("cancellation", { reason: words.title, ...(message && { message }) })
        }
      >
        <p>{words.rejectDetail}</p>
        <CustomerMessage />
      </ConfirmButton>
    </div>
  );
}
