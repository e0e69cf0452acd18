import { render } from "preact";
import { useEffect } from "preact/hooks";
import { act } from "preact/test-utils";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { outage, UnavailableError, call } from "../../main/web/common/session";
import { RetryNotice, useAuthRetry } from "../../main/web/storefront/account/useAuthRetry";

const enter = vi.hoisted(() => vi.fn<() => Promise<void>>());
vi.mock("../../main/web/common/user", () => ({ enter }));
vi.mock("../../main/web/messages/later", () => ({ loginTexts: { waiting: "Please wait" } }));

const shop = vi.fn<() => Promise<Response>>();
let authRetry: ReturnType<typeof useAuthRetry>;

function Form({ isBusy = false }) {
  const hook = useAuthRetry();
  useEffect(() => void (authRetry = hook));
  return <RetryNotice isBusy={isBusy} />;
}

const rejection = (status: number, code: string) => async () =>
  new Response(JSON.stringify({ status, code }), {
    status,
    headers: { "Content-Type": "application/problem+json", "Retry-After": "2" },
  });
const busy = rejection(503, "SERVICE_UNAVAILABLE");

/** Returns whether the login has succeeded. */
async function logIn(more = {}) {
  const credentials = { email: "ann@example.com", password: "a long secret", ...more };
  const outcome = authRetry.logIn(credentials, null).then(
    () => true,
    () => false,
  );
  await vi.runAllTimersAsync();
  return outcome;
}

beforeEach(async () => {
  vi.useFakeTimers();
  vi.resetAllMocks();
  outage.set(false);
  vi.stubGlobal("fetch", shop);
  await act(() => render(<Form />, document.body));
});

afterEach(() => act(() => render(null, document.body)));

test("a login is retried until the shop takes it", async () => {
  shop.mockImplementationOnce(busy).mockImplementationOnce(rejection(429, "TOO_MANY_REQUESTS"));
  shop.mockResolvedValue(new Response(null, { status: 204 }));

  expect(await logIn()).toBe(true);
  expect(shop).toHaveBeenCalledTimes(3);
  expect(enter).toHaveBeenCalledOnce();
});

test("the notice appears after two seconds, and goes with the response", async () => {
  await act(() => render(<Form isBusy />, document.body));
  const notice = document.querySelector("[aria-live]")!;
  expect(notice.textContent).toBe("");

  await act(() => void vi.advanceTimersByTime(2000));
  expect(notice.textContent).toBe("Please wait");

  await act(() => render(<Form />, document.body));
  expect(notice.textContent).toBe("");
});

test.each([
  ["a wrong password", rejection(401, "BAD_CREDENTIALS"), {}],
  ["a locked login", rejection(429, "LOGIN_LOCKED"), {}],
  ["a two-factor code", busy, { code: "123456" }],
])("%s is not repeated", async (_, respond, more) => {
  shop.mockImplementation(respond);

  expect(await logIn(more)).toBe(false);
  expect(shop).toHaveBeenCalledOnce();
});

test("a request that spends something is retried only after the rate limit", async () => {
  shop.mockImplementationOnce(rejection(429, "TOO_MANY_REQUESTS")).mockImplementation(busy);
  const body = { email: "ann@example.com", password: "a long secret" };

  const outcome = authRetry
    .withRateLimitRetry(() => call("POST", "/api/session/link", { body }))
    .catch((error: unknown) => error);
  await vi.runAllTimersAsync();

  expect(await outcome).toBeInstanceOf(UnavailableError);
  expect(shop).toHaveBeenCalledTimes(2);
});

test("a form that the customer has left retries nothing", async () => {
  shop.mockImplementation(async () => {
    await act(() => render(null, document.body));
    return busy();
  });

  expect(await logIn()).toBe(false);
  expect(shop).toHaveBeenCalledOnce();
});

test("the form gives up after two minutes", async () => {
  const sentAt: number[] = [];
  shop.mockImplementation(() => {
    sentAt.push(Date.now());
    return busy();
  });

  expect(await logIn()).toBe(false);
  expect((sentAt.at(-1)! - sentAt[0]!) / 60_000).toBeCloseTo(2, 0);
});
