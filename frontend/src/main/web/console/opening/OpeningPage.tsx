import { useEffect } from "preact/hooks";
import type { Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { Field, fieldsOf } from "../../common/Field";
import { language, locale } from "../../common/language";
import { remember } from "../../common/user";
import { Page } from "../../common/Page";
import { load } from "../../common/router";
import { call } from "../../common/session";
import { shop } from "../../common/shop";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import paths from "../paths.json";
import { staff } from "../staff";
import { text } from "../text";
import { Step } from "./Step";
import * as verdictOf from "./verdicts";

const words = text.opening;
const EMAIL = "/api/opening/email";

/**
 * The checklist that leads from an empty shop to its opening. Each step is tested by the service
 * that is responsible for it.
 */
export function OpeningPage() {
  const list = useLoaded("/api/opening", () => 3000);
  const email = useLoaded(EMAIL, ({ last }) =>
    last?.status === "PENDING" || last?.status === "SENDING" ? 1000 : undefined,
  );
  const provider = useLoaded("/api/opening/payments");
  const agency = useLoaded("/api/opening/identification");
  const wines = useLoaded(apiPath("/api/products", { available: true, size: 100 }));
  const offSite = useLoaded("/api/databases/backup", (it) =>
    it.offSite === "MISSING" ? 10_000 : undefined,
  ).data?.offSite;
  const checklist = list.data;
  if (!checklist) {
    return (
      <main id="main" class="page" aria-busy={!list.problem}>
        <Failure of={list.problem} />
      </main>
    );
  }

  const { gaps, settings } = checklist;
  const trialOrder = settings.opening.open ? undefined : checklist.trialOrder;
  // Saving the country may add the browser's language to those of the console.
  const isLanguageSettled = navigator.language.startsWith(language) || !gaps.includes("REGION");
  const wine = verdictOf.orderable(wines);
  const verdicts = {
    seller: verdictOf.seller(checklist),
    region: verdictOf.region(checklist),
    fulfilment: verdictOf.fulfilment(checklist),
    terms: verdictOf.terms(checklist),
    notices: verdictOf.notices(checklist),
    email: verdictOf.email(email),
    payments: verdictOf.payments(checklist, provider),
    invoices: verdictOf.invoices(checklist),
    wines: verdictOf.firstWines(wines),
    trialOrder: verdictOf.trialOrder(checklist),
  };
  const step = (name: keyof typeof verdicts) => ({
    title: words.steps[name],
    verdict: verdicts[name],
  });
  const ageCheck = verdictOf.ageCheck(checklist, agency);
  // Only Docker Compose reports its backups to the shop.
  const backups = offSite && verdictOf.backups(offSite);
  const left = [...Object.values(verdicts), ageCheck, backups].filter(
    (it) => it && it.state !== "done",
  ).length;

  return (
    <Page title={text.areas.opening}>
      <div class="opening stack">
        <h1>{text.areas.opening}</h1>
        <p>{shop.open ? words.isOpen : words.intro}</p>
        {!shop.open && isLanguageSettled && <AccountLanguage />}
        <ol>
          <Step {...step("region")}>
            <a href={paths.settings}>{words.editRegion}</a>
            <a href={paths.orderSettings}>{words.editVat}</a>
            <a href={paths.settings}>{words.editLanguages}</a>
          </Step>
          <Step {...step("seller")}>
            <a href={paths.settings}>{words.editSeller}</a>
          </Step>
          <Step {...step("fulfilment")}>
            <a href={paths.deliverySettings}>{words.editFulfilment}</a>
          </Step>
          <Step {...step("terms")}>
            <a href={paths.legalSettings}>{words.editTerms}</a>
          </Step>
          <Step {...step("notices")}>
            {gaps.includes("NOTICES") && !gaps.includes("REGION") && (
              <a href={paths.legalSettings}>{words.addNotices}</a>
            )}
          </Step>
          <Step {...step("email")}>
            {email.data && email.data.provider !== "NONE" && (
              <TestEmailForm onSent={email.reload} />
            )}
          </Step>
          <Step {...step("payments")}>
            <a href={paths.orderSettings}>{text.settings.methods.choose}</a>
            <RecheckButton recheck={provider.reload} label={words.checkProvider} />
          </Step>
          <Step {...step("invoices")}>
            <a href={paths.invoiceSettings}>{words.editInvoices}</a>
          </Step>
          {ageCheck && (
            <Step title={words.steps.ageCheck} verdict={ageCheck}>
              <a href={paths.orderSettings}>{words.editAgeCheck}</a>
              {settings.age.adultCheck !== "OFF" && (
                <RecheckButton recheck={agency.reload} label={words.checkAgency} />
              )}
            </Step>
          )}
          <Step {...step("wines")}>
            <a href={paths.newWine}>{text.areas.newWine}</a>
            <a href={paths.wineImport}>{words.importWines}</a>
          </Step>
          {backups && <Step title={words.steps.backups} verdict={backups} />}
          <Step {...step("trialOrder")}>
            {trialOrder?.status === "NOTPAYED" ? (
              <a href={`/orders/${trialOrder.id}`}>{words.toPayment}</a>
            ) : (
              wine &&
              !settings.opening.open &&
              !gaps.includes("REGION") &&
              gaps.includes("TRIAL_ORDER") && <a href={`/products/${wine.id}`}>{words.toWine}</a>
            )}
            {trialOrder && <a href={`${paths.orders}/${trialOrder.id}`}>{words.toOrder}</a>}
          </Step>
        </ol>
        {!shop.open && <OpenButton checklist={checklist} left={left} onOpened={list.reload} />}
      </div>
    </Page>
  );
}

/**
 * The first administrator has not chosen the language of their account. While the shop is set up,
 * such an account takes the language of the console, so that its emails use it, too.
 */
function AccountLanguage() {
  const { problem, run } = useAction();
  const adopt = async () => {
    const user = await call("PATCH", "/api/users/me", { body: { locale } });
    remember(user);
    staff.set(user);
  };
  useEffect(() => void (staff.get()?.localeIsDefault && run(adopt)), []);
  return <Failure of={problem} />;
}

function TestEmailForm({ onSent }: { onSent: () => Promise<void> }) {
  const { isBusy, problem, run } = useAction();
  const submit = (event: SubmitEvent) => {
    const body = {
      address: fieldsOf<"address">(event).address,
      language: language.toUpperCase() as Api["NewTestEmail"]["language"],
    };
    void run(() => call("POST", EMAIL, { body }).then(onSent));
  };
  return (
    <form class="row" onSubmit={submit}>
      <Field
        name="address"
        type="email"
        label={words.testAddress}
        defaultValue={staff.get()?.email}
        required
      />
      <button class="button" aria-disabled={isBusy}>
        {words.sendEmail}
      </button>
      <Failure of={problem} />
    </form>
  );
}

function RecheckButton({ recheck, label }: { recheck: () => Promise<void>; label: string }) {
  const { isBusy, run } = useAction();
  return (
    <button class="button" type="button" aria-disabled={isBusy} onClick={() => void run(recheck)}>
      {label}
    </button>
  );
}

type OpenProps = { checklist: Api["Checklist"]; left: number; onOpened: () => Promise<void> };

/** The gateway learns of the opening a moment after order-service. The console is loaded again
 * then, because its document says whether the shop is open. */
function OpenButton({ checklist: { settings }, left, onOpened }: OpenProps) {
  const { isBusy, problem, run } = useAction();
  const isOpened = settings.opening.open;
  const served = useLoaded(isOpened ? "/api/shop" : undefined, () => 500).data;
  useEffect(() => void (served?.open && load(paths.overview)), [served?.open]);
  const body = { basedOn: settings.version, value: { open: true } };
  const open = () => call("PUT", "/api/settings/opening", { body }).then(onOpened);
  return (
    <>
      <p role="status">{left > 0 ? words.stepsLeft({ count: left }) : words.ready}</p>
      <Failure of={problem} />
      <div class="row">
        <button
          class="button primary large"
          type="button"
          disabled={left > 0}
          aria-disabled={isBusy || isOpened}
          onClick={() => void run(open)}
        >
          {words.open}
        </button>
      </div>
    </>
  );
}
