import { render } from "preact";
import { afterEach, expect, test, vi } from "vitest";

import { LogOutButton } from "../../main/web/common/LogOutButton";
import { useAction } from "../../main/web/common/useAction";

afterEach(() => void vi.unstubAllGlobals());

test("a button is not left busy by an unexpected error", async () => {
  const page = document.createElement("div");
  let fail: (error: Error) => void;
  const work = new Promise((_, reject) => (fail = reject));
  let run: ReturnType<typeof useAction>["run"];
  function Button() {
    const action = useAction();
    run = action.run;
    return <>{action.isBusy ? "busy" : "ready"}</>;
  }
  render(<Button />, page);
  const running = run!(() => work);
  await expect.poll(() => page.textContent).toBe("busy");

  fail!(new TypeError("a bug"));

  await expect(running).rejects.toThrow("a bug");
  await expect.poll(() => page.textContent).toBe("ready");
});

test("a user learns that the logout has failed", async () => {
  vi.stubGlobal("fetch", () => Promise.reject(new TypeError("offline")));
  const page = document.createElement("div");
  render(<LogOutButton class="button" label="Sign out" next="/" />, page);

  page.querySelector("button")!.click();

  await expect.poll(() => page.querySelector("[role=alert]")?.textContent).toMatch(/\w/);
});
