import { Fragment } from "preact";
import type { Sale } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Field, type Fields } from "../../common/Field";
import { day, money, number, time } from "../../common/format";
import { deadlineText, nextDeadline } from "../../common/nextDeadline";
import { itemsOf } from "../../common/sales";
import { call } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { titleOf } from "../../common/wineTexts";
import { Action } from "../Action";
import type { SaleItem } from "../api";
import { Figure } from "../Fact";
import paths from "../paths.json";
import { Runbook } from "../Runbook";
import { Section } from "../Section";
import { CaseNotice } from "../stock/CaseNotice";
import { Amount } from "../stock/WineFields";
import { text } from "../text";
import { CancellationProgress, CancelWine } from "./CancelSale";
import { Holders } from "./Entries";
import { SaleState } from "./SaleState";
import { ItemActions, ItemTable } from "./ItemTable";
import { useWine } from "./useWine";
import { AllocationRequests } from "./AllocationRequests";
import { WriteOff } from "./WriteOff";

type Props = { sale: Sale; item: SaleItem };
type ActionProps = Props & { reload: () => Promise<void> };

/** The wines of a release or a ballot, and the figures and customers of the chosen one. */
export function SaleItems({ sale, item, choose }: Props & { choose: (productId: string) => void }) {
  const { id, ballot } = sale;
  const { productId } = item;
  return (
    <>
      <ItemTable
        items={itemsOf(sale)}
        chosen={item}
        choose={choose}
        stateOf={(it) => <SaleState of={{ ...it, ...(ballot && { ballot }) }} />}
        figures={[
          [text.price, ({ price }) => (price ? money(price) : text.offer.listPrice)],
          [text.perCustomer, (it) => number(it.perCustomer)],
          [text.left, (it) => `${number(it.remaining)} / ${number(it.quantity)}`],
          ...(ballot ? [] : [[text.onWaitlist, (it: SaleItem) => number(it.waiting)] as const]),
        ]}
      />
      {/* The key empties the forms, so that nothing that was typed for one wine changes another. */}
      <Fragment key={productId}>
        {item.cancellationMessage && !sale.cancellationMessage && (
          <CancellationProgress of={id} productId={productId} />
        )}
        <Bottles sale={sale} item={item} />
        {item.status !== "SCHEDULED" && !ballot && (
          <>
            <AllocationRequests of={id} item={item} />
            <Holders of={id} productId={productId} />
          </>
        )}
      </Fragment>
    </>
  );
}

function Bottles({ sale, item }: Props) {
  const { id, ballot, startsAt, minimumBottles } = sale;
  const { productId } = item;
  const wine = useWine(productId);
  const counted = useLoaded(
    item.status === "SCHEDULED" || ballot
      ? undefined
      : apiPath("/api/sales/{id}/audit", { id, productId }),
    () => 2_000,
  ).data?.database;
  // Requests are granted after the end, from bottles that the release no longer counts.
  const granted = useLoaded(
    item.status === "CLOSED" && !ballot
      ? apiPath("/api/sales/{id}/grants/totals", { id, productId })
      : undefined,
    () => 2_000,
  ).data;
  return (
    <Section title={wine && itemsOf(sale).length > 1 ? titleOf(wine) : text.bottles}>
      <dl class="stats">
        <Figure name={text.left} value={item.remaining} />
        <Figure name={text.ofBottles} value={item.quantity} />
        {counted && <Figure name={text.sides.held} value={counted.held + (granted?.unpaid ?? 0)} />}
        {counted && <Figure name={text.sides.sold} value={counted.sold + (granted?.paid ?? 0)} />}
        {!ballot && <Figure name={text.onWaitlist} value={item.waiting} />}
      </dl>
      <p class="soft">
        {wine && (
          <>
            <a href={`${paths.stock}/${wine.id}`}>{titleOf(wine)}</a>,{" "}
            {money(item.price ?? wine.price)}. {text.perCustomer}
            {text.colon} {item.perCustomer}.{" "}
          </>
        )}
        {!!minimumBottles && text.offer.minimumIs({ bottles: minimumBottles })}{" "}
        {text.opensAt({ day: day(startsAt), at: time(startsAt) })}{" "}
        {item.status !== "CLOSED" && deadlineText(nextDeadline({ ...sale, status: "OPEN" }))}
      </p>
      <CaseNotice of={wine} />
      {item.missing && <p class="notice danger">{text.missing({ units: item.missing })}</p>}
      {sale.reason && !itemsOf(sale).some((it) => it.missing) && (
        <Runbook section="release-not-open" />
      )}
    </Section>
  );
}

export const SaleItemActions = ({ sale, item, reload }: ActionProps) => (
  <ItemActions items={itemsOf(sale)} chosen={item}>
    {item.status !== "CLOSED" && <Changes sale={sale} item={item} reload={reload} />}
    {itemsOf(sale).length > 1 && !item.cancellationMessage && (
      <CancelWine of={sale.id} productId={item.productId} reload={reload} />
    )}
  </ItemActions>
);

function Changes({
  sale: { id, ballot },
  item: { productId, quantity, status },
  reload,
}: ActionProps) {
  const receive = async ({ received, reference }: Fields<"received" | "reference">) => {
    const body = { quantity: Number(received), reference, saleId: id };
    await call("POST", apiPath("/api/products/{id}/receipts", { id: productId }), { body });
  };
  const resize = async ({ total }: Fields<"total">) => {
    const body = { quantity: Number(total) };
    await call("PATCH", apiPath("/api/sales/{id}", { id, productId }), { body });
    await reload();
  };
  return (
    <>
      <Action
        title={text.receiveForSale}
        button={text.receiveNow}
        successMessage={text.received}
        isCumulative
        action={receive}
      >
        <p class="soft">{text.receiveForSaleDetail}</p>
        <Amount name="received" label={text.bottlesReceived} isRequired />
        <Field name="reference" label={text.reference} hint={text.referenceHint} required />
      </Action>
      <Action
        title={text.offer.resize}
        button={text.save}
        successMessage={text.saved}
        action={resize}
      >
        <Field
          key={quantity}
          name="total"
          type="number"
          label={text.offer.total}
          hint={ballot ? text.ballot.bottlesHint : text.moreBottlesHint}
          min={1}
          defaultValue={String(quantity)}
          required
        />
      </Action>
      {status !== "SCHEDULED" && <WriteOff of={id} productId={productId} reload={reload} />}
    </>
  );
}
