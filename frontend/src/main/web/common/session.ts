import type { Api } from "./api";
import type { ResponseOf, BodyOf, Method, NoOthers, PathFor } from "./apiPath";
import { observe } from "./clock";
import { storedKey, withKey } from "./idempotencyKey";
import { createStore } from "./store";

/** A problem document (RFC 9457). Use `code` to distinguish problems. */
export type Problem = Omit<Api["Problem"], "errors"> & {
  /** `row` is set for errors in an uploaded file. */
  errors?: { row?: number; field: string; message: string }[];
  /** Why an uploaded file cannot be read at all, and in which row. */
  fileError?: string;
  fileRow?: number;
  /** The limit that an uploaded file exceeds. */
  fileLimit?: number;
  fileLimitUnit?: "ROWS" | "COLUMNS" | "MEGABYTES";
  /** The name of a bank statement's unsupported format, such as `MT940`. */
  fileFormat?: string;
  orderId?: string;
  /** The exact obstacle, if the code stands for several. */
  cause?: string;
  /** The sales that conflict with a holiday. */
  sales?: { id: string; name: string }[];
  /** The time of a count on the day of a POS file's row. */
  countedAt?: string;
  /** The address of a login link that has no account yet. */
  email?: string;
  /** The link confirms a new address, for which the password of its account is enough. */
  askForPassword?: boolean;
  /** What recording a bank transfer would do, which staff have to accept first. */
  effect?: Api["BankTransferView"]["effect"];
  /** True only if the payment provider has confirmed that nothing was charged. */
  noMoneyMoved?: boolean;
  /** The shop is up, but has to complete other payments before this one. */
  behindOtherPayments?: boolean;
  /** The shop is up, but has no room for another import, export, photo or audit. Nothing was done. */
  behindHeavyWork?: boolean;
  /** The page that the customer has to visit first. */
  url?: string;
  /** A proof of work that has to be solved before a sign-up. */
  challenge?: { challenge: string; salt: string; maxnumber: number };
  /** The limit on unpaid bottles, the bottles in other orders, and the products that count. */
  limit?: number;
  unpaid?: number;
  scarceProductIds?: string[];
  /** The time until which such requests are rejected. */
  until?: string;
  /** The number of seconds to wait, from the header `Retry-After`. */
  retryAfter?: number;
};

/** The API rejected the request. */
export class RejectedError extends Error {
  constructor(readonly problem: Problem) {
    super(`${problem.status} ${problem.code}`);
  }

  get retryAfter() {
    return this.problem.retryAfter;
  }
}

/** There was no response, or the service was unavailable: the same request may succeed later. */
export class UnavailableError extends Error {
  /** @param retryAfter the number of seconds to wait, from the header `Retry-After` */
  constructor(readonly retryAfter?: number) {
    super();
  }
}

/** Returns the problem that a page shows for a failed request. Any other error is thrown again. */
export function problemOf(error: unknown): Problem {
  if (error instanceof RejectedError) return error.problem;
  if (error instanceof UnavailableError) return { status: 0, code: "UNREACHABLE" };
  throw error;
}

/** Whether a request has failed, which does not mean that there is nothing to find. */
export const isFault = ({ status }: Problem) => status === 429 || status >= 500;

export const isRejection = (error: unknown, code: string): error is RejectedError =>
  error instanceof RejectedError && error.problem.code === code;

/** Whether the shop or the connection was down at the last request. */
export const outage = createStore(false);

/** When each request that has no complete response yet was sent, by `performance.now()`. */
export const pendingRequests = createStore<{ sentAt: number }[]>([]);

function whilePending<T>(work: Promise<T>, sentAt: number) {
  const request = { sentAt };
  pendingRequests.set([...pendingRequests.get(), request]);
  return work.finally(() =>
    pendingRequests.set(pendingRequests.get().filter((it) => it !== request)),
  );
}

/** Counts this page's successful writes. */
export const ownChanges = createStore(0);

/** The fields that the API named when it last rejected a request because of them. */
export const invalidFields = createStore<NonNullable<Problem["errors"]>>([]);

/** When the access token expires. The tokens themselves are in cookies that scripts cannot read. */
function expiry(): number | undefined {
  const match = /(?:^|; )session=(\d+)/.exec(document.cookie);
  return match ? Number(match[1]) * 1000 : undefined;
}

export const isLoggedIn = () => expiry() !== undefined;

/** Enough for several minutes of overload. After that, the next request starts again. */
const REFRESH_ATTEMPTS = 40;
const REFRESH_BACKOFF_SECONDS_MAX = 5;
const REFRESH_KEY = "once:refresh";

/** Why the last refresh has failed, until the next one may be sent. */
let refreshFailure: UnavailableError | undefined;

/**
 * Gets a new access token with the user's current rights. All tabs share one lock, because a
 * refresh token can be used only once.
 *
 * A failure is returned and not thrown, because much works without a new token. The request is then
 * retried in the background. The shop may have spent the token, so each retry has the same
 * idempotency key, without which it would count as theft.
 */
export async function refresh(seen = expiry(), attempt = 1): Promise<UnavailableError | undefined> {
  const refreshOnce = async () => {
    if (seen === undefined || seen !== expiry()) return undefined;
    if (refreshFailure) return refreshFailure;
    const response = await send("POST", "/api/session/refresh" satisfies PathFor<"POST">, {
      headers: { "Idempotency-Key": storedKey(REFRESH_KEY, `${seen}`) },
    }).catch(() => undefined);
    if (response && response.status !== 429 && response.status < 500) {
      localStorage.removeItem(REFRESH_KEY);
      return undefined;
    }

    const backoff = Math.min(attempt, REFRESH_BACKOFF_SECONDS_MAX);
    const seconds = Math.max(backoff, Number(response?.headers.get("Retry-After")) || 0);
    const retry = () => {
      refreshFailure = undefined;
      if (attempt < REFRESH_ATTEMPTS) void refresh(seen, attempt + 1);
    };
    setTimeout(retry, 1000 * (seconds + Math.random()));
    return (refreshFailure = new UnavailableError(seconds));
  };
  // Browsers do not offer the Web Locks API on plain HTTP, except on localhost.
  return navigator.locks?.request("session", refreshOnce) ?? refreshOnce();
}

/** Calls [refresh] if the present access token has expired. */
export async function refreshIfExpired() {
  if ((expiry() ?? Infinity) < Date.now() + 10_000) await refresh();
}

async function send(method: string, path: string, init?: RequestInit): Promise<Response> {
  const sent = Date.now();
  try {
    const response = await fetch(path, { ...init, method, signal: AbortSignal.timeout(40_000) });
    const time = Number(response.headers.get("X-Server-Time"));
    if (time) observe(time, sent, Date.now());
    return response;
  } catch {
    return unreachable();
  }
}

function unreachable(): never {
  outage.set(true);
  throw new UnavailableError();
}

/** Prompts the user to log in again, and returns whether they have. Only the console has this. */
export const stepUp: { prompt?: () => Promise<boolean> } = {};

/** Whether the request needs a recent login (RFC 9470), which a refresh does not give. */
const needsStepUp = (response: Response) =>
  response.headers.get("WWW-Authenticate")?.includes("insufficient_user_authentication");

/**
 * Whether a request may succeed with a new access token. That is so if the current token has
 * expired, or was issued before the user confirmed the address or passed the age check, perhaps
 * on another device.
 */
async function isOutdated(response: Response) {
  if (response.status !== 403) return response.status === 401 && !needsStepUp(response);
  const { code } = await response
    .clone()
    .json()
    .catch(() => ({}));
  return code === "EMAIL_NOT_CONFIRMED" || code === "ADULT_CHECK_REQUIRED";
}

/** A text or a file is sent as it is, with its `Content-Type`; everything else as JSON. */
type Call<Body = unknown> = { body?: Body | undefined; headers?: Record<string, string> };

type Options<Actual, Body> = undefined extends Body
  ? [options?: Call<Actual & NoOthers<Actual, Body>>]
  : [options: Call & { body: Actual & NoOthers<Actual, Body> }];

/** Calls the API. The path decides which methods and bodies compile, and what the response is. */
export const call: <M extends Method, P extends PathFor<M>, Body extends BodyOf<M, P>>(
  method: M,
  path: P,
  ...options: Options<Body, BodyOf<M, P>>
) => Promise<ResponseOf<M, P>> = uncheckedCall;

/** Only for functions like [call], whose own signature checks the path and the body. */
export async function uncheckedCall(method: Method, path: string, options: Call = {}) {
  const request = (headers = {}) =>
    requestText(method, path, { ...options, headers: { ...headers, ...options.headers } });
  const text = await (method === "GET"
    ? request()
    : withKey([method, path, options.body], (key) => request({ "Idempotency-Key": key })));
  if (method !== "GET") ownChanges.set(ownChanges.get() + 1);
  return text ? JSON.parse(text) : undefined;
}

const requestText = async (method: string, path: string, options: Call) =>
  (await requestFile(method, path, options)).text();

/** With the shop's own wait before each rejection, these take about two minutes. */
const HEAVY_WORK_ATTEMPTS = 18;

async function requestFile(
  method: string,
  path: string,
  options: Call,
  attempt = 1,
): Promise<Blob> {
  const init = {
    headers: { ...(options.body !== undefined && JSON_BODY), ...options.headers },
    ...(options.body !== undefined && {
      body:
        typeof options.body === "string" || options.body instanceof Blob
          ? options.body
          : JSON.stringify(options.body),
    }),
  };
  await refreshIfExpired();
  const seen = expiry();
  let sentAt = 0;
  const sendOnce = () => whilePending(send(method, path, init), (sentAt = performance.now()));
  let response = await sendOnce();
  if (seen !== undefined && !path.startsWith("/api/session") && (await isOutdated(response))) {
    const failure = await refresh(seen);
    // The user is still logged in, so the rejection must not lead to the sign-in page.
    if (failure) {
      outage.set(true);
      throw failure;
    }
    response = await sendOnce();
  }
  if (needsStepUp(response) && (await stepUp.prompt?.())) response = await sendOnce();
  const body = await whilePending(response.blob(), sentAt).catch(unreachable);
  if (response.ok) {
    outage.set(false);
    return body;
  }
  const isProblem = response.headers.get("Content-Type")?.startsWith("application/problem+json");
  const problem: Problem = isProblem
    ? JSON.parse(await body.text())
    : { status: response.status, code: "" };
  const retryAfter = Number(response.headers.get("Retry-After"));
  if (!problem.behindHeavyWork) throw failureOf(problem, retryAfter);
  if (attempt === HEAVY_WORK_ATTEMPTS) throw new RejectedError({ ...problem, code: "BUSY" });
  const retry = new Promise((resolve) => setTimeout(resolve, 1000 * retryAfter)).then(() =>
    requestFile(method, path, options, attempt + 1),
  );
  return whilePending(retry, sentAt);
}

/**
 * Returns the error to throw for a problem. A problem has no code if a proxy responded instead of
 * the shop.
 */
export function failureOf(problem: Problem, retryAfter?: number) {
  // The shop is up, but the request has to wait for other payments or for its own first attempt.
  if (problem.behindOtherPayments || problem.code === "REQUEST_IN_PROGRESS")
    return new UnavailableError(retryAfter);
  if (problem.code === "SERVICE_UNAVAILABLE" || (problem.status >= 502 && !problem.code)) {
    outage.set(true);
    return new UnavailableError(retryAfter);
  }
  if (problem.errors) invalidFields.set(problem.errors);
  return new RejectedError({ ...problem, ...(retryAfter && { retryAfter }) });
}

const JSON_BODY = { "Content-Type": "application/json" };

export const get = <P extends PathFor<"GET">>(
  path: P,
  headers: Record<string, string> = {},
): Promise<ResponseOf<"GET", P>> => uncheckedCall("GET", path, { headers });

export const getText = (path: PathFor<"GET">) => requestText("GET", path, {});

/** Fetches a file as bytes. Reading it as text would drop the byte order mark that Excel needs. */
export const fetchFile = <M extends "GET" | "POST">(method: M, path: PathFor<M>, type: string) =>
  requestFile(method, path, {
    headers: { Accept: type, "Accept-Language": document.documentElement.lang },
  });

/**
 * The key under which the tab keeps the amount that the payment page shows. The payment names that
 * amount, so that the shop charges no more.
 */
export const expectedTotalKey = (orderId: string) => `total:${orderId}`;
