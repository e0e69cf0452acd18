import { useState } from "preact/hooks";
import type { Order } from "../../common/api";
import { apiPath, atPage } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { fieldsOf } from "../../common/Field";
import { Parcels } from "../../common/Parcels";
import { retryWhenLimited } from "../../common/retryWhenLimited";
import { useQuery } from "../../common/router";
import { SearchForm } from "../../common/SearchForm";
import { RejectedError, type Problem } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { Board } from "../Board";
import { Rows } from "../Rows";
import { Since } from "../Since";
import { text } from "../text";
import { DeliveryDateField } from "./DeliveryDateField";
import { Destination } from "./Destination";
import { OrderLink, shortId } from "./OrdersPage";
import { recordDelivery } from "./takeStep";
import { useOrderSearch } from "./useOrderSearch";

const POLL_MILLIS = 5_000;

const isAboutOrder = ({ status, code }: Problem) =>
  status === 400 || status === 409 || code === "OWN_ORDER";

/** The date is the request's only input, so an invalid request has a date that the order rules out. */
const Rejection = ({ of: problem }: { of: Problem | undefined }) =>
  problem?.status === 400 ? (
    <p class="notice danger" role="alert">
      {text.impossibleDeliveryDate}
    </p>
  ) : (
    <Failure of={problem} />
  );

/** The shipped orders, oldest first. Staff tick those that have arrived and record them together. */
export function DeliveriesPage() {
  const search = {
    scope: "all",
    status: "SHIPPING",
    refunded: false,
    ...useOrderSearch(),
  } as const;
  const [query] = useQuery();
  const path = apiPath("/api/orders", { ...search, size: 50, exactTotal: false });
  const list = useLoaded(atPage(path, Number(query.get("page"))), () => POLL_MILLIS);
  const [ticked, setTicked] = useState<string[]>([]);
  const [delivered, setDelivered] = useState<string[]>([]);
  const [rejections, setRejections] = useState<Record<string, Problem>>({});
  const [successMessage, setSuccessMessage] = useState("");
  const { isBusy, problem, run } = useAction();
  const open = (list.data?.content ?? [])
    .map(({ id }) => id)
    .filter((id) => !delivered.includes(id));
  // An order that a later search hides is not recorded, although it is still ticked.
  const chosen = open.filter((id) => ticked.includes(id));
  const isAllChosen = open.length > 0 && chosen.length === open.length;

  /** A rejected order shows the reason in its row, and does not stop the others. */
  const record = async (id: string, deliveredOn: string) => {
    try {
      await retryWhenLimited(() => recordDelivery(id, deliveredOn));
      setDelivered((before) => [...before, id]);
      return true;
    } catch (error) {
      if (!(error instanceof RejectedError) || !isAboutOrder(error.problem)) throw error;
      setRejections((before) => ({ ...before, [id]: error.problem }));
      return false;
    }
  };
  const recordChosen = async (deliveredOn: string) => {
    setSuccessMessage("");
    setRejections({});
    let count = 0;
    for (const id of chosen) if (await record(id, deliveredOn)) count++;
    setTicked([]);
    setSuccessMessage(text.deliveriesRecorded({ count }));
  };
  const submit = (event: SubmitEvent) => {
    const { deliveredOn } = fieldsOf<"deliveredOn">(event);
    if (chosen.length > 0) void run(() => recordChosen(deliveredOn));
  };
  const choice = ({ id }: Order) =>
    delivered.includes(id) ? (
      <span class="badge success">{text.orderStates.DELIVERED}</span>
    ) : (
      <>
        <label class="check">
          <input
            type="checkbox"
            checked={chosen.includes(id)}
            disabled={!open.includes(id)}
            onChange={({ currentTarget }) =>
              setTicked(currentTarget.checked ? [...ticked, id] : ticked.filter((it) => it !== id))
            }
          />
          <span class="visually-hidden">{text.hasArrived({ order: shortId(id) })}</span>
        </label>
        <Rejection of={rejections[id]} />
      </>
    );
  return (
    <Board title={text.areas.deliveries}>
      <SearchForm label={text.find} hint={text.findParcel} />
      <form class="row inline-fields" onSubmit={submit}>
        <label class="check">
          <input
            type="checkbox"
            checked={isAllChosen}
            onChange={() => setTicked(isAllChosen ? [] : open)}
          />
          <span>{text.selectPage}</span>
        </label>
        <DeliveryDateField />
        <button class="button primary" aria-disabled={isBusy || chosen.length === 0}>
          {text.recordDeliveries({ count: chosen.length })}
        </button>
        <span role="status">{successMessage}</span>
        <Failure of={problem} />
      </form>
      <Rows
        title={text.inTransit}
        path={path}
        loaded={list}
        idOf={({ id }) => id}
        columns={[
          { title: text.arrived, cell: choice },
          { title: text.order, cell: ({ id }) => <OrderLink id={id} /> },
          { title: text.goesTo, cell: (order) => <Destination order={order} /> },
          { title: text.parcels, cell: ({ shipment }) => shipment && <Parcels of={shipment} /> },
          { title: text.placed, cell: ({ placedAt }) => <Since at={placedAt} />, isAmount: true },
        ]}
        none={text.noneInTransit}
        isPaged
      />
    </Board>
  );
}
