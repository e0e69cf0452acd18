import type { ComponentChildren } from "preact";
import { Field } from "../common/Field";
import { Page } from "../common/Page";
import { Outcome } from "./Outcome";
import { text } from "./text";

type Props = {
  title: string;
  /** Beside the title. */
  aside?: ComponentChildren;
  children?: ComponentChildren;
};

/** A page of sections. Without any it only says something, such as that there is no such page. */
export const Board = ({ title, aside, children }: Props) => (
  <Page title={title}>
    <div class="board">
      <header class="row">
        <h1>{title}</h1>
        {aside}
      </header>
      <Outcome />
      {children}
    </div>
  </Page>
);

/** Figures that scroll by themselves where they are too wide. */
export const Table = ({ label, children }: { label: string; children: ComponentChildren }) => (
  <div class="scroll" role="group" aria-label={label} tabIndex={0}>
    <table class="table">{children}</table>
  </div>
);

/** Why an operator does something. */
export const Reason = () => (
  <Field name="reason" label={text.reason} hint={text.reasonHint} maxLength={500} required />
);

/** What the customer is told of it. */
export const CustomerMessage = () => (
  <Field name="message" label={text.forCustomer} hint={text.forCustomerHint} maxLength={500} />
);
