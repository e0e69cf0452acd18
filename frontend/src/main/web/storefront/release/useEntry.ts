import { useEffect, useState } from "preact/hooks";
import type { Api, Entry, Sale } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { now } from "../../common/clock";
import { cannotConnect, isConnected, useChanges } from "../../common/live";
import { awaitsResult, enterOnce } from "../../common/postOnce";
import { call, isLoggedIn, isRejection, RejectedError } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { storedReceipt } from "../storedReceipt";
import { useFrozen } from "../useFrozen";
import { useAction } from "../../common/useAction";
import { isDrawn, lotterySeconds } from "../../common/lottery";
import { itemsOf } from "../../common/sales";

/** The sale may open up to this many milliseconds after its start. */
const OPENS_WITHIN = 10_000;

/** Changes of position are pushed only to this many customers at the front of the waitlist. */
const POSITIONS_SENT = 200;

const POSITION_POLL_MILLIS = 20_000;

const DRAW_POLL_MILLIS = 1000;

/**
 * The customer's entry in a sale, and the function that enters.
 *
 * @param request has to outlast a reload, because only the same request fetches the result of a
 *   lottery
 * @param wantsMore whether the customer enters again, and may still have an earlier entry
 */
export function useEntry(
  sale: Sale,
  reloadSale: () => Promise<void>,
  request: Api["NewEntry"],
  wantsMore: boolean,
) {
  const path = apiPath("/api/sales/{id}/entries", { id: sale.id });
  const ownPath = apiPath("/api/sales/{id}/entries/me", { id: sale.id });
  const [wasClosed] = useState(isLoggedIn() && sale.status === "CLOSED");
  // Most visitors have no entry, so the page asks only after the connection has announced one. It
  // announces none of a closed release, and no place in the entry queue.
  const [isReturning, setReturning] = useState(wasClosed || (isLoggedIn() && awaitsResult(path)));
  const before = useLoaded(isReturning ? optionalEntryPath(sale) : undefined);
  const [isAnnounced, setAnnounced] = useState(false);
  /** Null if the entry has ended since the page was opened. */
  const [entered, setEntered] = useState<Entry | null>();
  const { isBusy, problem, run } = useAction();
  const shownSale = useFrozen(sale, isBusy);
  const entry = entered === undefined ? before.data : (entered ?? undefined);

  const find = async () => {
    try {
      setEntered(await call("GET", ownPath));
    } catch (error) {
      if (!isRejection(error, "ENTRY_NOT_FOUND")) throw error;
      setEntered(null);
    }
  };

  const enter = () =>
    run(async () => {
      const ticket = entry?.outcome === "QUEUED" ? entry.ticket : undefined;
      for (;;) {
        try {
          return setEntered(await enterOnce(path, request, ticket));
        } catch (error) {
          const code = error instanceof RejectedError ? error.problem.code : undefined;
          if (code === "ALREADY_ENTERED" && !wantsMore) {
            setReturning(true);
            return setEntered(await call("GET", ownPath));
          }
          const openings = [sale, ...(sale.tiers ?? [])].map((it) =>
            Date.parse("opensAt" in it ? it.opensAt : it.startsAt),
          );
          const early = 1000 * lotterySeconds(sale);
          const isOpening = openings
            .flatMap((at) => [at - early, at])
            .some((at) => Math.abs(now() - at) < OPENS_WITHIN);
          if (code !== "SALE_NOT_OPEN" || !isOpening) {
            if (entry?.outcome === "IN_LOTTERY") setEntered(null);
            if (!isConnected()) void reloadSale();
            throw error;
          }
          await new Promise((resolve) => setTimeout(resolve, 250 + Math.random() * 250));
        }
      }
    });

  useEffect(() => {
    if (entry?.outcome !== "QUEUED" && entry?.outcome !== "IN_LOTTERY") return;
    const wait =
      entry.outcome === "QUEUED" ? entry.retryAfter * 1000 : Date.parse(entry.drawAt) - now();
    // Only the browser that has sent a lot knows its request. Any other would send a new entry.
    const timer =
      entry.outcome === "QUEUED" || awaitsResult(path)
        ? setTimeout(enter, wait)
        : setTimeout(() => void run(find), Math.max(0, wait) + DRAW_POLL_MILLIS);
    return () => clearTimeout(timer);
  }, [entry]);

  // A release of several wines pushes no positions, because a push does not name its wine.
  const hasWaitlists = itemsOf(sale).length > 1;
  useEffect(() => {
    if (lastPosition(entry) <= (hasWaitlists ? 0 : POSITIONS_SENT)) return;
    const pollInterval = POSITION_POLL_MILLIS * (1 + Math.random());
    const timer = setInterval(() => document.hidden || void run(find), pollInterval);
    return () => clearInterval(timer);
  }, [entry]);

  useChanges((change) => {
    const isOwn = change?.type === "entry" && change.id === sale.id;
    // A page that gets no connection has to ask.
    const mayHaveEntered = change
      ? isOwn || change.saleId === sale.id
      : cannotConnect() && isLoggedIn() && (sale.status !== "SCHEDULED" || isDrawn(sale));
    if (mayHaveEntered && entered === undefined && !isBusy) setReturning(true);

    if (isOwn) {
      setAnnounced(true);
      if (entered === null && !wantsMore && !isBusy) void run(find);
    } else if (change ? change.id === sale.id : lastPosition(entry) > 0) {
      if (change?.position && entry?.outcome === "WAITLISTED") {
        const { position } = change;
        const items = (entry.items ?? []).map((it) => ({ ...it, position }));
        setEntered({ ...entry, position, items });
      } else if (change?.status === "LEFT" && entry?.outcome === "WAITLISTED" && !wantsMore) {
        // The whole waitlist leaves when the release closes, and there is no entry to fetch.
        setEntered(null);
      } else if (!change?.position || !isBusy) {
        void run(find);
      }
    }
  });

  const reload = () => Promise.all([find(), reloadSale()]);

  return {
    shownSale,
    entry,
    isNew: !isReturning,
    // Thousands of open pages see the release close at once, and only a buyer can have made a request.
    mayHaveGrants: sale.status === "CLOSED" && (wasClosed || entry?.outcome === "ADMITTED"),
    hasLot: isDrawn(sale) && (isAnnounced || !!entry || !!storedReceipt(sale.id)),
    enter,
    startAgain: () => setEntered(null),
    reload,
    isBusy,
    problem,
  };
}

export const optionalEntryPath = ({ id }: Sale) =>
  apiPath("/api/sales/{id}/entries/me", { id, optional: true });

/**
 * The customer's position on the waitlist where they are furthest back, or 0 if they are in none.
 */
const lastPosition = (entry: Entry | undefined) =>
  Math.max(
    entry?.outcome === "WAITLISTED" ? entry.position : 0,
    ...(entry?.items ?? []).map((it) => it.position ?? 0),
  );
