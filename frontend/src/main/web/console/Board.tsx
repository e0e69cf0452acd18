import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { Failure } from "../common/Failure";
import { Field } from "../common/Field";
import { Page } from "../common/Page";
import { isFault, type Problem } from "../common/session";
import { messages } from "../messages";
import { Outcome } from "./Outcome";
import { text } from "./text";

type Props = {
  title: string;
  /** Content that is shown beside the title. */
  aside?: ComponentChildren;
  /** The main action of the page, and after it `MoreActions` with all others. */
  action?: ComponentChildren;
  children?: ComponentChildren;
};

/**
 * A console page that consists of sections. Without sections it shows only its title, for example
 * "Page not found".
 */
export const Board = ({ title, aside, action, children }: Props) => (
  <Page title={title}>
    <div class="board">
      <header class="row">
        <h1>{title}</h1>
        {aside}
        {action && <div class="actions push">{action}</div>}
      </header>
      <Outcome />
      {children}
    </div>
  </Page>
);

/** Stands in for a page whose subject does not exist, or could not be loaded. */
export const NotLoaded = ({
  problem,
  title = text.notFound,
}: {
  problem: Problem | undefined;
  title?: string;
}) =>
  problem && isFault(problem) ? (
    <Board title={messages.notLoaded}>
      <Failure of={problem} />
    </Board>
  ) : (
    <Board title={title} />
  );

/**
 * A table that scrolls sideways if it is wider than its section. A phone shows the cells of each
 * row below each other, with the headings of their columns as labels.
 */
export function Table({ label, children }: { label: string; children: ComponentChildren }) {
  const table = useRef<HTMLTableElement>(null);
  useLayoutEffect(() => labelCells(table.current!));
  return (
    <div class="scroll" role="group" aria-label={label} tabIndex={0}>
      <table ref={table} class="table stacked">
        {children}
      </table>
    </div>
  );
}

function labelCells(table: HTMLTableElement) {
  const headings = [...table.querySelectorAll(":scope > thead > tr > *")];
  for (const { children: cells } of table.querySelectorAll(":scope > tbody > tr")) {
    // Columns are counted from the end, because a row lacks its first cell if that spans rows.
    [...cells].forEach((cell, index) => {
      const heading = headings.at(index - cells.length)?.textContent;
      if (heading) cell.setAttribute("data-label", heading);
      else cell.removeAttribute("data-label");
    });
  }
}

/** The headings of a table whose columns all hold text. */
export const Head = ({ titles }: { titles: string[] }) => (
  <thead>
    <tr>
      {titles.map((title) => (
        <th scope="col">{title}</th>
      ))}
    </tr>
  </thead>
);

/** The field in which staff give the reason for an action. */
export const Reason = ({ hint = text.reasonHint }: { hint?: string }) => (
  <Field name="reason" label={text.reason} hint={hint} maxLength={500} required />
);

/** The field for a message to the customer about an action. */
export const CustomerMessage = () => (
  <Field name="message" label={text.forCustomer} hint={text.forCustomerHint} maxLength={500} />
);
