import { render } from "preact";
import { afterEach, expect, test, vi } from "vitest";

import { Failure } from "../../main/web/common/Failure";
import { Field } from "../../main/web/common/Field";
import { LogOutButton } from "../../main/web/common/LogOutButton";
import { RejectedError, type Problem } from "../../main/web/common/session";
import { useAction } from "../../main/web/common/useAction";
import { Action } from "../../main/web/console/Action";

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

test("the fields of a dialog are locked while its request is in flight", async () => {
  const page = document.createElement("div");
  let respond: (result: unknown) => void;
  const request = new Promise((resolve) => (respond = resolve));
  render(
    <Action title="Add a note" button="Save" action={() => request}>
      <input name="note" />
    </Action>,
    page,
  );
  const isLocked = () => !!page.querySelector("[inert] input");

  page.querySelector("form")!.dispatchEvent(new Event("submit", { cancelable: true }));

  await expect.poll(isLocked).toBe(true);
  respond!({});
  await expect.poll(isLocked).toBe(false);
});

test("a rejected form names its fields by their labels, and never by their paths", async () => {
  const page = document.body.appendChild(document.createElement("div"));
  const errors = ["address.phone", "address.phone", "lines"].map((field) => ({ field }));
  const rejection = new RejectedError({ code: "INVALID_REQUEST", errors } as Problem);
  render(
    <Action title="Edit" button="Save" action={() => Promise.reject(rejection)}>
      <Field name="recipient" label="Recipient" />
      <Field name="phone" label="Phone number" />
    </Action>,
    page,
  );

  page.querySelector("form")!.dispatchEvent(new Event("submit", { cancelable: true }));

  await expect
    .poll(() => page.querySelector("[role=alert] b")?.textContent)
    .toBe("Not accepted: Phone number");
});

test("a checkout names a field of another form, also beside a billing address", async () => {
  const page = document.body.appendChild(document.createElement("main"));
  const errors = ["fulfilment.address.postalCode", "method"].map((field) => ({ field }));
  render(
    <>
      <form>
        <Field name="postalCode" label="Postleitzahl" isInvalid />
      </form>
      <form>
        <Field name="postalCode" label="PLZ der Rechnung" />
      </form>
      <fieldset>
        <legend>Zahlungsart</legend>
        <input type="radio" name="method" />
        <input type="radio" name="method" />
      </fieldset>
      <section>
        <Failure of={{ code: "INVALID_REQUEST", errors } as Problem} />
      </section>
    </>,
    page,
  );

  await expect
    .poll(() => page.querySelector("[role=alert] b")?.textContent)
    .toBe("Not accepted: Postleitzahl, Zahlungsart");
});

test("a user learns that the logout has failed", async () => {
  vi.stubGlobal("fetch", () => Promise.reject(new TypeError("offline")));
  const page = document.createElement("div");
  render(<LogOutButton class="button" label="Sign out" next="/" />, page);

  page.querySelector("button")!.click();

  await expect.poll(() => page.querySelector("[role=alert]")?.textContent).toMatch(/\w/);
});
