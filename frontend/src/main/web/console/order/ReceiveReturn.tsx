import { useId, useState } from "preact/hooks";
import type { Api, Return, ReturnPart, WithdrawalReason } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Failure } from "../../common/Failure";
import { Field } from "../../common/Field";
import { money } from "../../common/format";
import { ReturnItems, titledLinesOf, type TitledLine } from "../../common/returns";
import { call } from "../../common/session";
import { useQuoted } from "../../common/useQuoted";
import { WithdrawalReasonField } from "../../common/WithdrawalReasonField";
import { CustomerMessage } from "../Board";
import { amountOf, MoneyField } from "../MoneyField";
import { text } from "../text";
import { RestockChoice } from "./RestockChoice";
import { Withheld } from "./Withheld";

/** What staff have found for one line. An empty choice stands for that of the whole return. */
type Finding = { quantity?: string; restock?: string; reason?: WithdrawalReason | "" };

type Form = {
  /** The findings by line ID, if staff enter each wine. */
  findings?: Record<string, Finding> | undefined;
  reason: WithdrawalReason | "";
  deduction: string;
  close: boolean;
};

const BLANK: Form = { reason: "", deduction: "", close: false };

const quantityOf = (line: TitledLine, { findings }: Form) =>
  Number(findings?.[line.id]?.quantity ?? line.quantity);

const isPart = (lines: TitledLine[], form: Form) =>
  lines.some((line) => quantityOf(line, form) < line.quantity);

/** Returns undefined while a number is invalid, or nothing has arrived. */
function receiptOf(lines: TitledLine[], form: Form, restock: string | undefined) {
  const isValid = (line: TitledLine, quantity = quantityOf(line, form)) =>
    Number.isInteger(quantity) && quantity >= 0 && quantity <= line.quantity;
  const arrived = lines.filter((line) => quantityOf(line, form) > 0);
  const deduction = amountOf(form.deduction);
  if (!lines.every((line) => isValid(line)) || arrived.length === 0 || deduction < 0) return;
  return {
    lines: arrived.map((line) => {
      const finding = form.findings?.[line.id];
      const reason = !line.refundedInAdvance && (finding?.reason || form.reason);
      return {
        id: line.id,
        quantity: quantityOf(line, form),
        restock: (finding?.restock || restock) === "true",
        ...(reason && { reason }),
      };
    }),
    deduction,
    close: form.close && isPart(lines, form),
  };
}

type Props = { of: Return; parts: ReturnPart[]; onDone: (changed: Return) => unknown };

/** Records that all or some of the awaited bottles are back, and refunds them together. */
export function ReceiveReturn({ of: { id }, parts, onDone }: Props) {
  const [form, setForm] = useState<Form>();
  const lines = titledLinesOf(parts);
  const refunds = lines.some(({ refundedInAdvance }) => !refundedInAdvance);
  // Restocking changes no amount.
  const previewed = form && receiptOf(lines, form, undefined);
  const { quote: preview, problem } = useQuoted(previewed, () =>
    call("POST", apiPath("/api/returns/{id}/receipt/preview", { id }), { body: previewed! }),
  );
  const receive = async ({ restock, message }: Record<string, string>) => {
    const body = { ...receiptOf(lines, form!, restock)!, ...(message && { message }) };
    await onDone(await call("POST", apiPath("/api/returns/{id}/receipt", { id }), { body }));
  };
  return (
    <ConfirmButton
      label={text.receiveReturn}
      title={text.receiveReturnTitle}
      cancelLabel={text.keep}
      onToggle={(isOpen) => setForm(isOpen ? BLANK : undefined)}
      isBlocked={!previewed || preview?.acceptable === false}
      action={receive}
    >
      {form && (
        <>
          <ReturnItems of={parts.flatMap(({ items }) => items)} />
          <p>{refunds ? text.receiveReturnDetail : text.notRefundedAgain}</p>
          <ReceiptFields lines={lines} form={form} refunds={refunds} onChange={setForm} />
        </>
      )}
      <div role="status">
        {preview && refunds && <Preview of={preview} />}
        <Failure of={problem} />
      </div>
    </ConfirmButton>
  );
}

type FieldsProps = {
  lines: TitledLine[];
  form: Form;
  refunds: boolean;
  onChange: (form: Form) => void;
};

function ReceiptFields({ lines, form, refunds, onChange }: FieldsProps) {
  const { findings } = form;
  const change = (changes: Partial<Form>) => onChange({ ...form, ...changes });
  const stated = [...new Set(lines.map(({ reason }) => text.withdrawalReasons[reason]))].join(", ");
  return (
    <>
      <RestockChoice />
      {refunds && (
        <WithdrawalReasonField
          label={text.whyWithdrawn}
          hint={text.whyWithdrawnHint}
          names={{ "": `${text.asCustomerStated}: ${stated}`, ...text.withdrawalReasons }}
          value={form.reason}
          onChange={(reason) => change({ reason })}
        />
      )}
      {lines.reduce((sum, { quantity }) => sum + quantity, 0) > 1 && (
        <label class="check">
          <input
            type="checkbox"
            checked={!!findings}
            onChange={({ currentTarget }) =>
              change({ findings: currentTarget.checked ? {} : undefined })
            }
          />
          <span>{text.returns.eachWine}</span>
        </label>
      )}
      {findings &&
        lines.map((line) => (
          <LineFields
            key={line.id}
            of={line}
            hasChoices={lines.length > 1}
            finding={findings[line.id] ?? {}}
            onChange={(finding) => change({ findings: { ...findings, [line.id]: finding } })}
          />
        ))}
      {isPart(lines, form) && (
        <label class="check">
          <input
            type="checkbox"
            checked={form.close}
            onChange={({ currentTarget }) => change({ close: currentTarget.checked })}
          />
          <span>{text.returns.close}</span>
        </label>
      )}
      {refunds && (
        <>
          <MoneyField
            label={text.deduction}
            hint={text.deductionHint}
            value={form.deduction}
            onInput={({ currentTarget }) => change({ deduction: currentTarget.value })}
          />
          <CustomerMessage />
        </>
      )}
    </>
  );
}

type LineProps = {
  of: TitledLine;
  /** Whether the line can differ from others in its restocking and its reason. */
  hasChoices: boolean;
  finding: Finding;
  onChange: (finding: Finding) => void;
};

function LineFields({ of: line, hasChoices, finding, onChange }: LineProps) {
  const id = useId();
  return (
    <fieldset class="received-line">
      <legend>{line.title}</legend>
      <Field
        type="number"
        label={text.returns.received({ all: line.quantity })}
        min={0}
        max={line.quantity}
        value={finding.quantity ?? line.quantity}
        onInput={({ currentTarget }) => onChange({ ...finding, quantity: currentTarget.value })}
        required
      />
      {hasChoices && (
        <div class="field">
          <label for={id}>{text.returns.stock}</label>
          <select
            class="input"
            id={id}
            value={finding.restock ?? ""}
            onChange={({ currentTarget }) => onChange({ ...finding, restock: currentTarget.value })}
          >
            <option value="">{text.returns.asAbove}</option>
            <option value="true">{text.restock}</option>
            <option value="false">{text.writeOffBottles}</option>
          </select>
        </div>
      )}
      {hasChoices && !line.refundedInAdvance && (
        <WithdrawalReasonField
          label={text.returns.reason}
          names={{ "": text.returns.asAbove, ...text.withdrawalReasons }}
          value={finding.reason ?? ""}
          onChange={(reason) => onChange({ ...finding, reason })}
        />
      )}
    </fieldset>
  );
}

const Preview = ({
  of: { acceptable, quote, deductionMax, deferred },
}: {
  of: Api["ReceiptPreview"];
}) => (
  <ul class="preview">
    {acceptable && <li>{text.customerGets({ amount: money(quote.refund) })}</li>}
    <Withheld of={quote} />
    {deferred > 0 && <li>{text.returns.deferred({ amount: money(deferred) })}</li>}
    {!acceptable && (
      <li>
        {deductionMax > 0
          ? text.returns.deductionMax({ amount: money(deductionMax) })
          : text.receiptRefundsNothing}
      </li>
    )}
  </ul>
);
