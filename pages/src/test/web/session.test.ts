import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Away, get, Refused } from "../../main/web/common/session";

const renew = vi.fn<() => Response>();
const answer = (status: number) => new Response("{}", { status, headers: { "Retry-After": "2" } });
const RENEWED = "session=9999999999";

beforeEach(() => {
  vi.useFakeTimers();
  renew.mockReset();
  document.cookie = "session=1";
  vi.stubGlobal("fetch", async (path: string) =>
    path === "/api/session/refresh"
      ? renew()
      : answer(path === "/api/closure" || document.cookie.includes(RENEWED) ? 200 : 401),
  );
});

afterEach(() => vi.runAllTimersAsync());

test.each([429, 500, 503])(
  "a renewal that gets %i is an outage only for what needs the login",
  async (status) => {
    renew.mockReturnValue(answer(status));

    await expect(get("/api/users/me")).rejects.toBeInstanceOf(Away);
    await expect(get("/api/closure")).resolves.toEqual({});
    expect(renew).toHaveBeenCalledOnce();

    await vi.runAllTimersAsync();
    expect(renew).toHaveBeenCalledTimes(4);
  },
);

test("a failed renewal is repeated after Retry-After", async () => {
  renew.mockReturnValueOnce(answer(503)).mockImplementation(() => {
    document.cookie = RENEWED;
    return answer(200);
  });
  await get("/api/closure");

  await vi.advanceTimersByTimeAsync(1999);
  expect(renew).toHaveBeenCalledOnce();
  await vi.advanceTimersByTimeAsync(1001);
  expect(renew).toHaveBeenCalledTimes(2);
  await expect(get("/api/users/me")).resolves.toEqual({});
});

test("a login that has ended is no outage", async () => {
  renew.mockReturnValue(answer(401));

  await expect(get("/api/users/me")).rejects.toBeInstanceOf(Refused);
});
