import { useEffect, useRef, useState } from "preact/hooks";
import { stateOf } from "../order/OrderState";
import { obstacleTo } from "../order/OrReason";
import { can, isBlockedBy } from "../../common/actions";
import type { Order, Wine } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { fieldsOf } from "../../common/Field";
import { Parcels } from "../../common/Parcels";
import { retryWhenLimited } from "../../common/retryWhenLimited";
import { get } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { orderedTitleOf } from "../../common/wineTexts";
import { Board, NotLoaded } from "../Board";
import { winesWith } from "../gtin";
import { CarrierField } from "../order/CarrierField";
import { shortId, winesOf } from "../order/OrdersPage";
import paths from "../paths.json";
import { Section } from "../Section";
import { text } from "../text";
import { benchOf, isForBench, nextOf, slipOf, WAITING } from "./orders";
import { Recipient } from "./Recipient";
import { ScanField } from "./ScanField";
import { ALONE, boxPathOf, withBox } from "./box";
import { BoxOrders } from "./BoxOrders";
import { takeStep, type Step } from "../order/takeStep";

const POLL_MILLIS = 3_000;

/** Packs one order: its bottles are scanned or ticked, then it is shipped or made ready. */
export function BenchPage({ id }: { id: string }) {
  const {
    data: own,
    problem,
    reload: reloadOwn,
  } = useLoaded(apiPath("/api/orders/{id}", { id }), () => POLL_MILLIS);
  const others = useLoaded(boxPathOf(own), () => POLL_MILLIS);
  const box = own?.boxId ? others.data : ALONE;
  const order = own && box && withBox(own, box);
  const reload = () => Promise.all([reloadOwn(), others.reload()]);
  const customer = useLoaded(
    order?.customerId && apiPath("/api/users/{id}", { id: order.customerId }),
  ).data;
  const stores = useLoaded(apiPath("/api/stores", { all: true })).data;
  const action = useAction();
  if (problem) return <NotLoaded problem={problem} title={text.noSuchOrder} />;
  if (!order || !box) return <main id="main" class="page" aria-busy="true" />;

  /**
   * Runs a step and reloads the order, even after a rejection, so that the page shows its current
   * state.
   */
  const post = (...step: Step) => void action.run(() => takeStep(id, ...step).finally(reload));
  const isOpen = isForBench(order);
  return (
    <Board
      title={text.packOrder({ id: shortId(id) })}
      aside={
        <>
          <a href={slipOf(order)}>{text.printSlips({ count: 1 })}</a>
          <a href={`/console/orders/${id}`}>{text.theOrder}</a>
          <a href={paths.packing}>{text.backToPacking}</a>
        </>
      }
    >
      <Section title={isOpen ? text.intoTheBox : winesOf(order)} span={7}>
        {isOpen ? (
          // If a refund changes the lines during packing, the count of bottles starts again.
          <Packing
            key={order.lines.map((it) => `${it.productId} ${it.quantity}`).join()}
            order={order}
            post={post}
            isBusy={action.isBusy}
          />
        ) : (
          <Outcome order={order} />
        )}
        {isOpen && <Failure of={action.problem} />}
      </Section>
      <Section title={text.recipient} span={5}>
        <BoxOrders of={box} />
        <Recipient order={order} customer={customer?.name} stores={stores} />
      </Section>
    </Board>
  );
}

type Props = { order: Order; post: (...step: Step) => void; isBusy: boolean };

function Packing({ order, post, isBusy }: Props) {
  const [counts, setCounts] = useState<Record<string, number>>({});
  const wines = useWines(order);
  const { pack, makeReady, ship } = order.actions;
  const obstacle = obstacleTo(ship) ?? obstacleTo(makeReady);
  const isComplete = order.lines.every((line) => counts[line.productId] === line.quantity);
  useEffect(() => {
    if (isComplete && can(pack)) post("packing");
  }, [isComplete]);

  const count = (code: string) => {
    const scanned = winesWith(code, wines);
    const lines = order.lines.filter(({ productId }) => scanned.some(({ id }) => id === productId));
    // Vintages may share a barcode, so the scan counts for the first one that is not complete.
    const line = lines.find((it) => counts[it.productId] !== it.quantity) ?? lines[0];
    if (!line) return undefined;
    const before = counts[line.productId] ?? 0;
    if (before === line.quantity) return text.oneTooMany({ wine: orderedTitleOf(line) });
    setCounts({ ...counts, [line.productId]: before + 1 });
    return true;
  };
  return (
    <>
      {order.contentsChangedAt && (
        <p class="notice warning" role="alert">
          {text.contentsChanged}
        </p>
      )}
      <ScanField label={text.scanBottle} isFocused={!isComplete} onCode={count} />
      <ul class="to-pack">
        {order.lines.map(({ productId, quantity }, index) => (
          <li key={productId}>
            <label class="check">
              <input
                type="checkbox"
                checked={counts[productId] === quantity}
                onChange={({ currentTarget }) =>
                  setCounts({ ...counts, [productId]: currentTarget.checked ? quantity : 0 })
                }
              />
              <span>
                <b>{quantity} ×</b> {orderedTitleOf(order.lines[index]!)}
              </span>
            </label>
            <span role="status">
              {counts[productId] ?? 0} / {quantity}
            </span>
          </li>
        ))}
      </ul>
      {!isComplete && !isBlockedBy(pack, "NO_EFFECT") ? (
        <p class="soft">{text.tickFirst}</p>
      ) : (
        <>
          {obstacle && !can(pack) && <p class="notice warning">{obstacle}</p>}
          {can(makeReady) && (
            <div class="row">
              <button
                class="button primary"
                aria-disabled={isBusy}
                onClick={() => post("readiness", {})}
              >
                {text.readyNow}
              </button>
              <span>{text.readyDetail}</span>
            </div>
          )}
          {can(ship) && !can(pack) && (
            <ShipForm order={order} post={post} isBusy={isBusy} isFocused={isComplete} />
          )}
        </>
      )}
    </>
  );
}

/** Loads the wines for their barcodes. If that fails, bottles can still be ticked by hand. */
function useWines({ lines }: Order): Wine[] {
  const [wines, setWines] = useState<Wine[]>([]);
  const { run } = useAction();
  const load = () =>
    Promise.all(
      lines.map(({ productId }) =>
        retryWhenLimited(() => get(apiPath("/api/products/{id}", { id: productId }))),
      ),
    );
  useEffect(() => void run(async () => setWines(await load())), []);
  return wines;
}

/** A scanner ends each label with Enter, which adds a field for another parcel. */
function ShipForm({ order, post, isBusy, isFocused }: Props & { isFocused: boolean }) {
  const form = useRef<HTMLFormElement>(null);
  const [numbers, setNumbers] = useState([""]);
  const waiting = useWaiting();
  useEffect(() => {
    const fields = form.current!.querySelectorAll<HTMLElement>(".tracking-number");
    if (isFocused || numbers.length > 1) fields[fields.length - 1]!.focus();
  }, [isFocused, numbers.length]);

  const enteredNumbers = [...new Set(numbers.map((it) => it.trim()).filter(Boolean))];
  const ship = (event: SubmitEvent) => {
    const { carrier } = fieldsOf<"carrier">(event);
    const [trackingNumber = "", ...moreTrackingNumbers] = enteredNumbers;
    localStorage.setItem("carrier", carrier);
    post("shipment", { carrier, trackingNumber, moreTrackingNumbers, rejectUsedNumbers: true });
  };
  const onEnter = (event: KeyboardEvent & { currentTarget: HTMLInputElement }) => {
    if (event.key !== "Enter" || !event.currentTarget.value) return;
    event.preventDefault();
    if (numbers.at(-1)) setNumbers([...numbers, ""]);
  };
  return (
    <>
      <p class="notice success" role="status">
        {text.packedNowShip}
      </p>
      <form class="stack" ref={form} onSubmit={ship}>
        <CarrierField value={localStorage.getItem("carrier") ?? undefined} />
        {numbers.map((number, index) => (
          <div class="field">
            <label for={`parcel-${index}`}>
              {index === 0 ? text.trackingNumber : text.furtherParcel({ count: index + 1 })}
            </label>
            <input
              class="input tracking-number"
              id={`parcel-${index}`}
              autoComplete="off"
              required={index === 0}
              value={number}
              onKeyDown={onEnter}
              onInput={({ currentTarget }) => setNumbers(numbers.with(index, currentTarget.value))}
            />
          </div>
        ))}
        <div class="row">
          <button class="button primary" aria-disabled={isBusy}>
            {text.shipParcels({ count: Math.max(1, enteredNumbers.length) })}
          </button>
          <button class="button" type="button" onClick={() => setNumbers([...numbers, ""])}>
            {text.anotherParcel}
          </button>
          <Next waiting={waiting} after={order} label={text.shipLater} />
        </div>
      </form>
    </>
  );
}

/** Says why bottles that may already be picked must not leave the shop. */
function stopOf({ status, hold, actions: { pack } }: Order) {
  if (status === "CANCELLED") return text.cancelledMeanwhile;
  if (hold && status === "PREPARING") return text.holdReasons[hold];
  // Another order of the box is on hold.
  if (isBlockedBy(pack, "ORDER_ON_HOLD")) return text.problems.ORDER_ON_HOLD;
  return isBlockedBy(pack, "OWN_ORDER") ? text.problems.OWN_ORDER : undefined;
}

/** Explains why there is nothing to pack, and links to the next order. */
function Outcome({ order }: { order: Order }) {
  const waiting = useWaiting();
  const stop = stopOf(order);
  return (
    <>
      <p class={`notice ${stop ? "danger" : "success"}`} role={stop ? "alert" : "status"}>
        {stop ?? text.orderIs({ id: shortId(order.id), state: stateOf(order) })}
      </p>
      {order.shipment && <Parcels of={order.shipment} />}
      <Skipped waiting={waiting} after={order} />
      <div class="row">
        <Next waiting={waiting} after={order} label={text.nextOrder} look="primary" />
      </div>
      <ScanField label={text.scanSlip} isFocused />
    </>
  );
}

type Queue = { waiting: Order[] | undefined; after: Order };

const useWaiting = () => useLoaded(WAITING).data?.content;

/**
 * The ids of all orders that were waiting to be packed at some time since this document was opened.
 */
const seen = new Set<string>();

/**
 * Names the waiting orders that have since been cancelled. Otherwise "Next order" would skip them
 * without telling staff.
 */
function Skipped({ waiting, after }: Queue) {
  if (!waiting) return null;
  const gone = [...seen].filter((id) => id !== after.id && !waiting.some((it) => it.id === id));
  waiting.forEach(({ id }) => seen.add(id));
  return (
    <>
      {gone.map((id) => (
        <IfCancelled key={id} id={id} />
      ))}
    </>
  );
}

function IfCancelled({ id }: { id: string }) {
  const { data: order } = useLoaded(apiPath("/api/orders/{id}", { id }));
  if (order && order.status !== "CANCELLED" && order.status !== "PREPARING") seen.delete(id);
  return order?.status === "CANCELLED" ? (
    <p class="notice warning">{text.skipped({ order: shortId(id) })}</p>
  ) : null;
}

function Next({ waiting, after, label, look = "" }: Queue & { label: string; look?: string }) {
  if (!waiting) return null;
  const next = nextOf(waiting, after);
  return (
    <a class={`button ${look}`} href={next ? benchOf(next) : paths.packing}>
      {next ? label : text.noOtherOrder}
    </a>
  );
}
