import { useEffect, useId, useRef, useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { apiPath, entered } from "../../common/apiPath";
import { Field } from "../../common/Field";
import { number } from "../../common/format";
import { LanguageOptions } from "../../common/LanguageOptions";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import { Board } from "../Board";
import { Fact } from "../Fact";
import { FileFailure } from "../FileFailure";
import { FileImport, type ChosenFile } from "../FileImport";
import { Section } from "../Section";
import { text } from "../text";
import { useGroups } from "./groups";
import { ImportRemarks } from "./ImportRemarks";

type Report = Api["ImportedCustomers"];

/**
 * The report of a dry run or of the real import. After a dry run, `confirm` starts the real import.
 */
type Outcome = { report: Report; confirm?: () => Promise<Report> };

const words = text.customerImport;

const OPTIONS = ["group", "locale", "consentsGivenWhere", "consentsGivenUntil"] as const;

/** Imports customers from a file, after the merchant has seen what that will do. */
export function ImportPage() {
  const [outcome, setOutcome] = useState<Outcome>();
  const groups = useGroups();
  const id = useId();
  const reset = () => setOutcome(undefined);

  const check = async ({ query, body, headers }: ChosenFile, inputs: Record<string, string>) => {
    const chosen = { ...query, ...entered(new URLSearchParams(inputs), OPTIONS) };
    const send = (dryRun?: true) =>
      call("POST", apiPath("/api/users/imports", { ...chosen, dryRun }), { body, headers });
    setOutcome({ report: await send(true), confirm: () => send() });
  };
  return (
    <Board title={text.areas.customerImport}>
      <Section title={words.title} span={8}>
        <p>{words.detail}</p>
        <FileImport
          columnsPath={(query) => apiPath("/api/users/imports/columns", query)}
          label={words.file}
          hint={words.fileHint}
          fields={words.fields}
          button={words.check}
          action={check}
          onChange={reset}
          staysOpen
        >
          <Field
            name="group"
            label={words.group}
            hint={words.groupHint}
            list={`${id}-groups`}
            maxLength={60}
            onInput={reset}
          />
          <datalist id={`${id}-groups`}>
            {groups.data?.map(({ name }) => (
              <option value={name} />
            ))}
          </datalist>
          <div class="field">
            <label for={id}>{words.language}</label>
            <select class="input" id={id} name="locale" onChange={reset}>
              <option value="">{words.shopsLanguage}</option>
              <LanguageOptions />
            </select>
          </div>
          <Statement onInput={reset} />
        </FileImport>
      </Section>
      {outcome && (
        <Result
          {...outcome}
          imported={(report) => {
            setOutcome({ report });
            void groups.reload();
          }}
        />
      )}
    </Board>
  );
}

/** The merchant's statement about the consents that have no date. It needs both fields, or none. */
function Statement({ onInput }: { onInput: () => void }) {
  const [isBegun, setBegun] = useState(false);
  const changed = ({ currentTarget }: { currentTarget: HTMLElement }) => {
    setBegun([...currentTarget.querySelectorAll("input")].some((input) => input.value));
    onInput();
  };
  return (
    <div class="stack" onInput={changed}>
      <p>{words.statement}</p>
      <Field
        name="consentsGivenWhere"
        label={words.givenWhere}
        hint={words.givenWhereHint}
        maxLength={200}
        required={isBegun}
      />
      <Field
        type="date"
        name="consentsGivenUntil"
        label={words.givenUntil}
        hint={words.givenUntilHint}
        required={isBegun}
      />
    </div>
  );
}

function Result({ report, confirm, imported }: Outcome & { imported: (report: Report) => void }) {
  const { isBusy, problem, run } = useAction();
  const start = useRef<HTMLDListElement>(null);
  // The result appears beside or below a long form, where it may be out of sight.
  useEffect(
    () => start.current!.closest("section")!.scrollIntoView({ block: "nearest" }),
    [report],
  );
  const count = report.added + report.updated;
  return (
    <Section title={confirm ? words.checked : words.result} span={4}>
      <dl class="facts" ref={start}>
        {(["added", "updated", "unchanged", "consents"] as const).map((name) => (
          <Fact name={words[name]}>{number(report[name])}</Fact>
        ))}
      </dl>
      <ImportRemarks of={report} />
      <p role="status" class={confirm ? "" : "notice success"}>
        {!confirm ? words.done : isBusy ? words.importing : count === 0 && words.nothingNew}
      </p>
      <FileFailure of={problem} />
      {!confirm && <a href="/console/customers">{words.toList}</a>}
      {confirm && count > 0 && (
        <button
          class="button primary"
          type="button"
          aria-disabled={isBusy}
          onClick={() => void run(() => confirm().then(imported))}
        >
          {words.importNow({ count })}
        </button>
      )}
    </Section>
  );
}
