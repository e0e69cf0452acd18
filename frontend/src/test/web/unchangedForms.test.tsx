import { render, type ComponentChild } from "preact";
import { act } from "preact/test-utils";
import { afterEach, beforeEach, expect, test, vi, type Mock } from "vitest";
import type { Api } from "../../main/web/common/api";
import { holidays } from "../../main/web/common/holiday";
import { LanguageOptions } from "../../main/web/common/LanguageOptions";
import { url } from "../../main/web/common/router";
import { call } from "../../main/web/common/session";
import type { User } from "../../main/web/common/user";
import { LeftoverChoice } from "../../main/web/console/allocation/LeftoverChoice";
import { DraftForm } from "../../main/web/console/announcement/DraftForm";
import type { AllocationItem } from "../../main/web/console/api";
import { DiscountCodesPage } from "../../main/web/console/DiscountCodesPage";
import { DiscountRulesPage } from "../../main/web/console/DiscountRulesPage";
import { HolidaysPage } from "../../main/web/console/HolidaysPage";
import { MixedCasesPage } from "../../main/web/console/MixedCasesPage";
import { SaleStory } from "../../main/web/console/release/SaleStory";
import { ContentSettingsPage } from "../../main/web/console/settings/ContentSettingsPage";
import { DeliverySettingsPage } from "../../main/web/console/settings/DeliverySettingsPage";
import { InvoiceSettingsPage } from "../../main/web/console/settings/InvoiceSettingsPage";
import { LegalSettingsPage } from "../../main/web/console/settings/LegalSettingsPage";
import { OrderSettingsPage } from "../../main/web/console/settings/OrderSettingsPage";
import { SaleMethodFields } from "../../main/web/console/settings/PaymentMethodFields";
import { ShopSettingsPage } from "../../main/web/console/settings/ShopSettingsPage";
import { staff } from "../../main/web/console/staff";
import { TermsPage } from "../../main/web/console/stock/TermsPage";
import { WinePage } from "../../main/web/console/stock/WinePage";

// Opening a form and saving it must send what is stored. The shop offers only English, and the
// values are those that a form easily loses: line breaks, commas, seconds and other languages.

/** The responses by path, without the query. */
const responses = vi.hoisted(() => new Map<string | undefined, unknown>());

vi.mock("../../main/web/common/useLoaded", () => ({
  useLoaded: (path?: string) => ({
    data: responses.get(path?.split("?")[0]),
    reload: () => Promise.resolve(),
  }),
  clearCache: () => {},
}));
vi.mock("../../main/web/common/session", async (original) => ({
  ...(await original<object>()),
  call: vi.fn<() => Promise<never>>(),
}));

const send = call as unknown as Mock<(...request: unknown[]) => Promise<never>>;
const root = document.body.appendChild(document.createElement("div"));

const LINES = 'Hand picked, "old" vines\n\nWild yeasts & <oak>';
const rich = (name: string) => ({
  en: `${name}: ${LINES}`,
  fr: `${name}\nÉté`,
  ko: `${name} 여름`,
});
const validity = { validFrom: "2031-03-01T01:02:03.456Z", validUntil: "2031-04-01T04:05:06Z" };
const pageOf = (row: object) => ({ content: [row], page: { totalPages: 1, totalElements: 1 } });

const show = (page: ComponentChild) => act(() => render(page, root));
const field = (name: string) => root.querySelector<HTMLInputElement>(`[name="${name}"]`)!;
const click = (label: string) =>
  act(() => [...root.querySelectorAll("button")].find((it) => it.textContent === label)!.click());

/** Submits a form, and returns the JSON of its request. */
async function submit(form: HTMLFormElement) {
  send.mockClear();
  // Unlike a browser, happy-dom 21.1 puts disabled lists into the form's data.
  form.querySelectorAll("select[disabled]").forEach((it) => it.removeAttribute("name"));
  await act(() => void form.dispatchEvent(new Event("submit", { cancelable: true })));
  const [, path, options] = send.mock.calls.find(([method]) => method !== "POST")!;
  return { path, body: JSON.parse(JSON.stringify((options as { body: object }).body)) };
}

async function openAndSave(button: string) {
  await click(button);
  return (await submit(root.querySelector("dialog[open] form")!)).body;
}

beforeEach(() => {
  responses.clear();
  staff.set({ role: "ADMIN" } as User);
  // The requests stay unanswered, because only their bodies matter.
  send.mockImplementation(() => new Promise(() => {}));
});

afterEach(() => show(null));

const wine = {
  id: "barolo",
  title: "Barolo",
  name: "Barolo\nRiserva",
  producer: "Léon & Fils",
  type: "RED",
  status: "PUBLISHED",
  country: "Italy",
  region: "Piedmont, Langhe",
  grapes: ["Nebbiolo, Lampia"],
  pairings: ["Beef, braised"],
  vintage: 2019,
  bottleMl: 1500,
  packSize: 6,
  abv: 14.25,
  price: 90_000,
  description: LINES,
  tastingNote: LINES,
  allergens: "Sulphites\nEgg",
  ingredients: LINES,
  energyKj: 340,
  sugars: 0.15,
  missingFoodInformation: [],
  sku: "007-BAR",
  scores: [{ critic: "Decanter", points: 17.5, outOf: 20 }],
  facts: [{ label: "Ageing", value: "Oak\nBottle" }],
  photos: [],
  localized: { en: { country: "Italy", region: "Piedmont", grapes: [], pairings: [] } },
};

async function editWine(name: string, value: (before: string) => string) {
  responses.set("/api/products/barolo", wine);
  await show(<WinePage id="barolo" />);
  await click("Edit wine");
  field(name).value = value(field(name).value);
  await act(() => void field(name).dispatchEvent(new Event("input", { bubbles: true })));
  // The dialog keeps what was typed when it is opened again.
  return openAndSave("Edit wine");
}

test("a new price is all that a wine's form sends", async () => {
  expect(await editWine("price", () => "95000")).toEqual({ price: 95_000 });
});

test.each(["description", "allergens"] as const)("an edited %s keeps its lines", async (name) => {
  expect(await editWine(name, (before) => `${before}!`)).toEqual({ [name]: `${wine[name]}!` });
});

const changes = [{ from: "2031-01-01", percent: 8.1 }];
const settings = {
  age: { adultCheck: "ORDER" },
  branding: {
    name: "Léon & Fils",
    accent: "#123456",
    intro: rich("Intro"),
    logo: "a",
    picture: "b",
  },
  content: { pages: [{ slug: "us", title: rich("Us"), text: rich("# Us"), inFooter: true }] },
  delivery: {
    offered: true,
    phoneRequired: true,
    days: 3,
    cost: 3_000,
    countries: ["KR"],
    zones: [
      {
        name: "Jeju, by ship",
        countries: ["KR"],
        postalCodes: ["63000-63644", "40200"],
        prices: [{ upTo: 6, cost: 5_000 }, { cost: 9_000 }],
        freeFrom: 300_000,
        vat: { kind: "OWN_RATE", percent: 5.5, changes },
      },
    ],
  },
  invoices: {
    enabled: true,
    vatNumber: "123-45-67890",
    prefix: "W-",
    retentionYears: 7,
    closingText: rich("Closing"),
  },
  languages: { offered: ["en"] },
  limits: { bottlesMax: 24, lapsedOrdersMax: 3, pause: "PT3630S", backorderUnitsMax: 12 },
  merchant: {
    name: "Léon & Fils",
    representative: "Léon",
    address: "1 Home-ro\nSeoul",
    phone: "02-000-0000",
    email: "leon@example.com",
    businessNumber: "123-45-67890",
    mailOrderNumber: "2031-1",
  },
  notices: {
    supplied: [
      { kind: "HEALTH_WARNING", content: rich("Warning") },
      { kind: "LEGAL_GUARANTEE", content: { en: "en.png", fr: "fr.png" } },
    ],
  },
  paymentMethods: {
    offered: [
      { method: "PROVIDER", groupIds: [] },
      { method: "TRANSFER", groupIds: ["deleted group"] },
    ],
    onlineMethods: ["PAYPAL", "CARD"],
    atPickupWithin: "PT90000S",
    transferWithin: "PT100000S",
    account: { bank: "Hana", number: "987-654", holder: "Léon & Fils" },
  },
  pickup: {
    offered: true,
    collectWithin: "PT700000S",
    stores: [
      {
        id: "north",
        name: rich("North"),
        address: rich("Way"),
        hours: rich("Hours"),
        licence: "L-1",
        closed: true,
      },
    ],
  },
  region: { country: "KR", currency: "KRW", zone: "Asia/Seoul", withdrawalDays: 21 },
  timesToPay: { paymentWindow: "PT610S", unattendedPaymentWindow: "PT90001S" },
  vat: { percent: 10, changes },
};
const texts = {
  terms: { version: "1", text: rich("Terms") },
  privacy: { version: "1", text: rich("Privacy") },
};

function storeSettings(more: object = {}) {
  responses.set("/api/settings", {
    settings: { ...settings, texts, opening: { open: true }, version: 1, ...more },
    countries: ["FR", "KR"],
    lastChanges: [],
    proposals: [],
    regionFixed: true,
    requiredNotices: [
      { kind: "HEALTH_WARNING", display: "TEXT" },
      { kind: "LEGAL_GUARANTEE", display: "BANNER" },
    ],
  });
}

/** Saves each form of the page, and returns the values by section. */
async function saveSettings() {
  const sent: Record<string, unknown> = {};
  for (const form of root.querySelectorAll("form")) {
    const { path, body } = await submit(form);
    const section = String(path).split("/").at(-1)!;
    sent[section.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase())] = body.value;
  }
  return sent;
}

test("each section of the settings is saved as it is stored", async () => {
  storeSettings();
  const sent = {};

  for (const Page of [
    ShopSettingsPage,
    DeliverySettingsPage,
    OrderSettingsPage,
    InvoiceSettingsPage,
    LegalSettingsPage,
    ContentSettingsPage,
  ]) {
    await show(<Page />);
    Object.assign(sent, await saveSettings());
  }

  expect(sent).toEqual({ ...settings, terms: texts.terms.text, privacy: texts.privacy.text });
});

test("a template is published only in the shop's languages", async () => {
  storeSettings({ texts: { privacy: texts.privacy } });
  responses.set("/api/shop/terms", { version: "template", text: rich("Template") });

  await show(<LegalSettingsPage />);

  expect((await saveSettings())["terms"]).toEqual({ en: rich("Template").en });
});

test("a shop without a VAT rate is not given one of 0 %", async () => {
  storeSettings({ vat: { changes: [] } });

  await show(<OrderSettingsPage />);

  expect([field("percent").value, field("percent").required]).toEqual(["", true]);
});

test("a discount rule is saved as it is stored", async () => {
  const wines = { types: ["RED"], productIds: ["barolo"] };
  const rule = { name: rich("Dozen"), percent: 7, minimumBottles: 6, groupId: "club", wines };
  responses.set("/api/discount-rules", pageOf({ id: "rule", ...rule, ...validity }));

  await show(<DiscountRulesPage />);

  expect(await openAndSave("Edit")).toEqual({ ...rule, ...validity });
});

test("the limits of a discount code are saved as they are stored", async () => {
  const limits = { minimumSubtotal: 12_345, usesPerCustomer: 2, usesMax: 50, ...validity };
  const discount = { type: "PERCENT", value: 5 };
  responses.set("/api/discount-codes", pageOf({ id: "code", uses: 0, discount, ...limits }));

  await show(<DiscountCodesPage />);

  expect(await openAndSave("Edit")).toEqual(limits);
});

test("a mixed case is saved as it is stored", async () => {
  const terms = { name: rich("Trio"), description: rich("Three"), picture: "a", price: 240_000 };
  const parts = [{ product: wine, quantity: 3 }];
  const counts = { bottles: 3, listPrice: 270_000, available: 1 };
  responses.set(
    "/api/mixed-cases/all",
    pageOf({ id: "trio", archived: true, ...terms, ...counts, parts }),
  );

  await show(<MixedCasesPage />);

  expect(await openAndSave("Edit")).toEqual({
    ...terms,
    archived: true,
    parts: [{ productId: "barolo", quantity: 3 }],
  });
});

test("a holiday is saved as it is stored", async () => {
  const holiday = { from: validity.validFrom, until: validity.validUntil, message: rich("Away") };
  holidays.set({ closed: false, holiday });

  await show(<HolidaysPage />);

  expect((await submit(root.querySelector("form")!)).body).toEqual(holiday);
});

test("a sale's story is saved as it is stored", async () => {
  const story = { text: rich("Story"), picture: "a" };
  responses.set("/api/sales/noon/story", story);

  await show(<SaleStory of="noon" />);

  expect((await submit(root.querySelector("form")!)).body).toEqual(story);
});

test("a wine term is saved as it is stored", async () => {
  const term = { kind: "REGION", ...rich("Langhe"), others: ["Langa, Alta"], under: "Piedmont" };
  responses.set("/api/products/terms/own", pageOf({ id: "term", ...term }));
  url.set(new URL("?own", location.href));
  await show(<TermsPage />);

  await click("Edit");

  expect((await submit(field("en").form!)).body).toEqual(term);
});

test("an announcement is saved as it is stored", async () => {
  const draft = { subject: rich("News"), message: rich("Dear"), saleId: "noon", groupId: "club" };
  const save = vi.fn<(saved: Api["AnnouncementDraft"]) => Promise<void>>();
  await show(<DraftForm draft={draft} button="Save" save={save} />);

  await act(() => void root.querySelector("form")!.dispatchEvent(new Event("submit")));

  expect(save).toHaveBeenCalledExactlyOnceWith(draft);
});

test("a choice keeps a stored value that is no longer on offer", async () => {
  const methods: Api["OfferedMethod"][] = [{ method: "TRANSFER", groupIds: [] }];
  const item = { leftover: { to: "RELEASE", targetReleaseId: "noon" } } as AllocationItem;
  responses.set("/api/shop", { paymentMethods: ["PROVIDER", "AT_PICKUP"] });

  await show(
    <>
      <LeftoverChoice of={item} />
      <SaleMethodFields of={methods} />
      <select name="locale">
        <LanguageOptions chosen="fr" />
      </select>
    </>,
  );

  expect(field("leftover").lastElementChild).toHaveProperty("value", "noon");
  expect(JSON.parse(field("methods").value)).toEqual(methods);
  expect(field("locale").value).toBe("fr");
});
