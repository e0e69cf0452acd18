import { useEffect, useState } from "preact/hooks";
import type { Api, Entry, Sale } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { now } from "../../common/clock";
import { cannotConnect, isConnected, useChanges } from "../../common/live";
import { enterOnce } from "../../common/postOnce";
import { call, isLoggedIn, isRejection, RejectedError } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { mayHaveEntry, rememberEntry } from "../ownEntries";
import { useFrozen } from "../useFrozen";
import { useAction } from "../../common/useAction";
import { lotterySeconds } from "../../common/lottery";
import { itemsOf } from "../../common/sales";

/** The sale may open up to this many milliseconds after its start. */
const OPENS_WITHIN = 10_000;

/** Changes of position are pushed only to this many customers at the front of the waitlist. */
const POSITIONS_SENT = 200;

const POSITION_POLL_MILLIS = 20_000;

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
  const [isReturning, setReturning] = useState(isLoggedIn() && mayHaveEntry(sale.id));
  const before = useLoaded(isReturning ? ownPath : undefined);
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
      rememberEntry(sale.id);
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
    const timer = setTimeout(enter, wait);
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
    // The customer may have entered in another browser. A new connection gets their open orders, so
    // only a winner's page requests the entry, or a page that gets no connection.
    const mayHaveWon = change
      ? change.saleId === sale.id
      : cannotConnect() && isLoggedIn() && sale.status !== "SCHEDULED";
    if (mayHaveWon && entered === undefined && !isBusy) setReturning(true);

    if (change ? change.id === sale.id : lastPosition(entry) > 0) {
      if (change?.status === "WAITLISTED" && change.position) {
        setEntered({ outcome: "WAITLISTED", position: change.position });
      } else if (change?.status === "LEFT" && entry?.outcome === "WAITLISTED" && !wantsMore) {
        // The whole waitlist leaves when the release closes, and there is no entry to fetch.
        setEntered(null);
      } else {
        void run(find);
      }
    }
  });

  const reload = () => Promise.all([find(), reloadSale()]);

  return {
    shownSale,
    entry,
    isNew: !isReturning,
    enter,
    startAgain: () => setEntered(null),
    reload,
    isBusy,
    problem,
  };
}

/**
 * The customer's position on the waitlist where they are furthest back, or 0 if they are in none.
 */
const lastPosition = (entry: Entry | undefined) =>
  Math.max(
    entry?.outcome === "WAITLISTED" ? entry.position : 0,
    ...(entry?.items ?? []).map((it) => it.position ?? 0),
  );
