import { render } from "preact";
import { act } from "preact/test-utils";
import { expect, test, vi } from "vitest";

import { call } from "../../main/web/common/session";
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
