import type { ComponentChildren } from "preact";
import type { Api } from "../../common/api";
import { apiPath, type ApiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { day, money } from "../../common/format";
import { useQuery } from "../../common/router";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { orderedTitleOf } from "../../common/wineTexts";
import { Board } from "../Board";
import { Chart } from "../Chart";
import { download } from "../download";
import { Figure } from "../Fact";
import paths from "../paths.json";
import { Section } from "../Section";
import { may, type Area } from "../staff";
import { text } from "../text";
import { last30Days, Period, type Days } from "./Period";
import { Ranking } from "./Ranking";

type Report = Api["SalesReport"];

const words = text.report;

/** What was sold in a period, or what one release or allocation has earned since it began. */
export function SalesReportPage() {
  const [query, change] = useQuery();
  const [saleId, from, until] = ["saleId", "from", "until"].map((name) => query.get(name));
  const days = from && until ? { from, until } : last30Days();
  const path = apiPath("/api/reports/sales", saleId ? { saleId } : days);
  // The key keeps the figures of the previous period from being shown while the next ones load.
  return <Sales key={path} path={path} days={saleId ? undefined : days} choose={change} />;
}

type Props = {
  path: ApiPath<"/api/reports/sales">;
  days: Days | undefined;
  choose: (days: Days) => void;
};

function Sales({ path, days, choose }: Props) {
  const { data: report, problem, isUnavailable } = useLoaded(path);
  const saving = useAction();
  const save = () => download(path, days ? `sales-${days.from}-${days.until}.xlsx` : "sales.xlsx");
  const isEmpty = report?.counts.customers === 0;
  return (
    <Board
      title={report?.sale ? words.titleOf({ sale: report.sale.name }) : text.areas.salesReport}
      aside={
        <>
          {!days && <a href={paths.salesReport}>{words.allSales}</a>}
          {report && (
            <button
              class="button"
              type="button"
              aria-disabled={saving.isBusy}
              onClick={() => void saving.run(save)}
            >
              {words.download}
            </button>
          )}
        </>
      }
    >
      {days && (
        <Section title={words.period}>
          <Period days={days} onChoose={choose} />
        </Section>
      )}
      <Section title={words.total}>
        {days && problem?.status === 400 ? (
          <p class="notice danger" role="alert">
            {words.badPeriod}
          </p>
        ) : (
          <Failure of={problem ?? saving.problem} />
        )}
        {isUnavailable && <p class="notice warning">{text.serviceUnavailable}</p>}
        {!report && !problem && <p aria-busy="true">…</p>}
        {report && (isEmpty ? <p>{words.nothing}</p> : <Total of={report.total} />)}
        <p class="soft">{words.rule}</p>
      </Section>
      {report && !isEmpty && <Details of={report} />}
    </Board>
  );
}

const Total = ({ of: total }: { of: Api["SalesFigures"] }) => (
  <dl class="stats sales-total">
    {(["gross", "net", "vat", "paid", "returned"] as const).map((it) => (
      <Figure name={words[it]} value={money(total[it])} />
    ))}
    {(["orders", "bottles"] as const).map((it) => (
      <Figure name={words[it]} value={total[it]} />
    ))}
  </dl>
);

function Details({ of: report }: { of: Report }) {
  const { days, wines, customers, sales, methods, counts } = report;
  const values = days.map(({ figures }) => figures.gross);
  return (
    <>
      <Section title={words.perDay}>
        <Chart
          at={days.map(({ startsAt }) => startsAt)}
          series={[{ label: words.gross, values, colour: 1 }]}
          time={day}
          format={money}
          labelsBars
        />
      </Section>
      <Ranking
        title={words.byWine}
        subject={words.wine}
        count={counts.wines}
        rows={wines.map((it) => ({
          name: link("stock", it.productId, orderedTitleOf(it)),
          detail: it.sku,
          figures: it.figures,
        }))}
        rest={[
          { name: words.delivery, figures: report.delivery },
          { name: words.other, figures: report.other },
        ]}
      />
      {!report.sale && (
        <Ranking
          title={words.byRelease}
          subject={words.release}
          count={counts.sales}
          rows={sales.map(({ sale, figures }) => ({
            name: <a href={`${paths.salesReport}?saleId=${sale.saleId}`}>{sale.name}</a>,
            figures,
          }))}
          rest={[{ name: words.outsideSales, figures: report.outsideSales }]}
        />
      )}
      {methods.some(({ method }) => method !== "PROVIDER") && (
        <Ranking
          title={words.byMethod}
          subject={words.method}
          count={methods.length}
          rows={methods.map(({ method, figures }) => ({
            name: text.settings.methods.names[method],
            figures,
          }))}
        />
      )}
      <Ranking
        title={words.byCustomer}
        subject={words.customer}
        count={counts.customers}
        rows={customers.map((it) => ({
          name: link("customers", it.customerId, it.name ?? words.formerCustomer),
          detail: it.email,
          figures: it.figures,
        }))}
      />
    </>
  );
}

/** Links to the page of a wine or a customer, if the user's role can use it. */
const link = (area: Area, id: string, name: ComponentChildren) =>
  may(area) ? <a href={`${paths[area]}/${id}`}>{name}</a> : name;
