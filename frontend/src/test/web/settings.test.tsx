import { render } from "preact";
import { act } from "preact/test-utils";
import { expect, test, vi, type Mock } from "vitest";

import { call } from "../../main/web/common/session";
import { proposed } from "../../main/web/console/settings/DeliveryFields";
import { SettingField, settingsIn } from "../../main/web/console/settings/SettingField";
import { SettingsForm } from "../../main/web/console/settings/SettingsForm";
import type { View } from "../../main/web/console/settings/values";

vi.mock("../../main/web/common/session", async (original) => ({
  ...(await original<object>()),
  call: vi.fn<() => Promise<object>>(() => Promise.resolve({})),
}));

test("a setting has the bounds of the API, and its form sends it in the unit of the API", async () => {
  const view = { settings: { version: 3 }, lastChanges: [] } as unknown as View;
  const setting = settingsIn("LIMITS", { bottlesMax: 24, pause: "PT1H" });
  render(
    <SettingsForm latest={{ view, reload: () => Promise.resolve() }} section="LIMITS">
      {() => (
        <>
          <SettingField {...setting("bottlesMax")} />
          <SettingField {...setting("pause")} unit="hours" />
        </>
      )}
    </SettingsForm>,
    document.body,
  );
  const pause = document.querySelector<HTMLInputElement>("[name=pause]")!;
  expect([pause.value, pause.getAttribute("max")]).toEqual(["1", "168"]);

  pause.value = "1.5";
  await act(() => void pause.form!.dispatchEvent(new Event("submit")));

  expect(call).toHaveBeenCalledWith("PUT", "/api/settings/limits", {
    body: { basedOn: 3, value: { bottlesMax: 24, pause: "PT5400S" } },
  });
});

test.each([
  { open: false, lastChanges: [], countries: ["FR"] },
  { open: false, lastChanges: [{ section: "DELIVERY" }], countries: [] },
  { open: true, lastChanges: [], countries: [] },
])("only a new shop is proposed its own country: $open $lastChanges", (it) => {
  const delivery = { countries: [] };
  const settings = { delivery, opening: { open: it.open }, region: { country: "FR" } };
  const view = { settings, lastChanges: it.lastChanges } as unknown as View;

  expect(proposed(view.settings.delivery, view).countries).toEqual(it.countries);
});

test("text that is typed during a save stays in the form, and the next save sends it", async () => {
  const page = document.body.appendChild(document.createElement("div"));
  const show = (view: View) =>
    render(
      <SettingsForm latest={{ view, reload: () => Promise.resolve() }} section="LIMITS">
        {() => <SettingField {...settingsIn("LIMITS", { bottlesMax: 24 })("bottlesMax")} />}
      </SettingsForm>,
      page,
    );
  const input = () => page.querySelector("input")!;
  const status = () => page.querySelector("[role=status]")!.textContent;
  const isBusy = () => page.querySelector("form button")!.getAttribute("aria-disabled");
  const submit = () => act(() => void input().form!.dispatchEvent(new Event("submit")));
  let respond: (view: View) => void;
  const response = new Promise<View>((resolve) => (respond = resolve));
  (call as unknown as Mock<() => Promise<View>>).mockReturnValueOnce(response);
  show(viewAt(3));
  await submit();

  input().value = "36";
  await act(() => void input().dispatchEvent(new Event("input", { bubbles: true })));
  show(viewAt(4));
  respond!(viewAt(4));

  await expect.poll(isBusy).toBe("false");
  expect([input().value, status()]).toEqual(["36", ""]);
  expect(page.querySelector("[role=alert]")).toBeNull();

  await submit();

  expect(call).toHaveBeenLastCalledWith("PUT", "/api/settings/limits", {
    body: { basedOn: 4, value: { bottlesMax: 36 } },
  });
  await expect.poll(status).not.toBe("");
});

function viewAt(version: number) {
  const change = { section: "LIMITS", version, changedByName: "Kim", at: "2027-01-04T10:00:00Z" };
  return { settings: { version }, lastChanges: [change] } as unknown as View;
}
