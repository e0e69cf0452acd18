import { useEffect, useRef } from "preact/hooks";
import type { Order, OrderCheckout } from "./api";
import { observe } from "./clock";
import { outage, isLoggedIn, refreshIfExpired } from "./session";

/**
 * A change of one of the customer's orders, waitlist positions or coupons. A new connection
 * also gets an `entry` for each running release that the customer has entered.
 */
type Change = {
  type: "order" | "position" | "coupon" | "entry";
  id: string;
  status: string;
  position?: number;
  at: string;
  saleId?: string;
  order?: Order;
  checkout?: OrderCheckout;
};

/** The response to an entry that was sent on the connection. */
type EntryResponse = { status: number; retryAfter?: number; body: unknown };

type Frame =
  | Change
  | ({ type: "response"; id: number } & EntryResponse)
  | { type: "resource"; path: string; body?: unknown }
  | { type: "watching"; now: number }
  | { type: "resync" };

/**
 * A listener is called with each change. It is called without an argument if changes may have been
 * missed.
 */
type Listener = (change?: Change) => void;

/**
 * `onPush` receives each new state of the resource at `path`. It is called without a body when pushes
 * have stopped and the page has to poll again.
 */
type Watcher = { path: string; onPush: (body?: unknown) => void };

const RETRY_MAX = 10_000;

/**
 * If an entry has no response after this many milliseconds, the connection counts as dead and the
 * entry is sent as an HTTP request. The timeout has to be long enough for a shop that is merely
 * slow, because HTTP requests from all waiting customers would make it slower still.
 */
const RESPONSE_TIMEOUT = 40_000;

const listeners = new Set<Listener>();
const watchers = new Set<Watcher>();
const pendingEntries = new Map<number, (response?: EntryResponse) => void>();
let socket: WebSocket | undefined;
let retries = 0;
let timer = 0;
let watchTimer = 0;
let watchSent = 0;
let lastId = 0;

/**
 * The last pushed state of each order on this connection. A push may arrive before the response
 * that names its order. An order that was placed over this connection is in the map from the start,
 * without a state.
 */
export const pushedOrders = new Map<string, Order | undefined>();

/** The checkouts that were pushed on this connection, by the ids of their orders. */
export const pushedCheckouts = new Map<string, OrderCheckout>();

export const isConnected = () => socket?.readyState === WebSocket.OPEN;

/** Whether an attempt to reconnect has failed too, as it does behind some proxies. */
export const cannotConnect = () => retries > 1;

/**
 * Opens the WebSocket and calls the listener for each change, or at intervals while there is no
 * connection. Hidden pages do not connect. Visitors who are not logged in connect only if they
 * watch a resource.
 */
export function useChanges(listener: Listener) {
  const latest = useRef(listener);
  latest.current = listener;
  useEffect(() => {
    const wrapper: Listener = (change) => latest.current(change);
    listeners.add(wrapper);
    void connect();
    return () => {
      listeners.delete(wrapper);
      if (listeners.size === 0) disconnect();
    };
  }, []);
}

/**
 * Subscribes to a resource of the API, which the gateway pushes while the page is connected.
 *
 * @returns a function that stops watching
 */
export function watch(watcher: Watcher) {
  watchers.add(watcher);
  sendWatched();
  return () => {
    watchers.delete(watcher);
    sendWatched();
  };
}

/**
 * Sends the watched paths after a short delay, so that all watchers of a page go into one frame.
 */
function sendWatched() {
  clearTimeout(watchTimer);
  watchTimer = window.setTimeout(() => {
    watchSent = Date.now();
    send({ type: "watch", paths: [...watchers].map(({ path }) => path) });
  });
}

/**
 * Sends an entry to a release, or the claim of a coupon, over the WebSocket.
 *
 * @returns undefined if there is no connection, or if it is lost before the response arrives
 */
export function enter(request: object) {
  return new Promise<EntryResponse | undefined>((resolve) => {
    if (!isConnected()) return resolve(undefined);
    pendingEntries.set(++lastId, resolve);
    send({ type: "enter", id: lastId, ...request });
    setTimeout(resolve, RESPONSE_TIMEOUT);
  });
}

const send = (frame: object) => isConnected() && socket!.send(JSON.stringify(frame));

const notifyListeners: Listener = (change) => listeners.forEach((listener) => listener(change));

function receive(frame: Frame) {
  switch (frame.type) {
    case "response": {
      if (frame.status < 500) outage.set(false);
      const { orderId } = frame.body as { orderId?: string };
      if (frame.status === 201 && orderId) pushedOrders.set(orderId, pushedOrders.get(orderId));
      return pendingEntries.get(frame.id)?.(frame);
    }
    case "resource":
      outage.set(false);
      return watchers.forEach(({ path, onPush }) => path === frame.path && onPush(frame.body));
    case "watching":
      return observe(frame.now, watchSent, Date.now());
    case "resync":
      pushedOrders.clear();
      pushedCheckouts.clear();
      // All open pages get this frame at the same moment, so each waits a random time before it
      // reloads its data.
      return setTimeout(notifyListeners, (Math.random() * RETRY_MAX) / 2);
    default:
      if (frame.order) pushedOrders.set(frame.id, frame.order);
      if (frame.checkout) pushedCheckouts.set(frame.id, frame.checkout);
      return notifyListeners(frame);
  }
}

async function connect() {
  // If the token cannot be refreshed, the gateway rejects the connection, and the usual retry
  // follows.
  await refreshIfExpired();
  const isUser = isLoggedIn();
  if (socket || document.hidden || !listeners.size || !(isUser || watchers.size)) return;
  clearTimeout(timer);
  const opened = (socket = new WebSocket(isUser ? "/api/orders/live" : "/api/live"));
  opened.onopen = () => {
    retries = 0;
    sendWatched();
  };
  opened.onmessage = ({ data }) => receive(JSON.parse(data));
  opened.onclose = () => {
    if (socket !== opened) return;
    disconnect();
    // The delay is random, so that the pages do not all reconnect at once after a restart.
    const wait = (0.25 + Math.random() * 0.75) * Math.min(RETRY_MAX, 2000 * 2 ** retries++);
    timer = window.setTimeout(() => {
      notifyListeners();
      void connect();
    }, wait);
  };
}

function disconnect() {
  clearTimeout(timer);
  const closing = socket;
  socket = undefined;
  // The browser reports an error if a connection is closed before it is open.
  if (closing?.readyState === WebSocket.CONNECTING) closing.onopen = () => closing.close();
  else closing?.close();
  pendingEntries.forEach((resolve) => resolve());
  pendingEntries.clear();
  pushedOrders.clear();
  pushedCheckouts.clear();
  watchers.forEach(({ onPush }) => onPush());
}

/**
 * Replaces the connection, because changes may have been missed and the browser does not always
 * notice that a connection has broken.
 */
function reconnect() {
  disconnect();
  if (document.hidden) return;
  notifyListeners();
  void connect();
}

document.addEventListener("visibilitychange", reconnect);
addEventListener("online", reconnect);
// When another window logs in or out, this connection still has the earlier login and must be
// replaced.
addEventListener("storage", ({ key }) => key === "user" && reconnect());
