import type { Order } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { ConfirmButton } from "../../common/ConfirmButton";
import { day, dayAndTime, money } from "../../common/format";
import { numbersOf } from "../../common/Parcels";
import { call } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import type { Dispute } from "../api";
import { Fact } from "../Fact";
import { Section } from "../Section";
import { text } from "../text";
import { winesOf } from "./OrdersPage";
import { Destination } from "./Destination";
import { onlyReads } from "../staff";

const when = (at: string) => dayAndTime(at, day);

export const deadlineOf = ({ respondBy }: Dispute) =>
  respondBy ? when(respondBy) : text.checkProvider;

/** The disputes of an order's payment, with what the shop can give the provider as evidence. */
export function Disputes({ order }: { order: Order }) {
  const path = apiPath("/api/payments/disputes", { orderId: order.id });
  const { data, reload } = useLoaded(path, () => 15_000);
  const decide = (status: Dispute["status"]) => async () => {
    await call(
      "POST",
      apiPath("/api/payments/disputes/{orderId}/decision", { orderId: order.id }),
      { body: { status } },
    );
    await reload();
  };
  return (data?.content ?? []).map((dispute) => (
    <Section
      key={dispute.id}
      title={text.dispute}
      aside={
        <span class={dispute.status === "CLOSED" ? "badge" : "badge danger"}>
          {text.disputeStates[dispute.status]}
        </span>
      }
    >
      {dispute.status === "OPEN" && (
        <p>{dispute.refundable ? text.inquiryDetail : text.disputeDetail}</p>
      )}
      <dl class="facts">
        <Fact name={text.reason}>{text.disputeReason({ reason: dispute.reason })}</Fact>
        <Fact name={text.total}>{money(dispute.amount)}</Fact>
        {dispute.status === "OPEN" && <Fact name={text.respondBy}>{deadlineOf(dispute)}</Fact>}
        <Evidence order={order} />
      </dl>
      {dispute.status === "OPEN" && !onlyReads() && (
        <div class="row">
          {(["CLOSED", "LOST"] as const).map((status) => (
            <ConfirmButton
              key={status}
              label={text.decisions[status]}
              title={text.decisionTitle}
              cancelLabel={text.keep}
              action={decide(status)}
            >
              <p>{text.decisionDetail}</p>
            </ConfirmButton>
          ))}
        </div>
      )}
    </Section>
  ));
}

function Evidence({ order }: { order: Order }) {
  const customer = useLoaded(
    order.customerId && apiPath("/api/users/{id}", { id: order.customerId }),
  ).data;
  const { shipment, pickup } = order;
  return (
    <>
      <Fact name={text.order}>
        {winesOf(order)}, {when(order.placedAt)}
      </Fact>
      {order.termsVersion && <Fact name={text.termsVersion}>{order.termsVersion}</Fact>}
      <Fact name={text.goesTo}>
        <Destination order={order} />
      </Fact>
      {pickup?.collectedAt ? (
        <Fact name={text.handOver}>
          {text.identitySeen({ at: when(pickup.collectedAt), by: pickup.handedOverBy ?? "" })}
        </Fact>
      ) : (
        <Fact name={text.trackingNumber}>
          {shipment
            ? `${shipment.carrier} ${numbersOf(shipment).join(", ")}, ${text.orderStates[order.status]}`
            : text.notSent}
        </Fact>
      )}
      {customer && (
        <Fact name={text.ageCheck}>{customer.adult ? text.ageChecked : text.ageNotChecked}</Fact>
      )}
    </>
  );
}
