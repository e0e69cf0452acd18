import { useRef, useState } from "preact/hooks";
import { applies, can } from "../../common/actions";
import type { Order, OrderStatus } from "../../common/api";
import { apiPath, type ParametersOf } from "../../common/apiPath";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Failure } from "../../common/Failure";
import { fieldsOf } from "../../common/Field";
import { numbersOf } from "../../common/Parcels";
import { retryWhenLimited } from "../../common/retryWhenLimited";
import { useQuery } from "../../common/router";
import { SearchForm, Select } from "../../common/SearchForm";
import { call, get, RejectedError, type Problem } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { download, downloadBy } from "../download";
import { allOrders, benchOf, isForBench } from "../packing/orders";
import { Steps } from "../packing/Steps";
import { Rows, type Column } from "../Rows";
import { Since } from "../Since";
import { mayCall } from "../staff";
import { text } from "../text";
import { CarrierField } from "./CarrierField";
import { Destination } from "./Destination";
import { OrderLink, shortId, winesOf } from "./OrdersPage";
import { Postponed } from "./Postponement";
import { Board } from "../Board";
import { useOrderSearch } from "./useOrderSearch";
import { takeStep, type Step } from "./takeStep";

const STATES: OrderStatus[] = ["PREPARING", "READY", "SHIPPING", "DELIVERED", "CANCELLED"];

/** This choice of the status lists the paid orders that must not ship yet. */
const POSTPONED = "POSTPONED";

/**
 * Lists the paid orders, oldest first. Deliveries can be marked as shipped together, and pick-ups
 * are marked as ready one by one.
 */
export function PackingPage() {
  const [query] = useQuery();
  const [numbers, setNumbers] = useState<Record<string, string[]>>({});
  const [changed, setChanged] = useState<Record<string, Order>>({});
  const [successMessage, setSuccessMessage] = useState("");
  const [rejections, setRejections] = useState<Record<string, Problem>>({});
  const { isBusy, problem, run } = useAction();
  // The orders of one box share their tracking numbers. The numbers are sent to the API for the
  // box's first order in the list.
  const firstOfBox = useRef<Record<string, string>>({}).current;
  const keyOf = ({ id, boxId }: Order) => (boxId ? (firstOfBox[boxId] ??= id) : id);
  const postponed = query.get("status") === POSTPONED;
  const status = ((!postponed && query.get("status")) || "PREPARING") as OrderStatus;
  const filter = useOrderSearch();
  const search = {
    scope: "all",
    status,
    ...(status === "PREPARING" && { postponed }),
    ...(status === "SHIPPING" && { refunded: false }),
    ...filter,
  } as const;
  const isPickupOnly = useLoaded("/api/fulfilment").data?.delivery === false;
  const canShip =
    status === "PREPARING" &&
    !postponed &&
    mayCall("POST /api/orders/{id}/shipment") &&
    !isPickupOnly;
  const isPackingList =
    status === "PREPARING" && !postponed && mayCall("POST /api/orders/packing-list");
  const saveList = () =>
    isPackingList
      ? downloadBy("POST", apiPath("/api/orders/packing-list", filter), "packing-list.xlsx")
      : download(apiPath("/api/orders", search), "orders.xlsx");
  const stores = useLoaded(apiPath("/api/stores", { all: true })).data;
  const parcels = Object.entries(numbers)
    .map(([id, input]) => [id, input.filter((number) => number.trim())] as const)
    .filter(([, input]) => input.length > 0);

  const post = async (id: string, ...step: Step) => {
    const order = await takeStep(id, ...step);
    setChanged((before) => ({ ...before, [id]: order }));
  };
  /**
   * Runs an action for one order. If it is rejected, the page names the order and continues with the
   * others.
   */
  const attempt = async (id: string, action: () => Promise<unknown>) => {
    try {
      await action();
      setRejections(({ [id]: _, ...rest }) => rest);
      return true;
    } catch (error) {
      if (!(error instanceof RejectedError) || ![400, 409].includes(error.problem.status))
        throw error;
      const order = await retryWhenLimited(() => get(apiPath("/api/orders/{id}", { id })));
      setChanged((before) => ({ ...before, [id]: order }));
      setRejections((before) => ({ ...before, [id]: error.problem }));
      if (order.status !== "PREPARING") setNumbers(({ [id]: _, ...rest }) => rest);
      return false;
    }
  };
  const ship = (event: SubmitEvent) => {
    const { carrier } = fieldsOf<"carrier">(event);
    setSuccessMessage("");
    void run(async () => {
      let shipped = 0;
      for (const [id, [trackingNumber = "", ...moreTrackingNumbers]] of parcels) {
        const body = { carrier, trackingNumber, moreTrackingNumbers, rejectUsedNumbers: true };
        if (await attempt(id, () => retryWhenLimited(() => post(id, "shipment", body)))) {
          setNumbers(({ [id]: _, ...rest }) => rest);
          shipped++;
        }
      }
      setSuccessMessage(text.shipped({ count: shipped }));
    });
  };
  const packing: Column<Order> = {
    title: text.pack,
    cell: (row, update, isOver) => {
      const order = changed[row.id] ?? row;
      if (isOver) return null;
      const markPacked = () => attempt(row.id, async () => update(await pack(row)));
      return (
        <div class="row">
          {isForBench(order) && (
            <a class="button" href={benchOf(row)}>
              {text.checkBottles}
            </a>
          )}
          {order.contentsChangedAt ? (
            <span class="badge warning">{text.contentsChangedBadge}</span>
          ) : row.displayStatus === "PACKED" && !order.shipment ? (
            <span class="badge success">{text.packed}</span>
          ) : (
            isToPack(order) && (
              <button
                class="button"
                type="button"
                aria-disabled={isBusy}
                onClick={() => void run(markPacked)}
              >
                {text.packNow}
              </button>
            )
          )}
        </div>
      );
    },
  };
  return (
    <Board title={text.areas.packing}>
      {mayCall("POST /api/orders/{id}/packing") && (
        <Steps q={search.q} isPickupOnly={isPickupOnly} />
      )}
      <SearchForm label={text.find} hint={text.findOrder}>
        <Select
          name="status"
          label={text.state}
          options={[
            ...STATES.map((it): [string, string] => [
              it === "PREPARING" ? "" : it,
              text.orderStates[it],
            ]),
            [POSTPONED, text.holdReasons.POSTPONED],
          ]}
        />
      </SearchForm>
      <Rows
        title={postponed ? text.holdReasons.POSTPONED : text.orderStates[status]}
        path={apiPath("/api/orders", { ...search, size: 50 })}
        idOf={({ id }) => id}
        columns={[
          { title: text.order, cell: ({ id }) => <OrderLink id={id} /> },
          { title: text.wine, cell: winesOf },
          { title: text.goesTo, cell: (row) => <Destination order={row} stores={stores} /> },
          ...(status === "PREPARING" && !postponed ? [packing] : []),
          { title: text.placed, cell: ({ placedAt }) => <Since at={placedAt} />, isAmount: true },
          {
            title: isPickupOnly ? text.action : text.trackingNumber,
            cell: (row, _, isOver) => {
              const { id, status, shipment, hold, refunded, actions } = changed[row.id] ?? row;
              if (refunded) return <span class="badge ended">{text.orderRefunded}</span>;
              if (shipment) return `${shipment.carrier} ${numbersOf(shipment).join(", ")}`;
              if (hold === POSTPONED) return <Postponed order={changed[row.id] ?? row} />;
              if (hold) return <span class="badge danger">{text.holdReasons[hold]}</span>;
              if (status !== "PREPARING") return changed[id] && text.orderStates[status];
              if (isOver && !numbers[id]) return <Gone id={id} />;
              // Staff can type the numbers of a parcel that has yet to be marked as packed.
              if (!applies(actions.ship) && !applies(actions.makeReady)) return null;
              return !applies(actions.ship) ? (
                <button
                  class="button"
                  type="button"
                  aria-disabled={isBusy}
                  onClick={() => void run(() => attempt(id, () => post(id, "readiness", {})))}
                >
                  {text.readyNow}
                </button>
              ) : (
                <TrackingNumbers
                  of={id}
                  numbers={numbers[keyOf(row)] ?? [""]}
                  onChange={(input) => setNumbers({ ...numbers, [keyOf(row)]: input })}
                />
              );
            },
          },
        ]}
        none={text.nothingToPack}
        isPaged
        aside={
          <>
            {canShip && (
              <ConfirmButton
                label={text.packAll}
                title={text.packAll}
                cancelLabel={text.notNow}
                action={() => packAll(search, (order) => attempt(order.id, () => pack(order)))}
              >
                <p>{text.packDetail}</p>
              </ConfirmButton>
            )}
            <button class="button" type="button" onClick={() => void run(saveList)}>
              {isPackingList ? text.packingList : text.listFile}
            </button>
          </>
        }
      />
      {canShip && (
        <form class="row" onSubmit={ship}>
          <p>{text.typeNumbers}</p>
          <CarrierField />
          <button
            class={parcels.length > 0 ? "button primary" : "button"}
            aria-disabled={isBusy || parcels.length === 0}
          >
            {text.trackingNumbers({ count: parcels.length })}
          </button>
          <span role="status">{successMessage}</span>
        </form>
      )}
      {Object.entries(rejections).map(([id, rejection]) => (
        <div class="row" key={id}>
          <OrderLink id={id} />
          {changed[id]?.status === "CANCELLED" ? (
            <p class="notice danger" role="alert">
              {text.cancelledMeanwhile}
            </p>
          ) : (
            <Failure of={rejection} />
          )}
        </div>
      ))}
      <Failure of={problem} />
    </Board>
  );
}

/** An order whose contents have changed is left out, because its bottles must be checked again. */
const isToPack = ({ actions, contentsChangedAt }: Order) => can(actions.pack) && !contentsChangedAt;

const pack = ({ id }: Order) =>
  retryWhenLimited(() => call("POST", apiPath("/api/orders/{id}/packing", { id })));

/**
 * Marks all orders that the search finds as packed. They are the same orders as in the packing
 * list.
 */
async function packAll(
  search: ParametersOf<"/api/orders">,
  packOne: (order: Order) => Promise<unknown>,
) {
  for (const order of (await allOrders(search)).filter(isToPack)) await packOne(order);
}

/** Shows the current status of an order that no longer belongs in the list. */
function Gone({ id }: { id: string }) {
  const status = useLoaded(apiPath("/api/orders/{id}", { id })).data?.status;
  if (!status) return null;
  return (
    <span class={`badge ${status === "CANCELLED" ? "danger" : ""}`}>
      {text.orderStates[status]}
    </span>
  );
}

type NumbersProps = { of: string; numbers: string[]; onChange: (numbers: string[]) => void };

/** A field for each parcel of an order. */
const TrackingNumbers = ({ of: id, numbers, onChange }: NumbersProps) => (
  <div class="parcels">
    {numbers.map((number, index) => (
      <input
        class="input tracking-number"
        aria-label={`${text.trackingNumber}${index > 0 ? ` ${index + 1}` : ""}, ${shortId(id)}`}
        ref={index > 0 ? focus : null}
        onKeyDown={focusNext}
        value={number}
        onInput={({ currentTarget }) => onChange(numbers.with(index, currentTarget.value))}
      />
    ))}
    <button class="link" type="button" onClick={() => onChange([...numbers, ""])}>
      {text.anotherParcel}
    </button>
  </div>
);

const focus = (field: HTMLInputElement | null) => field?.focus();

/** Scanners end a number with Enter, so Enter moves the focus to the next field. */
function focusNext(event: KeyboardEvent) {
  if (event.key !== "Enter") return;
  const fields = [
    ...document.querySelectorAll<HTMLInputElement>(".tracking-number, [name=carrier]"),
  ];
  fields[fields.indexOf(event.currentTarget as HTMLInputElement) + 1]?.focus();
}
