import type { ComponentType } from "preact";
import { withElement } from "./withElement";
import { messages } from "../messages";
import type { SaleEvent, Wine } from "./api";
import { now } from "./clock";
import { Countdown, useSecondsLeft } from "./Countdown";
import { dayAndTime, longDay, number, time, weekday, money } from "./format";
import { deadlineText, nextDeadline } from "./nextDeadline";
import { Bottle } from "./pictures";
import { Tally } from "./Tally";
import { openingOf } from "./openingOf";
import { titleOf } from "./wineTexts";
import { isDrawn } from "./lottery";
import { PerLitre } from "./Price";
import { hasWineList, summaryOf } from "./sales";

const A_WEEK = 7 * 86_400_000;

type Release = { event: SaleEvent; wine: Wine | undefined };

type Props = Release & {
  /** The button that asks for a reminder. It is passed in, because it loads the storefront's code. */
  RemindMe: ComponentType<Release>;
  Heading?: "h1" | "h3";
};

/** The next release, as the shelf and the console's preview show it. */
export function ReleaseBanner({ event, wine, RemindMe, Heading = "h1" }: Props) {
  const opensAt = openingOf(event);
  const deadline = nextDeadline(event, opensAt);
  const text = messages.release;
  const title = <span class="name">{wine ? titleOf(wine) : event.name}</span>;
  const isOpen = deadline.of !== "opening";
  const isSoon = Date.parse(opensAt) - now() < A_WEEK;
  const day = isSoon ? weekday(opensAt) : longDay(opensAt);
  const price = event.price ?? wine?.price;
  const hasList = hasWineList(event);
  const closesAt = deadline.of === "entries" && deadline.at;
  const seconds = useSecondsLeft(closesAt || opensAt);

  return (
    <section class="release-banner" aria-labelledby="release">
      {wine && <Bottle of={wine} />}
      <div class="status-panel stack">
        <Heading id="release">
          {closesAt
            ? text.enterBy({ name: event.name, until: dayAndTime(closesAt) })
            : hasList
              ? isOpen
                ? text.open({ wine: event.name })
                : `${day} ${time(opensAt)}, ${event.name}`
              : isOpen
                ? withElement(title, (name) => text.open({ wine: name }))
                : withElement(title, (name) =>
                    text.upcoming({
                      when: `${day} ${time(opensAt)}`,
                      count: event.quantity,
                      wine: name,
                      pack: wine?.packSize ?? 1,
                    }),
                  )}
        </Heading>
        {isOpen && !closesAt ? (
          !hasList && (
            <p class="number">
              {number(event.remaining)}
              <small>{messages.left({ pack: wine?.packSize ?? 1 })}</small>
            </p>
          )
        ) : (
          <Countdown seconds={seconds} />
        )}
        {!hasList && <Tally count={event.remaining} of={event.quantity} />}
        <div class="row">
          <p class="soft">
            {hasList
              ? summaryOf(event)
              : price &&
                text.terms({
                  price: money(price),
                  perCustomer: event.perCustomer,
                  pack: wine?.packSize ?? 1,
                  isDrawn: isDrawn(event),
                })}
            {!hasList && <PerLitre price={price} of={wine} />}{" "}
            {isOpen && !closesAt && deadlineText(deadline)}
          </p>
          <div class="row push">
            {!isOpen && (
              <RemindMe event={{ ...event, startsAt: opensAt }} wine={hasList ? undefined : wine} />
            )}
            <a class="button primary" href={`/events/${event.id}`}>
              {isOpen && !closesAt ? text.go : text.about}
            </a>
          </div>
        </div>
      </div>
    </section>
  );
}
