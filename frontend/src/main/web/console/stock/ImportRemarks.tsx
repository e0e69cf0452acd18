import { useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { number } from "../../common/format";
import { fill } from "../../messages";
import { Head, Table } from "../Board";
import { Choice, type Option } from "../settings/controls";
import { text } from "../text";
import { labelOf, valueOf } from "./importCells";
import { useFirstRows } from "./useFirstRows";

type Row = Api["RemarkedRow"];
type Remark = Api["ImportRemark"];

/** Lists the rows that are left out, those that become drafts, and those that are imported with a warning. */
export function ImportRemarks({ of: rows }: { of: Row[] }) {
  const words = text.wineImport;
  const hasFault = (row: Row) => row.remarks.some(({ error }) => error);
  return (
    <>
      <Remarks
        title={words.skippedRows}
        rows={rows.filter((row) => hasFault(row) && !row.incomplete)}
      />
      <Remarks title={words.incompleteRows} rows={rows.filter((row) => row.incomplete)} />
      <Remarks title={words.warnedRows} rows={rows.filter((row) => !hasFault(row))} />
    </>
  );
}

/**
 * Lists rows with their remarks. The rows can be filtered by reason, because thousands of them may
 * have the same one.
 */
function Remarks({ title, rows }: { title: (values: { count: number }) => string; rows: Row[] }) {
  const words = text.wineImport;
  const [chosen, setReason] = useState("");
  // An answer to a question may have removed all rows with the chosen reason.
  const matching = rows.filter(({ remarks }) => remarks.some((it) => reasonOf(it) === chosen));
  const { shown, more } = useFirstRows(matching.length > 0 ? matching : rows);
  if (rows.length === 0) return null;
  const counts = new Map<string, number>();
  for (const it of rows.flatMap(({ remarks }) => remarks.map(reasonOf)))
    counts.set(it, (counts.get(it) ?? 0) + 1);
  const reasons = [...counts]
    .sort(([, a], [, b]) => b - a)
    .map(([it, count]): Option => [it, `${it} (${number(count)})`]);
  return (
    <>
      <h3>{title({ count: rows.length })}</h3>
      {reasons.length > 1 && (
        <>
          <p class="soft">{reasons.map(([, label]) => label).join(" · ")}</p>
          <div class="row">
            <Choice
              label={words.onlyReason}
              options={[["", words.allReasons], ...reasons]}
              onChange={({ currentTarget }) => setReason(currentTarget.value)}
            />
          </div>
        </>
      )}
      <Table label={title({ count: rows.length })}>
        <Head titles={[text.fileRow, text.wine, text.why]} />
        <tbody class="import-rows">
          {shown.map(({ row, wine, remarks }) => (
            <tr>
              <td>{row}</td>
              <td>{wine}</td>
              <td>
                <Sentences of={remarks} />
              </td>
            </tr>
          ))}
        </tbody>
      </Table>
      {more}
    </>
  );
}

export const Sentences = ({ of: remarks }: { of: Remark[] }) => (
  <>
    {remarks.map((remark) => (
      <div>
        <b>
          {labelOf(remark.field)}
          {text.colon}
        </b>{" "}
        {sentenceOf(remark)}
      </div>
    ))}
  </>
);

const reasonOf = ({ field, code }: Remark) =>
  `${labelOf(field)}${text.colon} ${text.wineImport.remarks[code].reason}`;

/**
 * Returns the text of a remark. If the console has no text about the values that a field allows,
 * the service's English message is used.
 */
function sentenceOf({ field, code, value, message }: Remark) {
  const { remarks, allowed } = text.wineImport;
  const rule =
    code === "INVALID" ? ((allowed as Record<string, string>)[field] ?? `(${message})`) : "";
  return `${fill(remarks[code].sentence, { value: code === "INFERRED" ? valueOf(field, value) : value })} ${rule}`;
}
