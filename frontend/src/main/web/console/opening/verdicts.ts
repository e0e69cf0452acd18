import { countryName } from "../../common/address";
import type { Api, PageOf, Wine } from "../../common/api";
import { languages } from "../../common/language";
import { shop } from "../../common/shop";
import type { Loaded } from "../../common/useLoaded";
import { titleOf } from "../../common/wineTexts";
import { languageName } from "../languageName";
import { text } from "../text";
import { checking, done, failed, toDo, type Verdict } from "./Step";

type Checklist = Api["Checklist"];
type ProviderStatus = Api["ProviderStatus"];

const words = text.opening;

export function seller({ gaps, missingParticulars, settings }: Checklist) {
  if (gaps.includes("REGION")) return toDo(words.countryFirst);
  const names: Record<string, string> = words.particulars;
  if (gaps.includes("SELLER")) {
    const missing = missingParticulars.map((it) => names[it] ?? it).join(", ");
    return toDo(words.sellerLacks({ list: missing }));
  }
  return gaps.includes("SHOP_NAME")
    ? toDo(words.noShopName)
    : done(words.sellerIs({ seller: settings.merchant.name ?? "", shop: settings.branding.name }));
}

export function region({
  gaps,
  withdrawalDaysMin,
  countryLanguage,
  settings: { region, vat },
}: Checklist) {
  if (gaps.includes("WITHDRAWAL_DAYS"))
    return toDo(words.tooFewDays({ min: withdrawalDaysMin, days: region.withdrawalDays }));
  const chosen = `${countryName(region.country)}, ${region.currency}, ${region.zone}`;
  if (gaps.includes("REGION")) return toDo(words.confirmRegion({ now: chosen }));
  const warnings = [
    !vat.percent && vat.changes.length === 0 && words.noVat,
    // English stands in for the languages that have no translation, and is no proposal.
    countryLanguage !== "en" &&
      countryLanguage !== languages[0] &&
      words.languageProposed({ name: languageName(countryLanguage) }),
  ];
  return done(
    `${chosen}. ${words.languagesAre({ list: languages.map(languageName).join(", ") })}`,
    warnings.filter(Boolean).join(" "),
  );
}

export function fulfilment({ gaps, settings: { delivery, pickup } }: Checklist) {
  if (gaps.includes("FULFILMENT")) return toDo(words.chooseFulfilment);
  const methods = [
    delivery.offered && words.delivers,
    pickup.offered && words.stores({ count: pickup.stores.length }),
  ];
  return done(
    methods.filter(Boolean).join(" "),
    delivery.offered && words.deliveryInKorea({ country: shop.country }),
  );
}

export function terms({ gaps }: Checklist) {
  const lacks = [
    gaps.includes("TERMS") && words.noTerms,
    gaps.includes("PRIVACY") && words.noPrivacy,
  ].filter(Boolean);
  return lacks.length > 0 ? toDo(lacks.join(" ")) : done(words.textsPublished);
}

export function notices({ gaps, missingNotices }: Checklist) {
  if (gaps.includes("REGION")) return toDo(words.countryFirst);
  const list = missingNotices.map((it) => text.settings.notices.names[it]).join(", ");
  return gaps.includes("NOTICES") ? toDo(words.noticesLack({ list })) : done(words.noticesComplete);
}

export function email(test: Loaded<Api["EmailTest"]>): Verdict {
  if (!test.data) return checking(test);
  const { provider, account, last, bounced } = test.data;
  if (provider === "NONE") return toDo(words.noEmailProvider);
  if (account === "SANDBOX") return toDo(words.sesSandbox);
  if (!last) return toDo(words.sendTestEmail);
  if (bounced) return toDo(words.emailBounced({ to: last.recipient ?? "" }));
  if (last.status === "SENT") {
    if (account === "UNREADABLE" && provider === "SES") return toDo(words.sesUnreadable);
    return done(
      words.emailSent({ to: last.recipient ?? "" }),
      provider === "SIMULATOR" && words.simulated({ isTrial: shop.trial }),
    );
  }
  const fix = provider === "SMTP" ? words.fixSmtp : words.fixSes;
  return last.lastError
    ? failed(`${words.emailFailed} ${fix}`, last.lastError)
    : { state: "checking", finding: words.emailSending };
}

/** A provider is tested only if the shop has one and offers it. */
export function payments({ gaps, settings }: Checklist, status: Loaded<ProviderStatus>) {
  if (gaps.includes("PAYMENT_METHODS")) return toDo(words.noPaymentMethod);
  const methods = settings.paymentMethods.offered.map(({ method }) => method);
  return methods.includes("PROVIDER") && status.data?.state !== "NOT_SET_UP"
    ? ofProvider(status, words.noPaymentMethod, "WINEMALL_PAYMENTS_")
    : done(words.withoutProvider);
}

export function invoices({ invoicing }: Checklist) {
  const finding = words.invoicing[invoicing];
  return invoicing === "ON" || invoicing === "OFF" ? done(finding) : toDo(finding);
}

/** Age verification works only in Korea. Other shops have this step only if they turned it on. */
export function ageCheck({ gaps, settings }: Checklist, agency: Loaded<ProviderStatus>) {
  if (settings.age.adultCheck !== "OFF") {
    return ofProvider(agency, words.noAgency, "WINEMALL_IDENTIFICATION_");
  }
  if (settings.region.country !== "KR" || gaps.includes("REGION")) return undefined;
  return gaps.includes("AGE_CHECK")
    ? toDo(words.chooseAgeCheck)
    : done(words.ageCheckOff, words.ageCheckInKorea({ country: shop.country }));
}

/**
 * @param prefix the common start of the environment variables that hold the provider's keys, up to
 *   the provider's name
 */
function ofProvider(status: Loaded<ProviderStatus>, notSetUp: string, prefix: string): Verdict {
  if (!status.data) return checking(status);
  const { provider, state, detail, webhookReceived } = status.data;
  const names: Record<string, string> = words.providers;
  const name = names[provider] ?? provider;
  switch (state) {
    case "WORKS":
      if (webhookReceived === false && provider !== "SIMULATOR") {
        return toDo(
          words.noWebhook({ name, url: `${location.origin}/api/payments/notifications` }),
        );
      }
      return done(
        words.providerWorks({ name }),
        provider === "SIMULATOR" && words.simulated({ isTrial: shop.trial }),
      );
    case "NOT_SET_UP":
      return toDo(notSetUp);
    case "KEY_REJECTED":
      return failed(words.keyRejected({ name, settings: `${prefix}${provider}_…` }), detail);
    case "NO_RESPONSE":
      return failed(words.noResponse({ name }), detail);
  }
}

/** A wine that a customer could order now. */
export const orderable = (wines: Loaded<PageOf<Wine>>) =>
  wines.data?.content.find(({ forSale, available }) => forSale && available > 0);

export function firstWines(wines: Loaded<PageOf<Wine>>) {
  if (!wines.data) return checking(wines);
  const wine = orderable(wines);
  return wine ? done(words.wineFound({ title: titleOf(wine) })) : toDo(words.noWine);
}

/** A trial has no orders worth keeping, so it opens without a copy. */
export function backups(offSite: NonNullable<Api["BackupStatus"]["offSite"]>) {
  const finding = text.backups.offSite[offSite];
  return offSite === "MISSING" && !shop.trial ? toDo(finding) : done(finding);
}

export function trialOrder({ gaps, settings, trialOrder: order }: Checklist) {
  // In an open shop the newest order is a customer's, so the merchant is not told to cancel it.
  if (settings.opening.open) return done(words.noTrialOrderNeeded);
  if (!order) return toDo(gaps.includes("REGION") ? words.regionFirst : words.placeTrialOrder);
  if (!gaps.includes("TRIAL_ORDER")) {
    return done(words.trialOrderPaid, order.status === "PREPARING" && words.cancelTrialOrder);
  }
  switch (order.status) {
    case "PENDING":
    case "PAYING":
      return { state: "checking", finding: words.trialOrderInProgress } satisfies Verdict;
    case "NOTPAYED":
      return toDo(
        order.paymentFailed ? words.trialPaymentFailed : words.payTrialOrder,
        settings.paymentMethods.offered.some(({ method }) => method !== "PROVIDER") &&
          words.recordTrialPayment,
      );
    default:
      return toDo(words.trialOrderAgain({ status: text.orderStates[order.status] }));
  }
}
