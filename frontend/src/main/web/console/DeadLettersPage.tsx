import { useState } from "preact/hooks";
import type { Api } from "../common/api";
import type { Fields } from "../common/Field";
import { apiPath, type ParametersOf } from "../common/apiPath";
import { ConfirmButton } from "../common/ConfirmButton";
import { Failure } from "../common/Failure";
import { retryWhenLimited } from "../common/retryWhenLimited";
import { SearchForm, Select } from "../common/SearchForm";
import { call, get, RejectedError } from "../common/session";
import { useAction } from "../common/useAction";
import type { DeadLetter } from "./api";
import { Rows, useSearch, type Column } from "./Rows";
import { Runbook } from "./Runbook";
import { Since } from "./Since";
import { text } from "./text";
import { Board, Reason } from "./Board";

type Search = ParametersOf<"/api/dead-letters">;

const decide = (id: string, decision: "redrive" | "discard", body?: Api["Discard"]) =>
  call("POST", apiPath(`/api/dead-letters/{id}/${decision}`, { id }), { body });

/** The error comes first, because it determines what to do. */
export const letterColumns: Column<DeadLetter>[] = [
  {
    title: text.error,
    cell: (letter) => (
      <>
        <strong lang="en">{letter.error}</strong>
        <details>
          <summary>
            {letter.type ?? letter.topic}, {letter.service}
          </summary>
          <pre tabIndex={0}>{`${letter.topic}  ${letter.key ?? ""}\n${letter.payload ?? ""}`}</pre>
        </details>
      </>
    ),
  },
  { title: text.since, cell: ({ at }) => <Since at={at} />, isAmount: true },
  {
    title: text.action,
    cell: (letter, update) => <Decision letter={letter} update={update} />,
    isAmount: true,
  },
];

function Decision({ letter, update }: { letter: DeadLetter; update: (it: DeadLetter) => void }) {
  const { isBusy, problem, run } = useAction();
  const last = letter.actions.at(-1);
  if (letter.status !== "WAITING") {
    return (
      <span class={letter.status === "REDRIVEN" ? "badge success" : "badge ended"}>
        {text.letterStates[letter.status]}
      </span>
    );
  }
  return (
    <div class="row">
      <button
        class="button"
        type="button"
        aria-disabled={isBusy}
        onClick={() => void run(async () => update(await decide(letter.id, "redrive")))}
      >
        {text.redrive}
      </button>
      <ConfirmButton
        label={text.discard}
        title={text.discardTitle}
        cancelLabel={text.keep}
        action={async ({ reason }: Fields<"reason">) =>
          update(await decide(letter.id, "discard", { reason }))
        }
      >
        <p>{text.discardDetail}</p>
        <Reason />
      </ConfirmButton>
      {last?.error && <span class="badge danger">{text.failedAgain}</span>}
      <Failure of={problem} />
    </div>
  );
}

export function DeadLettersPage() {
  const search = { status: "WAITING" as const, ...useSearch(["status", "q", "topic"]) };
  return (
    <Board title={text.areas.deadLetters}>
      <SearchForm label={text.find} hint={text.findLetter}>
        <Select
          name="status"
          label={text.state}
          options={[
            ["", text.letterStates.WAITING],
            ["REDRIVEN", text.letterStates.REDRIVEN],
            ["DISCARDED", text.letterStates.DISCARDED],
          ]}
        />
      </SearchForm>
      <Runbook section="replay-dead-letters" />
      <Rows
        title={text.areas.deadLetters}
        path={apiPath("/api/dead-letters", { ...search, size: 25 })}
        idOf={({ id }) => id}
        columns={letterColumns}
        none={text.noLetters}
        isPaged
        aside={search.status === "WAITING" && <All search={search} />}
      />
    </Board>
  );
}

/** Redrives or discards all dead letters that match the search, on all pages. */
function All({ search }: { search: Search }) {
  const [result, setResult] = useState("");

  const forAll = (decision: "redrive" | "discard") => async (fields: Fields<"reason">) => {
    const letters = await matching(search);
    let processed = 0;
    let failed = 0;
    for (const { id } of letters) {
      const isDone = await retryWhenLimited(() => decide(id, decision, fields)).then(
        ({ status }) => status !== "WAITING",
        (error: unknown) => {
          if (error instanceof RejectedError) return false;
          throw error;
        },
      );
      if (isDone) processed++;
      else failed++;
      setResult(text.ofAll({ done: processed, failed, all: letters.length }));
    }
  };
  return (
    <>
      <span role="status">{result}</span>
      <ConfirmButton
        label={text.redriveAll}
        title={text.redriveAllTitle}
        cancelLabel={text.keep}
        action={forAll("redrive")}
      >
        <p>{text.allDetail}</p>
        <p>{result}</p>
      </ConfirmButton>
      <ConfirmButton
        label={text.discardAll}
        title={text.discardTitle}
        cancelLabel={text.keep}
        action={forAll("discard")}
      >
        <p>{text.allDetail}</p>
        <p>{result}</p>
        <Reason />
      </ConfirmButton>
    </>
  );
}

async function matching(search: Search): Promise<DeadLetter[]> {
  const letters: DeadLetter[] = [];
  for (let page = 0; ; page++) {
    const next = await get(apiPath("/api/dead-letters", { ...search, size: 100, page }));
    letters.push(...next.content);
    if (page + 1 >= next.page.totalPages) return letters;
  }
}
