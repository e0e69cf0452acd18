import { render } from "preact";
import { act } from "preact/test-utils";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { Sale } from "../../main/web/common/api";
import { cannotConnect, useChanges } from "../../main/web/common/live";
import { enterOnce } from "../../main/web/common/postOnce";
import { useEntry } from "../../main/web/storefront/release/useEntry";

vi.mock("../../main/web/common/live");
vi.mock("../../main/web/common/postOnce");
vi.mock("../../main/web/common/session", async (original) => ({
  ...(await original()),
  isLoggedIn: () => true,
}));
const requested = vi.hoisted(() => new Set<string>());
vi.mock("../../main/web/common/useLoaded", () => ({
  useLoaded: (path?: string) => ({ data: path && void requested.add(path) }),
}));

const ENTRY = "/api/sales/sale/entries/me?optional=true";
const root = document.createElement("div");
const sale = { id: "sale", status: "SOLD_OUT", productId: "barolo" } as Sale;

function Release() {
  const { enter } = useEntry(sale, async () => {}, { quantity: 1 }, false);
  return <button onClick={() => void enter()}>Enter</button>;
}

/** Without a sale, tells the page that it may have missed changes. */
const pushOrderOf = (saleId?: string) =>
  act(() =>
    vi
      .mocked(useChanges)
      .mock.lastCall![0](
        saleId ? { type: "order", id: "order", status: "NOTPAYED", at: "", saleId } : undefined,
      ),
  );

beforeEach(() => {
  requested.clear();
  vi.mocked(cannotConnect).mockReturnValue(false);
  return act(() => render(<Release />, root));
});

afterEach(() => act(() => render(null, root)));

test("a page requests the entry only when it is sent an order of its sale", async () => {
  await pushOrderOf("another sale");
  await pushOrderOf();
  expect([...requested]).toEqual([]);

  await pushOrderOf("sale");

  expect([...requested]).toEqual([ENTRY]);
});

test("a page that gets no connection requests the entry", async () => {
  vi.mocked(cannotConnect).mockReturnValue(true);

  await pushOrderOf();

  expect([...requested]).toEqual([ENTRY]);
});

test("an order that overtakes the response to the page's own entry causes no request", async () => {
  vi.mocked(enterOnce).mockReturnValue(new Promise(() => {}));
  await act(() => root.querySelector("button")!.click());

  await pushOrderOf("sale");

  expect([...requested]).toEqual([]);
});
