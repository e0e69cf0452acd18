import { render } from "preact";
import { act } from "preact/test-utils";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { usePayment } from "../../main/web/storefront/order/usePayment";

const changeQuery = vi.hoisted(() => vi.fn<(changes: object) => void>());
vi.mock("../../main/web/common/router", () => ({
  go: vi.fn<() => void>(),
  useQuery: () => [new URLSearchParams("paymentKey=pm_1"), changeQuery],
}));

const payments = vi.fn<() => Response>();
const sessions = vi.fn<(body: unknown) => Response>();

const problem = (status: number, code: string, more = {}) =>
  Response.json(
    { status, code, ...more },
    { status, headers: { "Content-Type": "application/problem+json" } },
  );
const busy = () => problem(503, "SERVICE_UNAVAILABLE", { behindOtherPayments: true });

function Outcome() {
  const payment = usePayment("order-1");
  return <>{payment?.updatedOrder?.status ?? payment?.problem?.code}</>;
}

async function pay() {
  await act(() => render(<Outcome />, document.body));
  await vi.waitFor(async () => {
    await vi.runAllTimersAsync();
    expect(document.body.textContent).not.toBe("");
  });
  return document.body.textContent;
}

beforeEach(() => {
  vi.useFakeTimers();
  vi.resetAllMocks();
  sessions.mockImplementation(() => Response.json({}, { status: 201 }));
  vi.stubGlobal("fetch", async (path: string, { body }: { body: string }) =>
    path.endsWith("/payment") ? payments() : sessions(JSON.parse(body)),
  );
});

afterEach(() => act(() => render(null, document.body)));

test("a payment waits behind others for as long as it takes, and keeps its order", async () => {
  payments.mockImplementation(() =>
    payments.mock.calls.length < 30 ? busy() : Response.json({ status: "PREPARING" }),
  );

  expect(await pay()).toBe("PREPARING");
  expect(sessions).toHaveBeenCalledWith(expect.objectContaining({ opensWindow: true }));
});

test("the wait ends with the order", async () => {
  payments.mockImplementation(busy);
  sessions.mockImplementation(() => problem(410, "PAYMENT_WINDOW_CLOSED"));

  expect(await pay()).toBe("PAYMENT_WINDOW_CLOSED");
});

test("the payment key stays in the address while the provider is down", async () => {
  payments.mockImplementation(() => problem(503, "PAYMENT_UNAVAILABLE"));

  expect(await pay()).toBe("PAYMENT_UNAVAILABLE");
  expect(changeQuery).not.toHaveBeenCalled();
});
