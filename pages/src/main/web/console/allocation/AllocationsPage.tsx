import { apiPath } from "../../common/apiPath";
import { now } from "../../common/clock";
import { Failure } from "../../common/Failure";
import { Field, fieldsOf } from "../../common/Field";
import { day, number, time } from "../../common/format";
import { instantOf, minuteOf } from "../typedTime";
import { postOnce } from "../../common/postOnce";
import { go } from "../../common/router";
import { get } from "../../common/session";
import { useAction } from "../../common/useAction";
import type { Allocation } from "../api";
import { Board } from "../Board";
import { WineChoice } from "../stock/WineChoice";
import { amountOf, MoneyField } from "../MoneyField";
import { Rows } from "../Rows";
import { Section } from "../Section";
import { text } from "../text";
import { LeftoverChoice, leftoverOf } from "./LeftoverChoice";
import { titleOf } from "../../common/wineTexts";
import { MessageField } from "./MessageField";

const A_WEEK = 7 * 86_400_000;

const LOOKS: Partial<Record<Allocation["status"], string>> = {
  SHORT: "danger",
  OPEN: "success",
  KEPT: "warning",
  CLOSED: "ended",
};

export const AllocationState = ({ of: { status, totals } }: { of: Allocation }) =>
  status === "OPEN" && totals?.customers === 0 ? (
    <span class="badge warning">{text.allocation.noList}</span>
  ) : (
    <span class={`badge ${LOOKS[status] ?? ""}`}>{text.allocation.states[status]}</span>
  );

export function AllocationsPage() {
  return (
    <Board title={text.areas.allocations}>
      <Rows
        title={text.areas.allocations}
        span={8}
        path={apiPath("/api/allocations", { size: 25 })}
        idOf={({ id }) => id}
        columns={[
          {
            title: text.name,
            cell: ({ id, name }) => <a href={`/console/allocations/${id}`}>{name}</a>,
          },
          { title: text.state, cell: (it) => <AllocationState of={it} /> },
          { title: text.allocation.until, cell: ({ endsAt }) => `${day(endsAt)} ${time(endsAt)}` },
          { title: text.bottles, cell: ({ quantity }) => number(quantity), isAmount: true },
        ]}
        none={text.allocation.none}
        isPaged
      />
      <Section title={text.allocation.plan} span={4}>
        <Plan />
      </Section>
    </Board>
  );
}

function Plan() {
  const { isBusy, problem, run } = useAction();
  const words = text.allocation;
  const plan = async (fields: Record<string, string>) => {
    const { name, productId = "", quantity, price, startsAt, endsAt, leftover, message } = fields;
    const { id } = await postOnce("/api/events", {
      kind: "ALLOCATION",
      name: name || titleOf(await get(apiPath("/api/products/{id}", { id: productId }))),
      productId,
      quantity: Number(quantity),
      ...(price && { price: amountOf(price) }),
      // The time is cut to the minute, so that a repeated request has the same body and keeps its
      // idempotency key.
      startsAt: instantOf(startsAt || minuteOf(new Date(now()).toISOString())),
      endsAt: instantOf(endsAt!),
      leftover: leftoverOf(leftover!),
      ...(message && { message }),
    });
    go(`/console/allocations/${id}`);
  };
  const inAWeek = `${minuteOf(new Date(now() + A_WEEK).toISOString()).slice(0, 10)}T18:00`;
  return (
    <form
      class="stack"
      onSubmit={(event) => {
        const fields = fieldsOf(event);
        void run(() => plan(fields));
      }}
    >
      <p class="soft">{words.planDetail}</p>
      <WineChoice chosen={undefined} />
      <Field name="quantity" type="number" min={1} label={text.bottles} required />
      <MoneyField name="price" min={1} label={text.price} hint={text.priceHint} />
      <Field
        name="endsAt"
        type="datetime-local"
        label={words.until}
        defaultValue={inAWeek}
        required
      />
      <LeftoverChoice />
      <Field name="startsAt" type="datetime-local" label={words.start} hint={words.startHint} />
      <Field name="name" label={text.name} hint={words.nameHint} maxLength={200} />
      <MessageField />
      <Failure of={problem} />
      <button class="button primary" aria-disabled={isBusy}>
        {words.next}
      </button>
    </form>
  );
}
