import { Fragment } from "preact";
import { useState } from "preact/hooks";
import type { Api, Wine } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Field, type Fields } from "../../common/Field";
import { money, number } from "../../common/format";
import { sizeOf } from "../../common/pictures";
import { postOnce } from "../../common/postOnce";
import { call } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { messages } from "../../messages";
import type { Stock } from "../api";
import { PosSale } from "../pos/PosSale";
import { CustomerName } from "../customer/CustomerName";
import { DeleteButton } from "../DeleteButton";
import { Fact } from "../Fact";
import { OrderLink } from "../order/OrdersPage";
import paths from "../paths.json";
import { Rows } from "../Rows";
import { Section } from "../Section";
import { Since } from "../Since";
import { may, mayCall } from "../staff";
import { text } from "../text";
import { Replenishments } from "./StockPage";
import { Amount, editsOf, WineFields } from "./WineFields";
import { WinePhoto } from "./WinePhoto";
import { WineStatus } from "./WineStatus";
import { termsOf, titleOf } from "../../common/wineTexts";
import { Action, MoreActions } from "../Action";
import { Board, NotLoaded } from "../Board";
import { CaseNotice } from "./CaseNotice";
import { FoodNotice } from "./FoodNotice";

export function WinePage({ id }: { id: string }) {
  const path = apiPath("/api/products/{id}", { id });
  const wine = useLoaded(path);
  const stock = useLoaded(apiPath("/api/products/{id}/stock", { id }), () => 5_000);
  const terms = useLoaded("/api/products/terms").data;
  const [openOrders, setOpenOrders] = useState<string[]>([]);
  if (wine.problem) return <NotLoaded problem={wine.problem} />;
  if (!wine.data) return <main id="main" class="page" aria-busy="true" />;

  const title = titleOf(wine.data);
  const { status, featured, forSale } = wine.data;
  const change = async (body: Api["ProductChange"]) => {
    const changed = await call("PATCH", path, { body });
    setOpenOrders(changed.openOrders ?? []);
    await wine.reload();
  };
  const mayEdit = mayCall("PATCH /api/products/{id}");
  const main = !mayEdit ? "receive" : status === "DRAFT" ? "list" : "edit";
  const actions = {
    edit: mayEdit && (
      <Action
        title={text.editWine}
        isMain={main === "edit"}
        isWide
        button={text.save}
        successMessage={text.saved}
        action={async (fields, before) => {
          await call("PATCH", path, { body: editsOf(fields, before) });
          await wine.reload();
        }}
      >
        <WineFields wine={wine.data} terms={terms} />
      </Action>
    ),
    receive: (
      <Action
        title={text.receive}
        isMain={main === "receive"}
        button={text.receiveNow}
        successMessage={text.received}
        isCumulative
        action={async ({ quantity, reference }: Fields<"quantity" | "reference">) => {
          const body = { quantity: Number(quantity), reference };
          await call("POST", apiPath("/api/products/{id}/receipts", { id }), { body });
          await stock.reload();
        }}
      >
        <Amount name="quantity" label={text.bottles} isRequired />
        <Field name="reference" label={text.reference} hint={text.referenceHint} required />
      </Action>
    ),
    list: mayEdit && (
      <Action
        title={status === "PUBLISHED" ? text.listing.hideOrFeature : text.listing.changeStatus}
        isMain={main === "list"}
        button={text.save}
        successMessage={text.saved}
        action={(fields: Fields<"status" | "featured">) =>
          change({ status: fields.status as Wine["status"], featured: !!fields.featured })
        }
      >
        {(["PUBLISHED", "DRAFT", "ARCHIVED"] as const).map((it) => (
          <label class="check">
            <input type="radio" name="status" value={it} defaultChecked={it === status} />
            <span>
              <b>{text.listing.statuses[it]}</b>
              <br />
              {text.listing.meanings[it]}
            </span>
          </label>
        ))}
        <label class="check">
          <input type="checkbox" name="featured" defaultChecked={featured} />
          <span>{text.listing.changes.feature}</span>
        </label>
        {status !== "PUBLISHED" && <FoodNotice of={wine.data} />}
      </Action>
    ),
  };
  return (
    <Board
      title={title}
      aside={<WineStatus of={wine.data} />}
      action={
        <>
          <Fragment key={main}>{actions[main]}</Fragment>
          <MoreActions>
            {main !== "edit" && actions.edit}
            {main !== "receive" && actions.receive}
            <PosSale wine={wine.data} reload={stock.reload} />
            <Action
              title={text.correct}
              button={text.correctNow}
              successMessage={text.saved}
              isCumulative
              action={async ({ quantity, reason }: Fields<"quantity" | "reason">) => {
                const body = { quantity: Number(quantity), reason };
                await postOnce(apiPath("/api/products/{id}/corrections", { id }), body);
                await stock.reload();
              }}
            >
              <Field
                name="quantity"
                type="number"
                label={text.bottles}
                hint={text.correctHint}
                required
              />
              <Field name="reason" label={text.reason} maxLength={500} required />
            </Action>

            {may("sales") && status !== "ARCHIVED" && wine.data?.type !== "GOODS" && (
              <a class="button" href={`${paths.newSale}?wine=${id}`}>
                {text.planSale}
              </a>
            )}
            {mayCall("POST /api/products") && wine.data?.type !== "GOODS" && (
              <a class="button" href={`${paths.newWine}?copy=${id}`}>
                {text.nextVintage}
              </a>
            )}
            {main !== "list" && actions.list}
            {mayEdit && status === "PUBLISHED" && (
              <Action
                title={forSale ? text.endSale : text.sellAgain}
                button={forSale ? text.endSale : text.sellAgain}
                isDangerous={forSale}
                action={() => change({ forSale: !forSale })}
              >
                <p>{text.endSaleDetail}</p>
              </Action>
            )}
            {mayEdit && wine.data.priceBefore && (
              <Action
                title={text.hideCut}
                button={text.hideCutNow}
                action={async () => {
                  await call("PATCH", path, { body: { priceBefore: null } });
                  await wine.reload();
                }}
              >
                <p>{text.cutShown({ before: money(wine.data.priceBefore) })}</p>
              </Action>
            )}

            {mayCall("DELETE /api/products/{id}") && (
              <DeleteButton name={title} path={path} detail={text.undo.wine} list={paths.stock} />
            )}
          </MoreActions>
        </>
      }
    >
      {status !== "PUBLISHED" && <p class="soft">{text.listing.meanings[status]}</p>}
      {openOrders.length > 0 && (
        <div class="notice" role="status">
          {text.openOrders}{" "}
          <ul class="row">
            {openOrders.map((order) => (
              <li>
                <OrderLink id={order} />
              </li>
            ))}
          </ul>
        </div>
      )}
      {status !== "ARCHIVED" && <FoodNotice of={wine.data} />}
      <CaseNotice of={wine.data} />
      <Details of={wine.data} />
      {stock.data && <StockBar stock={stock.data} />}
      <Rows
        title={text.ledger}
        span={mayEdit ? 7 : 12}
        path={apiPath("/api/products/{id}/movements", { id, size: 25 })}
        idOf={(movement) => String(movement.id)}
        columns={[
          { title: text.what, cell: ({ kind }) => text.movements[kind] ?? kind },
          {
            title: text.bottles,
            cell: ({ quantity }) => (quantity > 0 ? `+${number(quantity)}` : number(quantity)),
            isAmount: true,
          },
          { title: text.reference, cell: causeOf },
          { title: text.pos.recordedBy, cell: ({ recordedBy }) => recordedBy },
          { title: text.since, cell: ({ at }) => <Since at={at} />, isAmount: true },
        ]}
        none={text.noMovements}
        isPaged
      />
      {mayCall("POST /api/products/{id}/photos") && (
        <WinePhoto wine={wine.data} reload={wine.reload} />
      )}
      <Replenishments of={id} span={12} />
    </Board>
  );
}

function Details({ of: wine }: { of: Wine }) {
  const { facts } = messages.wine;
  const { country, region, grapes } = termsOf(wine);
  return (
    <Section
      title={text.wineDetails}
      span={5}
      aside={<a href={`/products/${wine.id}`}>{text.asCustomersSee}</a>}
    >
      <dl class="facts wrapped">
        <Fact name={text.price}>
          {wine.priceBefore && <s class="soft">{money(wine.priceBefore)}</s>}{" "}
          <b>{money(wine.price)}</b>
        </Fact>
        <Fact name={text.sku}>{wine.sku ? <code>{wine.sku}</code> : "–"}</Fact>
        {wine.barcode && (
          <Fact name={text.barcode}>
            <code>{wine.barcode}</code>
          </Fact>
        )}
        {wine.packSize > 0 && <Fact name={facts.size}>{sizeOf(wine)}</Fact>}
        <Fact name={facts.type}>{messages.types[wine.type]}</Fact>
        <Fact name={facts.from}>{region ? `${country}, ${region}` : country}</Fact>
        {grapes.length > 0 && <Fact name={facts.grapes}>{grapes.join(", ")}</Fact>}
      </dl>
    </Section>
  );
}

/** Only the references of deliveries and tills are written for people. The others are ids. */
function causeOf({ kind, reference, reason }: Api["MovementView"]) {
  if (kind === "SOLD") return <OrderLink id={reference} />;
  if (reference.startsWith("count/")) return text.pos.counted;
  if (reference.startsWith("till/console/")) return undefined;
  if (reference.startsWith("till/day/")) return reference.split("/").slice(2, 4).join(" ");
  if (reference.startsWith("till/")) return reference.slice("till/".length);
  return kind === "RECEIVED" ? reference : reason;
}

/** The order that new bottles wait for. */
function FirstBackorder({ id, stock }: { id: string; stock: Stock }) {
  const order = useLoaded(apiPath("/api/orders/{id}", { id })).data;
  const needed = stock.firstBackorderQuantity!;
  return (
    <p class="notice">
      {text.firstBackorder({ needed, kept: stock.keptForBackorders })} <OrderLink id={id} />
      {order && (
        <>
          {" · "}
          <CustomerName id={order.customerId} />
        </>
      )}
    </p>
  );
}

/** The bottles on hand in one bar, by what they are for. */
function StockBar({ stock }: { stock: Stock }) {
  const parts: [label: string, value: number, colour: number][] = [
    [text.free, stock.onHand - stock.held - stock.keptForBackorders, 1],
    [text.held, stock.held - stock.allotted, 3],
    [text.allotted, stock.allotted, 2],
    [text.keptForBackorders, stock.keptForBackorders, 4],
  ];
  return (
    <Section
      title={text.onHand({ units: stock.onHand })}
      span={7}
      aside={
        <ul class="legend">
          {parts.map(([label, value, colour]) => (
            <li class={`series-${colour}`}>
              {label} <b>{number(value)}</b>
            </li>
          ))}
        </ul>
      }
    >
      <div class="parts" aria-hidden="true">
        {parts.map(([, value, colour]) => (
          <i class={`series-${colour}`} style={{ "--value": value }} />
        ))}
      </div>
      <p class="soft">{text.backorderCount({ orders: stock.waiting })}</p>
      {stock.firstBackorderId && (
        <FirstBackorder key={stock.firstBackorderId} id={stock.firstBackorderId} stock={stock} />
      )}
      {stock.missing > 0 && (
        <p class="notice warning">
          <a href={paths.pos}>{text.pos.missing({ missing: stock.missing })}</a>
        </p>
      )}
      {stock.drift !== 0 && <p class="notice danger">{text.drift({ units: stock.drift })}</p>}
    </Section>
  );
}
