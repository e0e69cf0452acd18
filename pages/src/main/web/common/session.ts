import type { Api } from "./api";
import { observe } from "./clock";
import { createStore } from "./store";

/** A problem document (RFC 9457). Use `code` to distinguish problems. */
export type Problem = Omit<Api["Problem"], "errors"> & {
  /** `row` is that of a file. */
  errors?: { row?: number; field: string; message: string }[];
  orderId?: string;
  /** Only if the payment provider has said so. */
  noMoneyMoved?: boolean;
  /** Where the customer has to go first. */
  url?: string;
  /** To be solved before a sign-up. */
  challenge?: { challenge: string; salt: string; maxnumber: number };
  /** When the refusal ends. */
  until?: string;
  /** Seconds, from `Retry-After`. */
  retryAfter?: number;
};

/** The API refused the request. */
export class Refused extends Error {
  constructor(readonly problem: Problem) {
    super(`${problem.status} ${problem.code}`);
  }

  get retryAfter() {
    return this.problem.retryAfter;
  }
}

/** There was no answer, or the service was unavailable: the same request may succeed later. */
export class Away extends Error {
  /** @param retryAfter seconds, from `Retry-After` */
  constructor(readonly retryAfter?: number) {
    super();
  }
}

/** Whether the shop or the connection was down at the last request. */
export const away = createStore(false);

/** When the access token expires. The tokens themselves are in cookies that scripts cannot read. */
function expiry(): number | undefined {
  const match = /(?:^|; )session=(\d+)/.exec(document.cookie);
  return match ? Number(match[1]) * 1000 : undefined;
}

export const isLoggedIn = () => expiry() !== undefined;

/** Gets a new access token with the member's current rights. All tabs share the lock, because a
 * refresh token can be used once. */
export async function refresh(seen = expiry()) {
  const refreshOnce = async () => {
    if (seen !== undefined && seen === expiry()) await send("POST", "/api/session/refresh");
  };
  // There are no locks on plain HTTP, except on localhost.
  await (navigator.locks?.request("session", refreshOnce) ?? refreshOnce());
}

/** Gets a new access token if the present one has expired. Throws [Away] if the shop does not
 * answer. */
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
    away.set(true);
    throw new Away();
  }
}

/** Whether a request may succeed with a new access token: the present one has expired, or is older
 * than the confirmation of the address or the age check, perhaps on another device. */
async function isOutdated(response: Response) {
  if (response.status !== 403) return response.status === 401;
  const { code } = await response
    .clone()
    .json()
    .catch(() => ({}));
  return code === "EMAIL_NOT_CONFIRMED" || code === "ADULT_CHECK_REQUIRED";
}

/** A text or a file is sent as it is, with its `Content-Type`; everything else as JSON. */
export type Call = { body?: unknown; headers?: Record<string, string> };

export async function call<T>(method: string, path: string, options: Call = {}): Promise<T> {
  const text = await callForText(method, path, options);
  return (text ? JSON.parse(text) : undefined) as T;
}

const callForText = async (method: string, path: string, options: Call) =>
  (await callForFile(method, path, options)).text();

async function callForFile(method: string, path: string, options: Call): Promise<Blob> {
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
  let response = await send(method, path, init);
  if (seen !== undefined && !path.startsWith("/api/session") && (await isOutdated(response))) {
    await refresh(seen);
    response = await send(method, path, init);
  }
  const body = await response.blob();
  if (response.ok) {
    away.set(false);
    return body;
  }
  const isProblem = response.headers.get("Content-Type")?.startsWith("application/problem+json");
  const problem: Problem = isProblem
    ? JSON.parse(await body.text())
    : { status: response.status, code: "" };
  throw failureOf(problem, Number(response.headers.get("Retry-After")));
}

/** The error to throw for a problem. It has no code if a proxy has answered instead of the shop. */
export function failureOf(problem: Problem, retryAfter?: number) {
  if (problem.code === "SERVICE_UNAVAILABLE" || (problem.status >= 502 && !problem.code)) {
    away.set(true);
    return new Away(retryAfter);
  }
  return new Refused({ ...problem, ...(retryAfter && { retryAfter }) });
}

const JSON_BODY = { "Content-Type": "application/json" };

export const get = <T>(path: string) => call<T>("GET", path);

export const getText = (path: string) => callForText("GET", path, {});

/** The bytes as they were sent. As a text they would lose the byte order mark that Excel needs. */
export const getFile = (path: string, type: string) =>
  callForFile("GET", path, { headers: { Accept: type } });
