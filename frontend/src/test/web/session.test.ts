import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { UnavailableError, get, RejectedError } from "../../main/web/common/session";

const refresh = vi.fn<(key: string | null) => Response>();
const responseWith = (status: number) =>
  new Response("{}", { status, headers: { "Retry-After": "2" } });
const REFRESHED = "session=9999999999";

beforeEach(() => {
  vi.useFakeTimers();
  refresh.mockReset();
  document.cookie = "session=1";
  vi.stubGlobal("fetch", async (path: string, init: RequestInit) =>
    path === "/api/session/refresh"
      ? refresh(new Headers(init.headers).get("Idempotency-Key"))
      : responseWith(path === "/api/holiday" || document.cookie.includes(REFRESHED) ? 200 : 401),
  );
});

afterEach(() => vi.runAllTimersAsync());

test.each([429, 500, 503])(
  "a refresh that gets %i is an outage only for what needs the login",
  async (status) => {
    refresh.mockReturnValue(responseWith(status));

    await expect(get("/api/users/me")).rejects.toBeInstanceOf(UnavailableError);
    await expect(get("/api/holiday")).resolves.toEqual({});
    expect(refresh).toHaveBeenCalledOnce();

    await vi.runAllTimersAsync();
    expect(refresh).toHaveBeenCalledTimes(40);
  },
);

test("a failed refresh is retried after Retry-After", async () => {
  refresh.mockReturnValueOnce(responseWith(503)).mockImplementation(() => {
    document.cookie = REFRESHED;
    return responseWith(200);
  });
  await get("/api/holiday");

  await vi.advanceTimersByTimeAsync(1999);
  expect(refresh).toHaveBeenCalledOnce();
  await vi.advanceTimersByTimeAsync(1001);
  expect(refresh).toHaveBeenCalledTimes(2);
  await expect(get("/api/users/me")).resolves.toEqual({});
});

test("retries share an idempotency key, and the next refresh has a new one", async () => {
  refresh.mockReturnValueOnce(responseWith(503)).mockReturnValue(responseWith(200));
  await get("/api/holiday");
  await vi.runAllTimersAsync();
  await get("/api/holiday");

  const [first, retry, next] = refresh.mock.calls.flat();
  expect(first).toMatch(/^[\w-]{16,64}$/);
  expect(retry).toBe(first);
  expect(next).not.toBe(first);
});

test("a login that has ended is no outage", async () => {
  refresh.mockReturnValue(responseWith(401));

  await expect(get("/api/users/me")).rejects.toBeInstanceOf(RejectedError);
});
