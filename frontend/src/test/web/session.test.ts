import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Away, get, Refused } from "../../main/web/common/session";

const refresh = vi.fn<(key: string | null) => Response>();
const answer = (status: number) => new Response("{}", { status, headers: { "Retry-After": "2" } });
const REFRESHED = "session=9999999999";

beforeEach(() => {
  vi.useFakeTimers();
  refresh.mockReset();
  document.cookie = "session=1";
  vi.stubGlobal("fetch", async (path: string, init: RequestInit) =>
    path === "/api/session/refresh"
      ? refresh(new Headers(init.headers).get("Idempotency-Key"))
      : answer(path === "/api/holiday" || document.cookie.includes(REFRESHED) ? 200 : 401),
  );
});

afterEach(() => vi.runAllTimersAsync());

test.each([429, 500, 503])(
  "a refresh that gets %i is an outage only for what needs the login",
  async (status) => {
    refresh.mockReturnValue(answer(status));

    await expect(get("/api/users/me")).rejects.toBeInstanceOf(Away);
    await expect(get("/api/holiday")).resolves.toEqual({});
    expect(refresh).toHaveBeenCalledOnce();

    await vi.runAllTimersAsync();
    expect(refresh).toHaveBeenCalledTimes(40);
  },
);

test("a failed refresh is repeated after Retry-After", async () => {
  refresh.mockReturnValueOnce(answer(503)).mockImplementation(() => {
    document.cookie = REFRESHED;
    return answer(200);
  });
  await get("/api/holiday");

  await vi.advanceTimersByTimeAsync(1999);
  expect(refresh).toHaveBeenCalledOnce();
  await vi.advanceTimersByTimeAsync(1001);
  expect(refresh).toHaveBeenCalledTimes(2);
  await expect(get("/api/users/me")).resolves.toEqual({});
});

test("retries share an idempotency key, and the next refresh has a new one", async () => {
  refresh.mockReturnValueOnce(answer(503)).mockReturnValue(answer(200));
  await get("/api/holiday");
  await vi.runAllTimersAsync();
  await get("/api/holiday");

  const [first, retry, next] = refresh.mock.calls.flat();
  expect(first).toMatch(/^[\w-]{16,64}$/);
  expect(retry).toBe(first);
  expect(next).not.toBe(first);
});

test("a login that has ended is no outage", async () => {
  refresh.mockReturnValue(answer(401));

  await expect(get("/api/users/me")).rejects.toBeInstanceOf(Refused);
});
