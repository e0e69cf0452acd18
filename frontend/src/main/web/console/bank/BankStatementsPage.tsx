import { useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { call } from "../../common/session";
import { clearCache, useLoaded } from "../../common/useLoaded";
import { Board } from "../Board";
import { FileImport, type ChosenFile } from "../FileImport";
import { clearOutcome } from "../Outcome";
import { Section } from "../Section";
import { mayCall } from "../staff";
import { text } from "../text";
import { answersIn, StatementQuestions } from "./StatementQuestions";
import { DecidedTransfers, MatchedTransfers, OtherTransfers } from "./TransferLists";

const words = text.bank;

/** The open lists are not polled, so that no row moves while staff tick it. */
const useTransfers = (state: "MATCHED" | "UNMATCHED" | "NOT_COUNTED") =>
  useLoaded(apiPath("/api/bank-transfers", { state, size: 100 }));

/** Staff upload the bank's statement, and record or dismiss each of its transfers. */
export function BankStatementsPage() {
  const matched = useTransfers("MATCHED");
  const unmatched = useTransfers("UNMATCHED");
  const notCounted = useTransfers("NOT_COUNTED");
  const [changes, setChanges] = useState(0);
  const reload = async () => {
    await Promise.all([matched, unmatched, notCounted].map((it) => it.reload()));
    // The list of decided transfers starts afresh. From the cache, it would hold the new ones back.
    clearCache();
    setChanges((before) => before + 1);
  };
  return (
    <Board title={text.areas.bankStatements}>
      {mayCall("POST /api/bank-statements") && (
        <Upload hasMatches={!!matched.data?.content.length} reload={reload} />
      )}
      <MatchedTransfers loaded={matched} reload={reload} />
      <OtherTransfers of="UNMATCHED" loaded={unmatched} reload={reload} />
      <OtherTransfers of="NOT_COUNTED" loaded={notCounted} reload={reload} />
      <DecidedTransfers key={changes} reload={reload} />
    </Board>
  );
}

function Upload({ hasMatches, reload }: { hasMatches: boolean; reload: () => Promise<void> }) {
  const [uploaded, setUploaded] = useState<Api["UploadedStatement"]>();
  const upload = async ({ body, headers, query }: ChosenFile, inputs: Record<string, string>) => {
    const path = apiPath("/api/bank-statements", { ...query, answers: answersIn(inputs) });
    const response = await call("POST", path, { body, headers });
    await reload();
    setUploaded(response);
  };
  return (
    <Section title={words.upload}>
      <FileImport
        columnsPath={(query, answers) =>
          apiPath("/api/bank-statements/columns", { ...query, answers: answersIn(answers) })
        }
        label={words.file}
        hint={words.fileHint}
        fields={words.fields}
        button={words.match}
        questions={StatementQuestions}
        action={upload}
        alsoAccepts=".xml,.zip,.052,.053,.054,.c52,.c53,.c54"
        onChange={() => {
          clearOutcome();
          setUploaded(undefined);
        }}
        hasNextStep={hasMatches}
      />
      {uploaded && <Summary {...uploaded} />}
    </Section>
  );
}

const COUNTS = [
  "heldOrders",
  "refunds",
  "duplicates",
  "secondTexts",
  "pending",
  "tooOld",
  "onOtherAccounts",
  "debits",
  "otherRows",
] as const;

function Summary(uploaded: Api["UploadedStatement"]) {
  const { matched, unmatched, notCounted, otherAccounts, tooOld, secondTexts, heldOrders } =
    uploaded;
  const { summary } = words;
  const counts = COUNTS.filter((kind) => uploaded[kind] > 0).map((kind) =>
    summary[kind]({ count: uploaded[kind] }),
  );
  const needsReview =
    otherAccounts.length > 0 || notCounted + tooOld + secondTexts + heldOrders > 0;
  return (
    <p class={`notice ${needsReview ? "warning" : "success"}`} role="alert">
      {[
        summary.added({ count: matched + unmatched + notCounted }),
        ...counts,
        otherAccounts.length > 0 && summary.otherAccounts({ accounts: otherAccounts.join(", ") }),
      ]
        .filter(Boolean)
        .join(" ")}
    </p>
  );
}
