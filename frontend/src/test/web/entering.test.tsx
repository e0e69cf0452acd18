import { render, type VNode } from "preact";
import { act } from "preact/test-utils";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { Sale, Wine } from "../../main/web/common/api";
import { enterOnce } from "../../main/web/common/postOnce";
import { RejectedError, type Problem } from "../../main/web/common/session";
import { CouponsPage } from "../../main/web/storefront/account/CouponsPage";
import type { OfferItem } from "../../main/web/storefront/offer/OfferProps";
import { SeveralWines } from "../../main/web/storefront/offer/SeveralWines";
import { ReleaseStatus } from "../../main/web/storefront/release/ReleaseStatus";

const responses = vi.hoisted(() => new Map<string | undefined, unknown>());

vi.mock("../../main/web/common/useLoaded", () => ({
  useLoaded: (path?: string) => ({ data: responses.get(path) }),
}));
vi.mock("../../main/web/common/live", () => ({ isConnected: () => true, useChanges: () => {} }));
vi.mock("../../main/web/common/session", async (original) => ({
  ...(await original()),
  isLoggedIn: () => true,
}));
vi.mock("../../main/web/common/pictures");
vi.mock("../../main/web/common/postOnce");

const wine = { id: "barolo", title: "Barolo", price: 90_000, packSize: 1 } as Wine;
const reload = async () => {};

const saleWith = (remaining: number) =>
  ({
    id: "sale",
    status: remaining > 0 ? "OPEN" : "SOLD_OUT",
    startsAt: "2020-01-01T00:00:00Z",
    productId: wine.id,
    quantity: 6,
    remaining,
    waiting: 0,
    perCustomer: 1,
    hasWaitlist: true,
  }) as Sale;

/** Each page, given the number of units that are left. */
const pages: Record<string, (remaining: number) => VNode> = {
  "a release": (remaining) => (
    <ReleaseStatus sale={saleWith(remaining)} wine={wine} reload={reload} />
  ),
  "a release of several wines": (remaining) => {
    const sale = saleWith(remaining);
    const items = [{ ...sale, wine, price: wine.price, limit: 1 } as unknown as OfferItem];
    return <SeveralWines {...{ sale, items, reload }} story={null} RemindMe={() => null} />;
  },
  "a coupon campaign": (remaining) => {
    const discount = { type: "PERCENT", value: 10 };
    const campaign = { id: "spring", validUntil: "2100-01-01", discount, remaining, waiting: 0 };
    responses
      .set("/api/coupons?size=100", { content: [], waitlists: [] })
      .set("/api/coupon-campaigns?size=100", { content: [campaign] });
    return <CouponsPage />;
  },
};

const root = document.body.appendChild(document.createElement("div"));
const show = (page: VNode | null) => act(() => render(page, root));
const button = () => root.querySelector<HTMLButtonElement>("button.primary")!;

beforeEach(() =>
  localStorage.setItem("chosen:sale", JSON.stringify({ quantities: { barolo: 1 } })),
);

afterEach(() => show(null));

test.each(Object.entries(pages))(
  "%s does not look sold out until the customer's own entry has its response",
  async (_, pageWith) => {
    let reject: (error: Error) => void;
    vi.mocked(enterOnce).mockReturnValue(new Promise((_resolve, it) => (reject = it)));
    await show(pageWith(1));
    await act(async () => button().click());
    const headings = () => [...root.querySelectorAll("h2")].map((it) => it.textContent);
    const before = [headings(), button().textContent];

    await show(pageWith(0));

    expect([headings(), button().textContent]).toEqual(before);
    reject!(new RejectedError({ code: "SOLD_OUT" } as Problem));
    await expect.poll(() => button().textContent).toContain("waitlist");
  },
);
