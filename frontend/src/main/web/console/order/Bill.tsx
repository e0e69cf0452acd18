import type { Order, Refund } from "../../common/api";
import { deadline, money, number } from "../../common/format";
import { isNothingKept, hasEnded, isUnpaid } from "../../common/orderFacts";
import { Savings } from "../../common/savings";
import { Table } from "../Board";
import { Section } from "../Section";
import { text } from "../text";
import { WineTitle } from "./WineTitle";

/** A line has no price until its stock is reserved. */
const priced = (amount: number) => (amount > 0 ? money(amount) : "–");

/** The items of an order with their prices, the total, and what has become of the money. */
export function Bill({ order, refunds }: { order: Order; refunds: Refund[] }) {
  const counts = order.bought ? [text.unitsBought, text.unitsRefunded] : [text.lineQuantity];
  const refunded = refunds.at(-1)?.runningTotal?.amount ?? 0;
  // A refund lowers the total of an order that is still active. An order that has ended keeps its
  // total.
  const isReduced = refunded > 0 && !hasEnded(order);
  return (
    <Section title={text.bill} span={7} aside={<Payment of={order} />}>
      {order.items.length > 0 && (
        <Table label={text.bill}>
          <thead>
            <tr>
              <th scope="col">{text.wine}</th>
              {[...counts, text.unitPrice, text.lineAmount].map((title) => (
                <th scope="col" class="amount">
                  {title}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {order.items.map((item) => (
              <tr key={item.caseId ?? item.productId}>
                <td>
                  <WineTitle of={item} />
                  {item.wines && (
                    <ul class="soft">
                      {item.wines.map((wine) => (
                        <li key={wine.productId}>
                          {number(wine.quantity)} × <WineTitle of={wine} />
                          {wine.refunded > 0 &&
                            ` (${text.unitsRefunded}: ${number(wine.refunded)})`}
                        </li>
                      ))}
                    </ul>
                  )}
                </td>
                <td class="amount">{number(item.quantity)}</td>
                {order.bought && <td class="amount">{number(item.refunded)}</td>}
                <td class="amount">{priced(item.unitPrice)}</td>
                <td class="amount">{priced(item.amount)}</td>
              </tr>
            ))}
          </tbody>
        </Table>
      )}
      <dl class="sum bill">
        {!isNothingKept(order) && <Total order={order} isReduced={isReduced} />}
        {!!order.keptForBox && (
          <div>
            <dt>{text.keptForBox}</dt>
            <dd>{money(order.keptForBox)}</dd>
          </div>
        )}
        {refunded > 0 && (
          <div class="soft">
            <dt>{text.refundsInAll}</dt>
            <dd>{money(refunded)}</dd>
          </div>
        )}
      </dl>
    </Section>
  );
}

const Total = ({ order, isReduced }: { order: Order; isReduced: boolean }) => (
  <>
    <Savings of={order.savings} />
    {(order.otherDiscount > 0 || order.promoCode) && (
      <div>
        <dt>
          {order.promoCode ? text.promoCode : text.orderDiscount}{" "}
          {order.promoCode && <code>{order.promoCode}</code>}
          {order.promoCodeLapsed && <div class="soft">{text.promoCodeLapsed}</div>}
        </dt>
        <dd>{order.otherDiscount > 0 ? `−${money(order.otherDiscount)}` : "–"}</dd>
      </div>
    )}
    {!!order.deliveryCost && (
      <div>
        <dt>{text.delivery}</dt>
        <dd>{money(order.deliveryCost)}</dd>
      </div>
    )}
    <div class="total">
      <dt>{isReduced ? text.totalAfterRefunds : text.total}</dt>
      <dd>{money(order.total)}</dd>
    </div>
  </>
);

/**
 * Shows whether an active order is paid. It shows nothing for an order that has ended, because the
 * refunds already say what happened to the money.
 */
function Payment({ of: order }: { of: Order }) {
  const { status, paymentDueAt, offlinePayment } = order;
  if (order.paid) return <span class="badge success">{text.isPaid}</span>;
  if (!isUnpaid(order) && (hasEnded(order) || !offlinePayment?.missing)) return null;
  return (
    <span class="badge warning">
      {status === "NOTPAYED" && paymentDueAt
        ? text.paymentDue({ at: deadline(paymentDueAt) })
        : text.isUnpaid}
    </span>
  );
}
