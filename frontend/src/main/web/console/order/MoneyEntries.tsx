import type { Order } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { day, money, time } from "../../common/format";
import { call } from "../../common/session";
import { Action } from "../Action";
import { dayOf } from "../bank/transfer";
import { Head, Table } from "../Board";
import { Section } from "../Section";
import { text } from "../text";
import { mayCall, onlyReads } from "../staff";
import { OrderLink } from "./OrdersPage";

const words = text.offline;

/** The money that staff have recorded for an order. A withdrawn entry stays in the list. */
export function MoneyEntries({ order, reload }: { order: Order; reload: () => Promise<void> }) {
  if (!order.offlinePayment?.entries) return null;
  const { method, missing, surplus, entries, reinstates, reinstatedAs } = order.offlinePayment;
  const withdraw = async (entryId: string) => {
    await call(
      "DELETE",
      apiPath("/api/orders/{id}/money-entries/{entryId}", { id: order.id, entryId }),
    );
    await reload();
  };
  const release = async () => {
    await call("DELETE", apiPath("/api/orders/{id}/reversal-hold", { id: order.id }));
    await reload();
  };
  const isHeld = entries.some(
    (it) =>
      !it.withdrawnBy && (it.reversedOn || (order.hold === "DISPUTE" && it.means === "TRANSFER")),
  );
  return (
    <Section title={words.methods[method]}>
      {reinstates && (
        <p>
          {words.reinstates} <OrderLink id={reinstates} />
        </p>
      )}
      {reinstatedAs && (
        <p>
          {words.reinstatedAs} <OrderLink id={reinstatedAs} />
        </p>
      )}
      {isHeld && <p class="notice danger">{words.reversal.notice}</p>}
      {isHeld && mayCall("DELETE /api/orders/{id}/reversal-hold") && (
        <div class="row">
          <Action
            title={words.reversal.release}
            button={words.reversal.releaseNow}
            successMessage={text.saved}
            action={release}
          >
            <p>{words.reversal.releaseDetail}</p>
          </Action>
        </div>
      )}
      {missing > 0 && (
        <p>
          {words.missing}
          {text.colon} <strong>{money(missing)}</strong>
        </p>
      )}
      {surplus > 0 && (
        <p class="notice warning">
          {words.surplus}
          {text.colon} {money(surplus)}
        </p>
      )}
      {entries.length === 0 ? (
        <p class="soft">{words.noEntries}</p>
      ) : (
        <Table label={words.entries}>
          <Head titles={[text.at, text.what, words.recordedBy, text.action]} />
          <tbody>
            {entries.map(
              ({ id, kind, means, amount, by, at, bookedOn, reversedOn, withdrawnBy }) => {
                const description = words.kinds[kind]({
                  amount: money(amount),
                  means: words.means[means],
                });
                return (
                  <tr key={id}>
                    <td>
                      {day(at)}, {time(at)}
                    </td>
                    <td>
                      {withdrawnBy ? <s>{description}</s> : description}
                      {bookedOn && (
                        <div class="soft">{words.bookedOn({ day: dayOf({ bookedOn }) })}</div>
                      )}
                      {reversedOn && (
                        <div class="badge danger">
                          {words.reversal.on({ day: dayOf({ bookedOn: reversedOn }) })}
                        </div>
                      )}
                    </td>
                    <td>{by}</td>
                    <td>
                      {withdrawnBy ? (
                        words.withdrawnBy({ name: withdrawnBy })
                      ) : onlyReads() ? null : (
                        <Action
                          title={words.correct}
                          button={words.withdraw}
                          successMessage={words.withdrawn}
                          action={() => withdraw(id)}
                          isDangerous
                        >
                          <p>
                            <strong>{description}</strong>
                          </p>
                          <p>{words.correctDetail}</p>
                        </Action>
                      )}
                    </td>
                  </tr>
                );
              },
            )}
          </tbody>
        </Table>
      )}
    </Section>
  );
}
