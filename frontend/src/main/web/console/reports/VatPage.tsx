import { countryName } from "../../common/address";
import type { Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { amount, money, number } from "../../common/format";
import { useQuery } from "../../common/router";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { Board, Table } from "../Board";
import { download } from "../download";
import { Figure } from "../Fact";
import { Section } from "../Section";
import { text } from "../text";
import { Period, quarters, thisQuarter, type Days } from "./Period";

const words = text.vatReport;
const AMOUNTS = ["net", "vat", "gross"] as const;

/** Net and VAT by country and rate, and the litres that were sent to each country. */
export function VatPage() {
  const [query, change] = useQuery();
  const [from, until] = ["from", "until"].map((name) => query.get(name));
  const days = from && until ? { from, until } : thisQuarter();
  // The key keeps the figures of the previous period from being shown while the next ones load.
  return <Report key={days.from + days.until} days={days} choose={change} />;
}

function Report({ days, choose }: { days: Days; choose: (days: Days) => void }) {
  const path = apiPath("/api/reports/vat", days);
  const { data: report, problem, isUnavailable } = useLoaded(path);
  const saving = useAction();
  const save = () => download(path, `vat-${days.from}-${days.until}.xlsx`);
  return (
    <Board
      title={text.areas.vat}
      aside={
        report && (
          <button
            class="button"
            type="button"
            aria-disabled={saving.isBusy}
            onClick={() => void saving.run(save)}
          >
            {text.report.download}
          </button>
        )
      }
    >
      <Section title={text.report.period}>
        <Period days={days} usual={quarters()} onChoose={choose} />
      </Section>
      <Section title={words.byRate}>
        {problem?.status === 400 ? (
          <p class="notice danger" role="alert">
            {text.report.badPeriod}
          </p>
        ) : (
          <Failure of={problem ?? saving.problem} />
        )}
        {isUnavailable && <p class="notice warning">{text.serviceUnavailable}</p>}
        {!report && !problem && <p aria-busy="true">…</p>}
        {report && (report.rates.length > 0 ? <Rates of={report} /> : <p>{text.report.nothing}</p>)}
        <p class="soft">{words.rateRule}</p>
      </Section>
      {report && (
        <Section title={words.byCountry}>
          {report.shipments.length > 0 ? (
            <Litres of={report.shipments} />
          ) : (
            <p>{words.nothingSent}</p>
          )}
          <p class="soft">{words.litresRule}</p>
          <p class="notice">{words.excise}</p>
        </Section>
      )}
    </Board>
  );
}

const Headings = ({ figures }: { figures: string[] }) => (
  <thead>
    <tr>
      <th scope="col">{words.country}</th>
      {figures.map((title) => (
        <th scope="col" class="amount">
          {title}
        </th>
      ))}
    </tr>
  </thead>
);

function rateOf({ vatPercent, export: isExport }: Api["VatAtRate"]) {
  if (isExport) return words.export;
  return vatPercent === undefined ? words.noRate : words.percent({ percent: vatPercent });
}

const Rates = ({ of: { total, rates } }: { of: Api["VatReport"] }) => (
  <>
    <dl class="stats sales-total">
      {AMOUNTS.map((it) => (
        <Figure name={text.report[it]} value={money(total[it])} />
      ))}
    </dl>
    <Table label={words.byRate}>
      <Headings figures={[words.rate, ...AMOUNTS.map((it) => text.report[it])]} />
      <tbody>
        {rates.map((row) => (
          <tr>
            <th scope="row">{countryName(row.country)}</th>
            <td class="amount">{rateOf(row)}</td>
            {AMOUNTS.map((it) => (
              <td class="amount">{amount(row.amounts[it])}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </Table>
  </>
);

function Litres({ of: shipments }: { of: Api["CountryShipments"][] }) {
  const count = shipments.reduce((sum, { sent }) => sum + sent.bottlesWithoutSize, 0);
  return (
    <>
      <Table label={words.byCountry}>
        <Headings figures={[text.report.bottles, words.litres, words.litresRefunded]} />
        <tbody>
          {shipments.map(({ country, sent, refunded }) => (
            <tr>
              <th scope="row">{countryName(country)}</th>
              {[sent.bottles, sent.litres, refunded.litres].map((it) => (
                <td class="amount">{number(it)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </Table>
      {count > 0 && <p class="notice warning">{words.withoutSize({ count })}</p>}
    </>
  );
}
