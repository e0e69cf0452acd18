import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import type { Api, PageOf } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { dayAndTime, day, money, number } from "../../common/format";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import type { Loaded } from "../../common/useLoaded";
import { Action } from "../Action";
import { Table } from "../Board";
import { CustomerName } from "../customer/CustomerName";
import { OrderLink } from "../order/OrdersPage";
import { showOutcome } from "../Outcome";
import { Rows } from "../Rows";
import { Section } from "../Section";
import { mayCall } from "../staff";
import { text } from "../text";
import { AssignTransfer } from "./AssignTransfer";
import { amountOf, dayOf, effectText, payerOf, type Transfer } from "./transfer";

const words = text.bank;

type Reload = { reload: () => Promise<void> };
type Props = Reload & { loaded: Loaded<PageOf<Transfer>> };

const mayDecide = () => mayCall("POST /api/bank-transfers/confirmations");

/** A tick counts only for what staff have seen, so it is lost when the order or the effect changes. */
const seen = ({ id, orderId, effect }: Transfer) => `${id} ${orderId} ${effect}`;

const canBeRecorded = (it: Transfer) => !it.ownOrder && it.effect !== "OWN_UPLOAD";

/** The transfers that have an order. Those that simply pay the order they name begin ticked. */
export function MatchedTransfers({ loaded, reload }: Props) {
  const [ticks, setTicks] = useState<Record<string, boolean>>({});
  const { isBusy, problem, run } = useAction();
  const all = loaded.data?.content ?? [];
  const isTicked = (it: Transfer) => ticks[seen(it)] ?? it.exactMatch;
  const ticked = all.filter(isTicked);
  const record = async () => {
    const transfers = ticked.map((it) => ({ id: it.id, orderId: it.orderId!, accept: it.effect! }));
    const response = await call("POST", "/api/bank-transfers/confirmations", {
      body: { transfers },
    });
    await reload();
    showOutcome(outcomeOf(response, words.recorded));
  };
  return (
    <List
      title={words.lists.MATCHED}
      detail={words.details.MATCHED}
      none={words.noMatches}
      loaded={loaded}
      reload={reload}
      tick={(it) =>
        mayDecide() &&
        canBeRecorded(it) && (
          <input
            type="checkbox"
            checked={isTicked(it)}
            onChange={() => setTicks({ ...ticks, [seen(it)]: !isTicked(it) })}
          />
        )
      }
    >
      {ticked.length > 0 && (
        <button
          class="button primary"
          type="button"
          aria-disabled={isBusy}
          onClick={() => void run(record)}
        >
          {words.record({
            count: ticked.length,
            amount: money(ticked.reduce((sum, it) => sum + it.amount, 0)),
          })}
        </button>
      )}
      <Failure of={problem} />
    </List>
  );
}

/** The open transfers without an order, or those that can never count. It is hidden while empty. */
export function OtherTransfers({
  of: state,
  ...list
}: Props & { of: "UNMATCHED" | "NOT_COUNTED" }) {
  const { data, problem, isUnavailable } = list.loaded;
  if (!data?.content.length && !problem && !isUnavailable) return null;
  return (
    <List title={words.lists[state]} detail={words.details[state]} {...list}>
      {data && data.content.length > 1 && <DismissAll of={data.content} reload={list.reload} />}
    </List>
  );
}

type ListProps = Props & {
  title: string;
  detail: string;
  none?: string;
  tick?: (transfer: Transfer) => ComponentChildren;
  /** The actions for several transfers. */
  children: ComponentChildren;
};

function List({ title, detail, none, loaded, reload, tick, children }: ListProps) {
  const { data, problem, isUnavailable } = loaded;
  const { content = [], page } = data ?? {};
  return (
    <Section title={title} aside={page && <span class="soft">{number(page.totalElements)}</span>}>
      {content.length > 0 && (
        <div class="stack">
          <p class="soft">
            {detail} {page!.totalPages > 1 && words.moreLater}
          </p>
          {mayDecide() && <div class="row">{children}</div>}
          <Table label={title}>
            <thead>
              <tr>
                <th scope="col">{words.transfer}</th>
                <th scope="col" class="amount">
                  {words.amount}
                </th>
                <th scope="col">{text.order}</th>
                <th scope="col">{words.remark}</th>
                <th scope="col">{text.action}</th>
              </tr>
            </thead>
            <tbody>
              {content.map((transfer) => (
                <tr key={transfer.id}>
                  <td class="bank-text">
                    <Line of={transfer} tick={tick?.(transfer)} />
                  </td>
                  <td class="amount">{amountOf(transfer)}</td>
                  <td>{transfer.orderId && <Match of={transfer} />}</td>
                  <td class="bank-text">{remarkOn(transfer)}</td>
                  <td>
                    {mayDecide() && !transfer.ownOrder && (
                      <div class="row">
                        {!transfer.notCountedReason && (
                          <AssignTransfer transfer={transfer} reload={reload} />
                        )}
                        <Step
                          label={words.dismiss}
                          take={() => dismiss([transfer])}
                          reload={reload}
                        />
                      </div>
                    )}
                  </td>
                </tr>
              ))}
            </tbody>
          </Table>
        </div>
      )}
      <Failure of={problem} />
      {isUnavailable ? (
        <p role="status">{text.serviceUnavailable}</p>
      ) : (
        data && content.length === 0 && <p class="soft">{none}</p>
      )}
    </Section>
  );
}

function Line({ of: transfer, tick }: { of: Transfer; tick?: ComponentChildren }) {
  const line = (
    <span>
      {payerOf(transfer)}
      <br />
      <span class="soft">{[dayOf(transfer), transfer.remittance].filter(Boolean).join(" · ")}</span>
      {transfer.secondText && (
        <span class="soft">
          <br />
          {words.secondText({ name: transfer.secondUploadedBy!, text: transfer.secondText })}
        </span>
      )}
      {transfer.wholeAmount && (
        <span class="soft">
          <br />
          {words.partOf({ amount: money(transfer.wholeAmount) })}
        </span>
      )}
    </span>
  );
  return tick ? (
    <label class="selectable">
      {tick}
      {line}
    </label>
  ) : (
    line
  );
}

const Match = ({ of: { orderId, customerId, matchedBy } }: { of: Transfer }) => (
  <>
    <OrderLink id={orderId!} /> <CustomerName id={customerId} />
    <br />
    <span class={matchedBy === "NAME_AND_AMOUNT" ? "badge warning" : "soft"}>
      {words.matchedBy[matchedBy!]}
    </span>
  </>
);

function remarkOn(transfer: Transfer) {
  const { notCountedReason, effect, missing, ownOrder, amount } = transfer;
  if (notCountedReason === "REVERSAL" && amount > 0) return words.cameBack;
  if (notCountedReason) return words.obstacles[notCountedReason];
  if (ownOrder) return text.problems.OWN_ORDER;
  if (!effect && transfer.secondText) return words.effects.TEXTS_DIFFER;
  return effect ? effectText(effect, transfer, missing!) : words.noOrder;
}

/** The transfers that staff have recorded or dismissed, and who has done so. */
export const DecidedTransfers = ({ reload }: Reload) => (
  <Rows
    title={words.lists.DECIDED}
    path={apiPath("/api/bank-transfers", { state: "DECIDED", size: 20 })}
    idOf={({ id }) => id}
    isPaged
    none={words.noneDecided}
    columns={[
      {
        title: words.transfer,
        cell: (transfer) => (
          <div class="bank-text">
            <Line of={transfer} />
          </div>
        ),
      },
      { title: words.amount, cell: amountOf, isAmount: true },
      { title: text.order, cell: (transfer) => transfer.orderId && <Match of={transfer} /> },
      {
        title: text.state,
        cell: ({ state, notCountedReason, decidedBy = "", decidedAt = "", uploadedBy }) => (
          <div class="bank-text">
            {notCountedReason === "REFUND"
              ? words.obstacles.REFUND
              : (state === "RECORDED" ? words.recordedBy : words.dismissedBy)({
                  name: decidedBy,
                  at: dayAndTime(decidedAt, day),
                })}
            <br />
            <span class="soft">{words.uploadedBy({ name: uploadedBy })}</span>
          </div>
        ),
      },
      {
        title: text.action,
        cell: ({ id, state }) =>
          state === "DISMISSED" &&
          mayDecide() && <Step label={words.reopen} take={() => reopen(id)} reload={reload} />,
      },
    ]}
  />
);

/** A button for a step that can be undone, and so needs no dialog. */
function Step({ label, take, reload }: Reload & { label: string; take: () => Promise<string> }) {
  const { isBusy, problem, run } = useAction();
  const step = async () => {
    const outcome = await take();
    await reload();
    showOutcome(outcome);
  };
  return (
    <>
      <button class="button" type="button" aria-disabled={isBusy} onClick={() => void run(step)}>
        {label}
      </button>
      <Failure of={problem} />
    </>
  );
}

const DismissAll = ({ of, reload }: Reload & { of: Transfer[] }) => (
  <Action
    title={words.dismissAll}
    button={words.dismiss}
    action={async () => {
      const outcome = await dismiss(of);
      await reload();
      return outcome;
    }}
    successMessage={(outcome) => outcome}
  >
    <p>{words.dismissDetail({ count: of.length })}</p>
  </Action>
);

async function dismiss(transfers: Transfer[]) {
  const body = { ids: transfers.map(({ id }) => id) };
  const results = await call("POST", "/api/bank-transfers/dismissals", { body });
  const outcome = outcomeOf(results, words.dismissed);
  return transfers.some(({ amount }) => amount < 0) ? `${outcome} ${words.holdStays}` : outcome;
}

async function reopen(id: string) {
  await call("DELETE", apiPath("/api/bank-transfers/{id}/dismissal", { id }));
  return words.reopened;
}

/** Shows how many transfers were decided, and why the others were left out. */
function outcomeOf(
  { transfers }: Api["TransferResults"],
  successText: (values: { count: number }) => string,
) {
  const left = transfers.filter(({ result }) => result !== "DONE" && result !== "UNCHANGED");
  const problems: Record<string, unknown> = text.problems;
  const reasons = left.map(({ result }) => problems[result] ?? words.changed);
  return [
    left.length < transfers.length && successText({ count: transfers.length - left.length }),
    left.length > 0 && words.skipped({ count: left.length }),
    ...new Set(reasons),
  ]
    .filter(Boolean)
    .join(" ");
}
