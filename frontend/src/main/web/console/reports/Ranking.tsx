import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { amount, number } from "../../common/format";
import { Table } from "../Board";
import { Section } from "../Section";
import { text } from "../text";

const SHOWN_AT_FIRST = 10;
const COUNTS = ["bottles", "orders"] as const;

/**
 * These amounts come after the gross amount and the counts, so that a phone shows those columns
 * first.
 */
const AMOUNTS = ["net", "vat", "discounts", "returned"] as const;

type Row = { name: ComponentChildren; detail?: string | undefined; figures: Api["SalesFigures"] };

type Props = {
  title: string;
  /** The heading of the first column. */
  subject: string;
  rows: Row[];
  /** How many rows the report has in all. */
  count: number;
  /**
   * Further rows that are part of the total, such as the delivery costs. A row is left out if it
   * has no amounts.
   */
  rest?: Row[];
};

/** The wines, customers or releases of a report, with the highest sales first. */
export function Ranking({ title, subject, rows, count, rest = [] }: Props) {
  const [isOpen, setOpen] = useState(false);
  const words = text.report;
  const visibleRows = isOpen ? rows : rows.slice(0, SHOWN_AT_FIRST);
  const others = rest.filter(({ figures }) => figures.orders || figures.returned || figures.vat);
  return (
    <Section title={title}>
      <Table label={title}>
        <thead>
          <tr>
            <th scope="col">{subject}</th>
            {["gross" as const, ...COUNTS, ...AMOUNTS].map((it) => (
              <th scope="col" class="amount">
                {words[it]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {[...visibleRows, ...others].map(({ name, detail, figures }) => (
            <tr>
              <th scope="row" class="ranked">
                {name} {detail && <span class="soft">· {detail}</span>}
              </th>
              <td class="amount">{amount(figures.gross)}</td>
              {COUNTS.map((it) => (
                <td class="amount">{number(figures[it])}</td>
              ))}
              {AMOUNTS.map((it) => (
                <td class="amount">{amount(figures[it])}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </Table>
      {visibleRows.length < rows.length ? (
        <p>
          <button class="link" type="button" onClick={() => setOpen(true)}>
            {words.more({ rows: rows.length - visibleRows.length })}
          </button>
        </p>
      ) : (
        rows.length < count && (
          <p class="soft">{words.onlyBest({ shown: rows.length, all: count })}</p>
        )
      )}
    </Section>
  );
}
