import { withVintage } from "../../common/pictures";
import { useState } from "preact/hooks";
import { postOnce } from "../../common/postOnce";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import type { ImportedWines } from "../api";
import { download } from "../download";
import { FileFailure } from "../FileFailure";
import { Section } from "../Section";
import { Table } from "../Board";
import { text } from "../text";
import { FileField } from "./FileField";

const IMPORTS = "/api/products/imports";
const CSV = { "Content-Type": "text/csv" };

/** All wines as a file, and back. What a file would change is shown before it is done. */
export function WineFile() {
  const [file, setFile] = useState("");
  const [result, setResult] = useState<{ isDone: boolean; wines: ImportedWines }>();
  const { isBusy, problem, run } = useAction();

  const preview = (chosen: File) =>
    run(async () => {
      setResult(undefined);
      const content = await textOf(chosen);
      const wines = await call<ImportedWines>("POST", `${IMPORTS}?dryRun=true`, {
        body: content,
        headers: CSV,
      });
      setFile(content);
      setResult({ isDone: false, wines });
    });
  const store = () =>
    run(async () => {
      const wines = await postOnce<ImportedWines>(IMPORTS, file, CSV);
      setResult({ isDone: true, wines });
    });

  return (
    <Section
      title={text.wineFile}
      aside={
        <button
          class="button"
          type="button"
          onClick={() => void run(() => download("/api/products", "wines.csv"))}
        >
          {text.downloadWines}
        </button>
      }
    >
      <div class="stack">
        <FileField
          accept=".csv,text/csv"
          label={text.chooseFile}
          hint={text.wineFileDetail}
          onChoose={(chosen) => void preview(chosen)}
        />
        <FileFailure of={problem} />
        {result && !problem && (
          <>
            <p role="status">
              {result.wines.rows.length === 0 && result.wines.unchanged > 0
                ? text.importedBefore
                : text.imported(result.isDone, result.wines)}
            </p>
            <Changes of={result.wines} />
            {!result.isDone && result.wines.rows.length > 0 && (
              <button
                class="button primary"
                type="button"
                aria-disabled={isBusy}
                onClick={() => void store()}
              >
                {text.importNow}
              </button>
            )}
          </>
        )}
      </div>
    </Section>
  );
}

const Changes = ({ of: { rows } }: { of: ImportedWines }) => (
  <Table label={text.wineFile}>
    <tbody>
      {rows.map(({ row, name, vintage, changes }) => (
        <tr key={row}>
          <td class="amount">{row}</td>
          <th scope="row">{withVintage(name, vintage)}</th>
          <td>
            {changes
              ? changes.map(({ field, from = "–", to = "–" }) => (
                  <div>
                    {field}: {from} → <b>{to}</b>
                  </div>
                ))
              : text.newWine}
          </td>
        </tr>
      ))}
    </tbody>
  </Table>
);

/** Korean spreadsheets save in EUC-KR unless they are told otherwise. */
export async function textOf(file: File) {
  const bytes = await file.arrayBuffer();
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder("euc-kr").decode(bytes);
  }
}
