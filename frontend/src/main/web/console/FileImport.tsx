import type { ComponentChildren, ComponentType } from "preact";
import { useState } from "preact/hooks";
import { fieldsOf } from "../common/Field";
import { useAction } from "../common/useAction";
import { ImportFailure } from "./FileFailure";
import {
  groupingColumns,
  withColumns,
  withGroup,
  type Answers,
  type ChosenFile,
  type Columns,
  type Format,
  type Preview,
} from "./files/choice";
import { ColumnList, type ColumnsProps, type FieldGroups } from "./files/ColumnList";
import { FileFormat, Sheets } from "./files/FileFormat";
import { QuantityQuestion, RowGroups } from "./files/FileQuestions";
import { HEADERS, useFilePreview, type ColumnsPath } from "./files/useFilePreview";
import { ValueTable } from "./files/ValueTable";
import { FileField } from "./stock/FileField";
import { text } from "./text";

export type { ChosenFile };

export type QuestionsProps = {
  of: ChosenFile;
  answers: Answers;
  onAnswer: (answers: Answers) => void;
};

type Props = {
  columnsPath: ColumnsPath;
  label: string;
  hint: string;
  /** The endings of the further formats that can be chosen. */
  alsoAccepts?: string;
  /** The label of each field, by its name in the API. */
  fields: Record<string, ComponentChildren> | ((field: string) => string);
  /** Groups the fields of an import that has many. */
  fieldGroups?: FieldGroups;
  /** Formats a value that is in the import's own notation. */
  formatValue?: (field: string, value: string) => string;
  /** Shows further inputs that choose or confirm columns. */
  columnChecks?: ComponentType<ColumnsProps>;
  /** Shows the import's own questions, once each required field has a column. */
  questions?: ComponentType<QuestionsProps>;
  button: string;
  /**
   * Called with the file and the values of the inputs in `children`. If the API rejects the
   * request, the form shows the reason.
   */
  action: (file: ChosenFile, inputs: Record<string, string>) => Promise<unknown>;
  /** Is called when the file or a choice changes, so that an earlier result can be removed. */
  onChange?: () => void;
  /** Whether the choice stays on the page after the action, as it should after a dry run. */
  staysOpen?: boolean;
  /** Whether the page's main button is now that of a later step. */
  hasNextStep?: boolean;
  /** Further inputs of the import, which are shown above the button. */
  children?: ComponentChildren;
  /** Further inputs that depend on which fields have a column. */
  inputs?: (mapped: string[]) => ComponentChildren;
};

type Upload = { name: string; body: Blob; number: number };

const SPREADSHEETS = ".xlsx,.xls,.csv,.tsv,.txt";
const COMPRESSED_FROM_BYTES = 256 * 1024;

/** Another encoding or separator may make a file with such an error readable. */
const FORMAT_ERRORS = ["UNREADABLE", "OPEN_QUOTE"];

const words = text.files;

/** The steps that all imports share: file, sheets, columns, questions and preview. */
export function FileImport(props: Props) {
  const [upload, setUpload] = useState<Upload>();
  const { problem, run } = useAction();
  const open = async (file: File) => {
    props.onChange?.();
    setUpload(undefined);
    setUpload({ name: file.name, body: await contentOf(file), number: (upload?.number ?? 0) + 1 });
  };
  return (
    <div class="stack">
      <FileField
        accept={props.alsoAccepts ? `${SPREADSHEETS},${props.alsoAccepts}` : SPREADSHEETS}
        label={props.label}
        hint={props.hint}
        onChoose={(file) => void run(() => open(file))}
      />
      {problem && <ImportFailure of={problem} />}
      {upload && (
        <Steps key={upload.number} {...props} upload={upload} onDone={() => setUpload(undefined)} />
      )}
    </div>
  );
}

function Steps(props: Props & { upload: Upload; onDone: () => void }) {
  const { upload, fields, onChange, columnChecks: ColumnChecks, questions: Questions } = props;
  const [format, setFormat] = useState<Format>({});
  const [answers, setAnswers] = useState<Answers>({});
  const reading = useFilePreview(upload.body, format, answers, props.columnsPath);
  const sending = useAction();
  const { preview, sheets } = reading;

  const file = { name: upload.name, body: upload.body, headers: HEADERS, query: reading.query };
  const labelOf = (field: string) =>
    typeof fields === "function" ? fields(field) : (fields[field] ?? field);
  const missing = preview?.fields.filter((it) => it.required && !it.column) ?? [];
  const hasSheet = sheets.length === 0 || sheets.some((it) => it.firstRow);
  const hasColumns = !!preview?.columns.length;
  const canSend = reading.isParsed && missing.length === 0;
  const problem = reading.problem ?? sending.problem;

  const changeFormat = (next: Format) => {
    onChange?.();
    setFormat(next);
  };
  const choose = (next: Preview) => {
    onChange?.();
    reading.choose(next);
  };
  const chooseColumns = (columns: Columns) => choose(withColumns(preview!, columns));
  const submit = (event: SubmitEvent) => {
    const inputs = fieldsOf(event);
    if (!canSend) return;
    void sending.run(async () => {
      await props.action(file, inputs);
      if (!props.staysOpen) props.onDone();
    });
  };
  return (
    <form class="stack file-import" onSubmit={submit}>
      <Sheets of={sheets} format={format} onChange={changeFormat} />
      {(preview
        ? hasSheet && hasColumns
        : sheets.length === 0 && FORMAT_ERRORS.includes(problem?.fileError ?? "")) && (
        <FileFormat of={preview} format={format} onChange={changeFormat} />
      )}
      {preview && hasSheet && (
        <>
          {hasColumns && (
            <ColumnList
              of={preview}
              labelOf={labelOf}
              fieldGroups={props.fieldGroups}
              onChoose={chooseColumns}
            />
          )}
          {missing.map(({ name }) => (
            <p class="notice warning" key={name}>
              <span>
                {words.missing}
                {text.colon} {labelOf(name)}
              </span>
            </p>
          ))}
          {ColumnChecks && (
            <ColumnChecks key={preview.titleRow} of={preview} onChoose={chooseColumns} />
          )}
          <RowGroups
            of={groupingColumns(preview)}
            onSkip={(id, skip) => choose(withGroup(preview, id, skip))}
          />
          {preview.quantityQuestion && (
            <QuantityQuestion
              of={preview.quantityQuestion}
              onAnswer={(quantityQuestion) => choose({ ...preview, quantityQuestion })}
            />
          )}
          {Questions && hasColumns && canSend && (
            <Questions of={file} answers={answers} onAnswer={setAnswers} />
          )}
          <fieldset class="file-step" aria-busy={!reading.isCurrent}>
            <legend>{words.firstRows}</legend>
            <p class="soft">{words.firstRowsDetail({ rows: preview.rows })}</p>
            <ValueTable of={preview.values} labelOf={labelOf} format={props.formatValue} />
          </fieldset>
          {props.children}
          {props.inputs?.(preview.fields.flatMap((it) => (it.column ? it.name : [])))}
          <div class="row">
            <button
              class={props.hasNextStep ? "button" : "button primary"}
              aria-disabled={!canSend || sending.isBusy}
            >
              {props.button}
            </button>
            {sending.isBusy && <span role="status">{words.reading}</span>}
          </div>
        </>
      )}
      {!reading.isParsed && <p role="status">{words.reading}</p>}
      {problem && <ImportFailure of={problem} />}
    </form>
  );
}

/**
 * Copies the file, so that the import gets what the preview showed even if the file is saved again
 * meanwhile. A large file is compressed, because the gateway waits only briefly for a body.
 */
function contentOf(file: File) {
  const isLarge = file.size >= COMPRESSED_FROM_BYTES;
  const content = isLarge
    ? file.stream().pipeThrough(new CompressionStream("gzip"))
    : file.stream();
  return new Response(content).blob();
}
