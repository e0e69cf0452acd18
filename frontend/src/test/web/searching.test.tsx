import { render } from "preact";
import { act } from "preact/test-utils";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { apiPath } from "../../main/web/common/apiPath";
import { clearCache } from "../../main/web/common/useLoaded";
import { Rows } from "../../main/web/console/Rows";

const root = document.createElement("div");
let respond: (response: Response) => void;

const found = (id: string) =>
  Response.json({ content: [{ id }], page: { totalElements: 1, totalPages: 1 } });
const cells = () => [...root.querySelectorAll("td")].map((it) => it.textContent);
const isBusy = () => !!root.querySelector("section[aria-busy=true]");

async function search(q: string) {
  const isSent = new Promise<void>((sent) =>
    vi.stubGlobal("fetch", () => {
      sent();
      return new Promise((resolve) => (respond = resolve));
    }),
  );
  await act(() =>
    render(
      <Rows
        title="Wines"
        path={apiPath("/api/products", { q })}
        idOf={({ id }) => id}
        columns={[{ title: "Wine", cell: ({ id }) => id }]}
        none="No wines"
      />,
      root,
    ),
  );
  await isSent;
}

beforeEach(async () => {
  await search("bar");
  respond(found("barolo"));
  await vi.waitUntil(() => cells().includes("barolo"));
});

afterEach(async () => {
  await act(() => render(null, root));
  clearCache();
  vi.unstubAllGlobals();
});

test("the previous results are marked as outdated while a search is pending", async () => {
  await search("cha");
  expect(isBusy()).toBe(true);

  respond(found("chablis"));

  await expect.poll(cells).toEqual(["chablis"]);
  expect(isBusy()).toBe(false);
});

test("a rejected search does not keep the previous results", async () => {
  await search("cha");

  respond(new Response("", { status: 400 }));

  await expect.poll(() => root.querySelector("[role=alert]")).not.toBeNull();
  expect(cells()).toEqual([]);
});
