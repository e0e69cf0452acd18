import { render } from "preact";
import { act } from "preact/test-utils";
import { expect, test, vi } from "vitest";

import { SaleMethodFields } from "../../main/web/console/settings/PaymentMethodFields";

vi.mock("../../main/web/common/useLoaded", () => ({
  useLoaded: (path: string) => ({
    data:
      path === "/api/shop"
        ? { paymentMethods: ["PROVIDER", "TRANSFER"] }
        : [{ id: "1", name: "Club" }],
  }),
}));

test("a sale can limit a method to a group, but has to keep one for all customers", async () => {
  const form = document.body.appendChild(document.createElement("form"));
  const onChoose = vi.fn<(methods: unknown) => void>();
  render(<SaleMethodFields onChoose={onChoose} />, form);
  const tick = (label: string) =>
    act(() =>
      [...form.querySelectorAll("label")]
        .filter((it) => it.textContent.startsWith(label))
        .at(-1)!
        .querySelector("input")!
        .click(),
    );

  await tick("Use shop default");
  await tick("Club");
  expect(onChoose).toHaveBeenLastCalledWith([
    { method: "PROVIDER", groupIds: [] },
    { method: "TRANSFER", groupIds: ["1"] },
  ]);
  expect(form.checkValidity()).toBe(true);

  await tick("Online");
  expect(form.checkValidity()).toBe(false);

  await tick("Use shop default");
  expect(onChoose).toHaveBeenLastCalledWith([]);
});
