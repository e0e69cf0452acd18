import type { Sale, Api, PageOf } from "../common/api";
import { apiPath } from "../common/apiPath";
import { now } from "../common/clock";
import { deadline, longDay, money, number } from "../common/format";
import { byDeadline, deadlineText } from "../common/nextDeadline";
import { CURRENT_SALES, itemsOf } from "../common/sales";
import { useLoaded, type Loaded } from "../common/useLoaded";
import type { Today } from "./api";
import { Board } from "./Board";
import { Figure } from "./Fact";
import { useMoneyTasks, usePaymentIssues } from "./order/PaymentsPage";
import { useInvoiceTasks } from "./invoice/InvoicesPage";
import { OnceLoaded } from "./OnceLoaded";
import paths from "./paths.json";
import { SaleState } from "./release/SaleState";
import { sumOf } from "./release/sumOf";
import { Rows } from "./Rows";
import { Section } from "./Section";
import { may, mayCall } from "./staff";
import { useSystem, verdictOn } from "./SystemPage";
import { text } from "./text";
import { titleOf } from "../common/wineTexts";

const every = (pollInterval: number) => () => pollInterval;
const words = text.today;

/** The first page: what was sold, and what staff have to do. */
export function TodayPage() {
  const today = useLoaded("/api/today", every(10_000));
  const sales = useLoaded(CURRENT_SALES, every(10_000));
  return (
    <Board
      title={text.areas.overview}
      aside={<span class="soft">{longDay(now())}</span>}
      action={<MainAction />}
    >
      {may("system") ? (
        <SystemLine />
      ) : (
        <p class={today.isUnavailable ? "notice warning" : "soft"}>
          {today.isUnavailable ? text.unavailable : today.data ? words.shopIsUp : text.checking}
        </p>
      )}
      <Sales today={today.data} />
      <ToPack orders={today.data?.inShop} />
      <ToDecide sales={sales} />
      <NextSales sales={sales.data?.content} />
      {may("stock") && <LowStock />}
    </Board>
  );
}

/** Leads to the work that the user's role does most. */
function MainAction() {
  const [href, label] = may("sales")
    ? [paths.newSale, text.planSale]
    : may("customers")
      ? [paths.customers, words.findCustomer]
      : [paths.packing, text.startPacking];
  return (
    <a class="button primary" href={href}>
      {label}
    </a>
  );
}

function SystemLine() {
  const { isLoaded, issues } = useSystem();
  return (
    <p class={issues.length > 0 ? "notice warning" : "soft"}>
      <a href={paths.system}>
        {text.areas.system}
        {text.colon} {isLoaded ? verdictOn(issues) : text.checking}
      </a>
    </p>
  );
}

const Sales = ({ today }: { today: Today | undefined }) => (
  <Section
    title={words.sales}
    span={4}
    aside={may("payments") && <a href={paths.payments}>{text.accounts}</a>}
  >
    {today && (
      <>
        <dl class="stats">
          <Figure
            name={words.paidFor({ orders: today.sales.orders })}
            value={money(today.sales.paid)}
          />
        </dl>
        {today.sales.returned !== 0 && (
          <p>{words.returned({ amount: money(today.sales.returned) })}</p>
        )}
        <p class="soft">
          {words.yesterday({ amount: money(today.yesterday.paid), orders: today.yesterday.orders })}
        </p>
      </>
    )}
  </Section>
);

const ToPack = ({ orders }: { orders: Today["inShop"] | undefined }) => (
  <Section title={words.toPack} span={4} aside={<a href={paths.packing}>{words.startPacking}</a>}>
    {orders && (
      <>
        <dl class="stats">
          <Figure name={text.orderStates.PREPARING} value={orders.toPack} />
          {orders.packed > 0 && <Figure name={words.packed} value={orders.packed} />}
          {orders.ready > 0 && <Figure name={text.orderStates.READY} value={orders.ready} />}
        </dl>
        {orders.oldestPaidAt && <p>{words.oldest({ at: deadline(orders.oldestPaidAt) })}</p>}
        {orders.onHold > 0 && <p>{words.onHold({ orders: orders.onHold })}</p>}
      </>
    )}
  </Section>
);

/** Lists what is waiting for a decision by staff, limited to what this user's role can decide. */
function ToDecide({ sales }: { sales: Loaded<PageOf<Sale>> }) {
  const pollInterval = every(15_000);
  const withdrawals = useLoaded(
    apiPath("/api/returns", { dispatched: true, size: 1 }),
    pollInterval,
  );
  const withdrawalsInShop = useLoaded(
    apiPath("/api/returns", { dispatched: false, size: 1 }),
    pollInterval,
  );
  const statements = useLoaded(
    mayCall("GET /api/withdrawal-statements")
      ? apiPath("/api/withdrawal-statements", { size: 1 })
      : undefined,
    pollInterval,
  );
  const shortages = useLoaded("/api/products/shortages", pollInterval);
  const differences = useLoaded(
    may("audit") ? apiPath("/api/payments/differences", { size: 1 }) : undefined,
    pollInterval,
  );
  const emails = useLoaded(
    may("emails") ? apiPath("/api/notifications", { status: "FAILED", size: 1 }) : undefined,
    pollInterval,
  );
  const allocations = useLoaded(
    may("allocations") ? apiPath("/api/allocations", { size: 100 }) : undefined,
    pollInterval,
  );
  const webhooks = useLoaded(may("integrations") ? "/api/webhooks" : undefined, pollInterval);
  const settings = useLoaded(may("orderSettings") ? "/api/settings" : undefined);
  const payments = usePaymentIssues();

  const areas = [useMoneyTasks(), useInvoiceTasks()];

  const items = areas.flatMap(({ links }) => links);
  const count = (
    { data }: Loaded<{ page: Api["Page"] }>,
    href: string,
    label: (values: { count: number }) => string,
  ) => {
    if (data?.page.totalElements) items.push([href, label({ count: data.page.totalElements })]);
  };
  if (payments.issues.length > 0) items.push([paths.payments, payments.issues.join(", ")]);
  count(differences, paths.audit, words.differences);
  count(statements, paths.withdrawals, text.withdrawalStatements.count);
  count(withdrawals, paths.withdrawals, words.withdrawals);
  count(withdrawalsInShop, paths.withdrawals, words.withdrawalsInShop);
  if (shortages.data?.length) {
    items.push([paths.pos, text.pos.winesShort({ count: shortages.data.length })]);
  }
  for (const sale of may("sales") ? (sales.data?.content ?? []) : []) {
    const { id, name, status, ballot } = sale;
    const href = `${paths.sales}/${id}`;
    if (status === "PAUSED") items.push([href, words.paused({ name })]);
    if (status === "CLOSED") continue;
    if (itemsOf(sale).some((it) => it.missing)) items.push([href, words.short({ name })]);
    if (ballot?.stage === "REVIEW" || ballot?.stage === "AWAITING_BEACON") {
      items.push([href, `${name}${text.colon} ${text.ballot.stages[ballot.stage]}`]);
    }
  }
  for (const allocation of allocations.data?.content ?? []) {
    const { id, name } = allocation;
    const wines = itemsOf(allocation);
    const href = `${paths.allocations}/${id}`;
    if (wines.some((it) => it.status === "SHORT")) items.push([href, words.short({ name })]);
    if (wines.some((it) => it.status === "KEPT")) items.push([href, words.kept({ name })]);
  }
  count(emails, `${paths.emails}?status=FAILED`, text.emailsFailed);
  for (const { id, name, active, suspended, needsAttention } of webhooks.data ?? []) {
    if (!needsAttention) continue;
    const failure = active ? words.webhookFailing : words.webhookOff;
    items.push([
      `/console/webhooks/${id}`,
      (suspended ? words.webhookSuspended : failure)({ name }),
    ]);
  }
  if (settings.data?.settings.paymentMethods.accountSuspended)
    items.push([paths.orderSettings, words.accountSuspended]);

  const sources = [
    ...[...areas, payments].flatMap((it) => it.sources),
    sales,
    settings,
    withdrawals,
    withdrawalsInShop,
    statements,
    shortages,
    differences,
    emails,
    allocations,
    webhooks,
  ];
  // A link keeps its target and its focus while other tasks appear and its own count changes.
  const keyOf = (href: string, index: number) =>
    `${href} ${items.slice(0, index).filter(([earlier]) => earlier === href).length}`;
  return (
    <Section title={words.toDecide} span={4}>
      <ul class="decisions">
        {items.map(([href, label], index) => (
          <li key={keyOf(href, index)}>
            <a href={href}>{label}</a>
          </li>
        ))}
      </ul>
      <OnceLoaded all={sources}>
        {items.length === 0 && <p class="soft">{words.nothingToDecide}</p>}
      </OnceLoaded>
    </Section>
  );
}

function LowStock() {
  const supplier = useLoaded(apiPath("/api/replenishments", { size: 100 }), () => 30_000);
  const orderedFor = (id: string) =>
    supplier.data?.content.find(
      ({ productId, status }) => productId === id && status !== "FULFILLED",
    );
  return (
    <Rows
      title={text.lowStock}
      span={6}
      path={apiPath("/api/products", { forSale: true, sort: "available", size: 5 })}
      isTop
      idOf={({ id }) => id}
      columns={[
        {
          title: text.wine,
          cell: (wine) => <a href={`/console/stock/${wine.id}`}>{titleOf(wine)}</a>,
        },
        { title: text.left, cell: ({ available }) => number(available), isAmount: true },
        { title: text.backorders, cell: ({ waiting }) => number(waiting), isAmount: true },
        {
          title: text.supplierOrders,
          cell: ({ id }) => {
            const order = orderedFor(id);
            return order
              ? text.supplierOrder({
                  units: order.quantity,
                  state: text.supplierStates[order.status],
                })
              : "–";
          },
        },
      ]}
      none={text.noWines}
      aside={<a href="/console/stock">{text.all}</a>}
    />
  );
}

function NextSales({ sales }: { sales: Sale[] | undefined }) {
  const coming = byDeadline(sales ?? []);
  return (
    <Section
      title={text.nextSales}
      span={6}
      aside={may("sales") && <a href="/console/sales">{text.all}</a>}
    >
      <ul class="stack">
        {coming.map(({ sale, deadline: next }) => (
          <li class="row">
            {may("sales") ? <a href={`/console/sales/${sale.id}`}>{sale.name}</a> : sale.name}
            <SaleState of={sale} />
            <span>{deadlineText(next)}</span>
            <span class="soft">
              {text.leftOf({
                left: sumOf(itemsOf(sale), "remaining"),
                all: sumOf(itemsOf(sale), "quantity"),
              })}
            </span>
          </li>
        ))}
      </ul>
      {sales && coming.length === 0 && <p class="soft">{text.noSales}</p>}
    </Section>
  );
}
