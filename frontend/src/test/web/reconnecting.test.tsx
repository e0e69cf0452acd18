import { render } from "preact";
import { act } from "preact/test-utils";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { enter, useChanges, watch } from "../../main/web/common/live";

let sockets: FakeSocket[];

class FakeSocket {
  static CONNECTING = 0;
  static OPEN = 1;
  static CLOSED = 3;

  readyState = FakeSocket.CONNECTING;
  sent: unknown[] = [];
  onopen?: () => void;
  onclose?: () => void;

  constructor() {
    sockets.push(this);
  }

  open() {
    this.readyState = FakeSocket.OPEN;
    this.onopen?.();
  }

  send(frame: string) {
    this.sent.push(JSON.parse(frame));
  }

  close() {
    this.readyState = FakeSocket.CLOSED;
    this.onclose?.();
  }
}

const latest = () => sockets.at(-1)!;
const listener = vi.fn<() => void>();
const onPush = vi.fn<() => void>();
let unwatch: () => void;

function Page() {
  useChanges(listener);
  return null;
}

beforeEach(async () => {
  sockets = [];
  vi.useFakeTimers();
  vi.stubGlobal("WebSocket", FakeSocket);
  vi.spyOn(Math, "random").mockReturnValue(1);
  unwatch = watch({ path: "/api/holiday", onPush });
  await act(() => render(<Page />, document.body));
  await vi.runAllTimersAsync();
  latest().open();
  await vi.runAllTimersAsync();
  vi.clearAllMocks();
});

afterEach(async () => {
  unwatch();
  await act(() => render(null, document.body));
});

/** Breaks the connection, and returns the milliseconds until the page tries another one. */
async function loseConnection() {
  const lostAt = Date.now();
  latest().close();
  await vi.runAllTimersAsync();
  expect(latest().readyState).toBe(FakeSocket.CONNECTING);
  return Date.now() - lostAt;
}

test("the pause doubles up to ten seconds, and is short again after a success", async () => {
  const pauses = [];
  for (let attempt = 0; attempt < 5; attempt++) pauses.push(await loseConnection());
  latest().open();
  pauses.push(await loseConnection());

  expect(pauses).toEqual([2000, 4000, 8000, 10_000, 10_000, 2000]);
});

test("the pause is random, so that clients do not all reconnect at once", async () => {
  vi.mocked(Math.random).mockReturnValue(0);

  expect(await loseConnection()).toBe(500);
});

test("the page loads what it may have missed, and watches again on the new connection", async () => {
  await loseConnection();
  latest().open();
  await vi.runAllTimersAsync();

  expect(onPush).toHaveBeenCalledExactlyOnceWith();
  expect(listener).toHaveBeenCalledExactlyOnceWith(undefined);
  expect(latest().sent).toEqual([{ type: "watch", paths: ["/api/holiday"] }]);
});

test("an entry stops waiting for its response as soon as the connection is lost", async () => {
  const response = enter({ key: "first" });

  latest().close();

  expect(latest().sent).toContainEqual(expect.objectContaining({ type: "enter", key: "first" }));
  expect(await response).toBeUndefined();
});

test("a hidden page has no connection until it is shown again", async () => {
  const setHidden = async (isHidden: boolean) => {
    vi.spyOn(document, "hidden", "get").mockReturnValue(isHidden);
    document.dispatchEvent(new Event("visibilitychange"));
    await vi.runAllTimersAsync();
    return sockets.map(({ readyState }) => readyState);
  };

  expect(await setHidden(true)).toEqual([FakeSocket.CLOSED]);
  expect(await setHidden(false)).toEqual([FakeSocket.CLOSED, FakeSocket.CONNECTING]);
});
