import { render } from "preact";
import { act } from "preact/test-utils";
import { expect, test, vi } from "vitest";
import { RejectedError } from "../../main/web/common/session";
import { PasskeyButton } from "../../main/web/storefront/account/Passkeys";

const requestPasskey = vi.hoisted(() =>
  vi.fn<(options?: CredentialRequestOptions) => Promise<never>>(),
);
vi.mock("../../main/web/common/webAuthn", () => ({
  requestPasskey,
  canUsePasskeys: () => true,
}));
vi.mock("../../main/web/messages/later", () => ({ passkeyTexts: {} }));
vi.mock("../../main/web/common/Failure", () => ({ Failure: () => null }));
vi.mock("../../main/web/common/format", () => ({}));
vi.mock("../../main/web/common/shop", () => ({ shop: { languages: ["en"] } }));

test("the browser suggests passkeys again after the user has cancelled the button's request", async () => {
  localStorage.setItem("passkey", "used");
  vi.stubGlobal("PublicKeyCredential", { isConditionalMediationAvailable: async () => true });
  requestPasskey.mockRejectedValue(new RejectedError({ status: 0, code: "PASSKEY_NOT_USED" }));
  await act(() => render(<PasskeyButton then={null} />, document.body));

  document.querySelector("button")!.click();

  await expect
    .poll(() => requestPasskey.mock.calls.map(([options]) => options?.mediation))
    .toEqual(["conditional", undefined, "conditional"]);
  await act(() => render(null, document.body));
});
