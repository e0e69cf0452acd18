import { Fragment } from "preact";
import { useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Failure } from "../../common/Failure";
import { Field } from "../../common/Field";
import { day, longDay, money, number, time } from "../../common/format";
import { itemsOf } from "../../common/sales";
import { instantOf, minuteOf } from "../timeInput";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import type { Allocation, AllocationItem, ListedShare } from "../api";
import { Board, NotLoaded } from "../Board";
import { DeleteButton } from "../DeleteButton";
import { download } from "../download";
import { Figure } from "../Fact";
import { OrderLink } from "../order/OrdersPage";
import paths from "../paths.json";
import { CancelSaleButton, CancellationProgress, CancelWine } from "../release/CancelSale";
import { ItemActions, ItemTable, useChosenItem, WineTitle } from "../release/ItemTable";
import { Rows } from "../Rows";
import { EarningsLink } from "../reports/EarningsLink";
import { Section } from "../Section";
import { SaleMethodFields, useMethodsForSales, methodsOf } from "../settings/PaymentMethodFields";
import { text } from "../text";
import { AllocationState } from "./AllocationsPage";
import { Grant } from "./Grant";
import { isRunning } from "./isRunning";
import { Shares } from "./Shares";
import { LeftoverChoice, leftoverOf } from "./LeftoverChoice";
import { ListEditor } from "./ListEditor";
import { titleOf } from "../../common/wineTexts";
import { Action, MoreActions } from "../Action";
import { WriteOff } from "../release/WriteOff";
import { CaseNotice } from "../stock/CaseNotice";
import { SaleStory } from "../release/SaleStory";
import { MessageField } from "./MessageField";
import { AnnounceLink } from "../announcement/AnnounceLink";
import { CustomerName } from "../customer/CustomerName";

const FIGURES = [
  "listed",
  "taken",
  "requested",
  "granted",
  "grantedManually",
  "paid",
  "free",
] as const;

type Props = { allocation: Allocation; reload: () => Promise<unknown> };
type ItemProps = Props & { item: AllocationItem };

const hasEnded = ({ status }: AllocationItem) => status === "RETURNING" || status === "CLOSED";

/** An allocation: its list, who took what, and what staff can do. */
export function AllocationPage({ id }: { id: string }) {
  const path = apiPath("/api/sales/{id}/allocations", { id });
  const loaded = useLoaded(apiPath("/api/allocations/{id}", { id }), ({ status }) =>
    status === "ALLOTTING" ? 500 : 5_000,
  );
  // Only the sale says whether the allocation was cancelled.
  const sale = useLoaded(apiPath("/api/sales/{id}", { id }), ({ cancellationMessage }) =>
    cancellationMessage ? undefined : 5_000,
  );
  const shares = useLoaded(path, () => 15_000);
  const [isEditing, setEditing] = useState(false);
  const { problem, run } = useAction();
  const it = loaded.data;
  const [item, choose] = useChosenItem(it ? itemsOf(it) : []);
  if (loaded.problem) return <NotLoaded problem={loaded.problem} />;
  if (!it) return <main id="main" class="page" aria-busy="true" />;

  const words = text.allocation;
  const { productId } = item;
  const reload = () => Promise.all([loaded.reload(), sale.reload(), shares.reload()]);
  const hasEditor = isRunning(it) && (isEditing || shares.data?.length === 0);
  const names = new Map(shares.data?.map(({ customerId, name }) => [customerId, name]));

  return (
    <Board
      title={it.name}
      aside={<AllocationState of={it} />}
      action={
        <Actions
          allocation={it}
          item={item}
          rows={shares.data ?? []}
          canCancel={!!sale.data && !sale.data.cancellationMessage}
          reload={reload}
        />
      }
    >
      {sale.data?.cancellationMessage && <CancellationProgress of={id} />}
      <ItemTable
        items={itemsOf(it)}
        chosen={item}
        choose={choose}
        stateOf={(of) =>
          of.cancellationMessage ? (
            <span class="badge ended">{text.offer.saleCancelled}</span>
          ) : (
            <AllocationState of={of} />
          )
        }
        figures={[
          [words.inAll, ({ quantity }) => number(quantity)],
          ...FIGURES.map(
            (name) =>
              [
                words.figures[name],
                ({ totals }: AllocationItem) => number(totals?.[name] ?? 0),
              ] as const,
          ),
        ]}
      />
      <Fragment key={productId}>
        {item.cancellationMessage && itemsOf(it).some((other) => !other.cancellationMessage) && (
          <CancellationProgress of={id} productId={productId} />
        )}
        <Summary allocation={it} item={item} />
      </Fragment>
      <SaleStory of={id} isAllocation />
      <Section
        title={words.list}
        aside={
          !!shares.data?.length && (
            <div class="row">
              {isRunning(it) && (
                <button
                  class={isEditing ? "button" : "button primary"}
                  type="button"
                  onClick={() => setEditing(!isEditing)}
                >
                  {isEditing ? text.keep : words.edit}
                </button>
              )}
              <button
                class="button"
                type="button"
                onClick={() => void run(() => download(path, "allocation.csv"))}
              >
                {words.download}
              </button>
            </div>
          )
        }
      >
        <Failure of={problem} />
        {shares.isUnavailable && <p role="status">{text.serviceUnavailable}</p>}
        {shares.data &&
          (hasEditor ? (
            <ListEditor
              allocation={it}
              shares={shares.data}
              saved={() => reload().then(() => setEditing(false))}
            />
          ) : (
            <Shares allocation={it} rows={shares.data} reload={reload} />
          ))}
      </Section>
      <Rows
        key={`log ${productId}`}
        title={text.log}
        aside={itemsOf(it).length > 1 && <WineTitle id={productId} />}
        path={apiPath("/api/sales/{id}/allocations/log", { id, productId, size: 20 })}
        idOf={({ number }) => String(number)}
        columns={[
          { title: text.at, cell: ({ at }) => `${day(at)} ${time(at)}` },
          { title: text.what, cell: ({ action }) => words.actions[action] },
          {
            title: text.customer,
            cell: ({ customerId }) =>
              customerId && (names.get(customerId) ?? <CustomerName id={customerId} />),
          },
          { title: text.bottles, cell: ({ quantity }) => number(quantity), isAmount: true },
          {
            title: text.order,
            cell: ({ orderId, orderStatus }) =>
              orderId && (
                <>
                  <OrderLink id={orderId} /> {orderStatus && text.orderStates[orderStatus]}
                </>
              ),
          },
          { title: text.changedBy, cell: ({ staff }) => staff },
        ]}
        none={words.noLog}
        isPaged
      />
    </Board>
  );
}

function Summary({ allocation, item }: Omit<ItemProps, "reload">) {
  const { startsAt, endsAt, minimumBottles } = allocation;
  const items = itemsOf(allocation);
  const { productId, quantity, price, status, available, leftover, totals } = item;
  const { data: wine } = useLoaded(apiPath("/api/products/{id}", { id: productId }));
  const words = text.allocation;
  return (
    <Section title={wine && items.length > 1 ? titleOf(wine) : text.bottles}>
      <div class="stack">
        <CaseNotice of={wine} />
        {available !== undefined && (
          <p class="notice danger">{words.short({ wanted: quantity, available })}</p>
        )}
        {status === "SCHEDULED" && !!totals?.customers && (
          <p class="notice">{words.sentAt({ day: longDay(startsAt), time: time(startsAt) })}</p>
        )}
        {status === "KEPT" && <p class="notice">{words.kept}</p>}
        <dl class="stats">
          <Figure name={words.inAll} value={quantity} />
          {FIGURES.map((name) => (
            <Figure name={words.figures[name]} value={totals?.[name] ?? 0} />
          ))}
        </dl>
        <p class="soft">
          {wine && (
            <>
              <a href={`/console/stock/${wine.id}`}>{titleOf(wine)}</a>,{" "}
              {money(price ?? wine.price)}.{" "}
            </>
          )}
          {words.until}
          {text.colon} {longDay(endsAt)} {time(endsAt)}. {words.grantOrder} {words.leftover}
          {text.colon} {words.destinations[leftover.to]}.{" "}
          {!!minimumBottles && text.offer.minimumIs({ bottles: minimumBottles })}
        </p>
        {hasEnded(item) && <p class="soft">{words.over}</p>}
      </div>
    </Section>
  );
}

type ActionProps = ItemProps & { rows: ListedShare[] };

function Actions({
  allocation,
  item,
  rows,
  canCancel,
  reload,
}: ActionProps & { canCancel: boolean }) {
  const items = itemsOf(allocation);
  const words = text.allocation;
  const send = (action: "open" | "close") => async () => {
    await call("POST", apiPath(`/api/sales/{id}/${action}`, { id: allocation.id }));
    await reload();
  };
  return (
    <MoreActions>
      <ItemActions items={items} chosen={item}>
        {!hasEnded(item) && <Changes {...{ allocation, item, rows, reload }} />}
        {items.length > 1 && !item.cancellationMessage && (
          <CancelWine of={allocation.id} productId={item.productId} reload={reload} />
        )}
      </ItemActions>
      {isRunning(allocation) && <AnnounceLink sale={allocation.id} />}
      <EarningsLink of={allocation.id} />
      {isRunning(allocation) && <SharedChanges allocation={allocation} reload={reload} />}
      {allocation.status === "SCHEDULED" && (
        <ConfirmButton
          label={words.openNow}
          title={words.openTitle}
          cancelLabel={text.keep}
          action={send("open")}
        />
      )}
      {isRunning(allocation) && (
        <ConfirmButton
          label={words.close}
          title={words.closeTitle}
          cancelLabel={text.keep}
          action={send("close")}
        >
          <p>{words.closeDetail}</p>
        </ConfirmButton>
      )}
      {canCancel && (
        <CancelSaleButton
          of={allocation.id}
          title={words.cancelSaleTitle}
          detail={words.cancelSaleDetail}
          reload={reload}
        />
      )}
      <DeleteButton
        name={allocation.name}
        path={apiPath("/api/sales/{id}", { id: allocation.id })}
        detail={text.undo.allocation}
        list={paths.allocations}
      />
    </MoreActions>
  );
}

function Changes({ allocation, item, rows, reload }: ActionProps) {
  const { id, endsAt } = allocation;
  const items = itemsOf(allocation);
  const { productId, status, quantity } = item;
  const words = text.allocation;
  const change = async (fields: Record<string, string>) => {
    const body = {
      ...(fields["endsAt"] !== minuteOf(endsAt) && { endsAt: instantOf(fields["endsAt"]!) }),
      ...(Number(fields["quantity"]) !== quantity && { quantity: Number(fields["quantity"]) }),
    };
    await call("PATCH", apiPath("/api/sales/{id}", { id, productId }), { body });
    await reload();
  };
  return (
    <>
      <Grant {...{ allocation, item, rows, reload }} />
      {status !== "ALLOTTING" && status !== "SHORT" && (
        <WriteOff of={id} productId={productId} reload={reload} />
      )}
      <Action
        title={words.chooseLeftover}
        button={text.save}
        successMessage={text.saved}
        action={async ({ leftover }) => {
          await call("PUT", apiPath("/api/allocations/{id}/leftover", { id, productId }), {
            body: leftoverOf(leftover!),
          });
          await reload();
        }}
      >
        <LeftoverChoice of={item} />
      </Action>
      {isRunning(item) && (
        <Action title={words.change} button={text.save} successMessage={text.saved} action={change}>
          <Field
            key={quantity}
            name="quantity"
            type="number"
            min={Math.min(1, quantity)}
            label={text.bottles}
            hint={text.fewerBottlesHint}
            defaultValue={String(quantity)}
            required
          />
          <Field
            name="endsAt"
            type="datetime-local"
            label={words.until}
            {...(items.length > 1 && { hint: text.offer.forAll })}
            min={status === "OPEN" ? minuteOf(endsAt) : undefined}
            defaultValue={minuteOf(endsAt)}
            required
          />
        </Action>
      )}
    </>
  );
}

/** The changes that concern all wines. */
function SharedChanges({ allocation, reload }: Props) {
  const { id } = allocation;
  const words = text.allocation;
  const hasChoiceOfMethods = useMethodsForSales().length > 0;
  return (
    <>
      <Action
        title={words.changeMessage}
        button={text.save}
        successMessage={words.messageSaved}
        action={async ({ message }) => {
          await call("PATCH", apiPath("/api/sales/{id}", { id }), {
            body: { message: message || null },
          });
          await reload();
        }}
      >
        <MessageField value={allocation.message} />
      </Action>
      {hasChoiceOfMethods && (
        <Action
          title={text.settings.methods.choose}
          button={text.save}
          successMessage={text.saved}
          action={async (fields) => {
            await call("PATCH", apiPath("/api/sales/{id}", { id }), {
              body: { paymentMethods: methodsOf(fields) },
            });
            await reload();
          }}
        >
          <SaleMethodFields of={allocation.paymentMethods} />
        </Action>
      )}
    </>
  );
}
