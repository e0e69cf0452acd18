import { withElement } from "../../common/withElement";
import { messages } from "../../messages";
import type { SaleEvent, Wine } from "../../common/api";
import { now } from "../../common/clock";
import { Countdown, useSecondsLeft } from "../../common/Countdown";
import { longDay, number, time, weekday, money } from "../../common/format";
import { Bottle } from "../../common/pictures";
import { Tally } from "../../common/Tally";
import { RemindMe } from "../release/RemindMe";
import { openingOf } from "../release/openingOf";
import { titleOf } from "../../common/wineTexts";
import { isDrawn } from "../release/lottery";

const A_WEEK = 7 * 86_400_000;

/** The next sale event, shown first. */
export function ReleaseBanner({ event, wine }: { event: SaleEvent; wine: Wine | undefined }) {
  const opensAt = openingOf(event);
  const seconds = useSecondsLeft(opensAt);
  const text = messages.release;
  const title = <span class="name">{wine ? titleOf(wine) : event.name}</span>;
  const isOpen = event.status !== "SCHEDULED" && opensAt === event.startsAt;
  const isSoon = Date.parse(opensAt) - now() < A_WEEK;
  const day = isSoon ? weekday(opensAt) : longDay(opensAt);
  const price = event.price ?? wine?.price;

  return (
    <section class="release-banner" aria-labelledby="release">
      {wine && <Bottle of={wine} />}
      <div class="status-panel stack">
        <h1 id="release">
          {isOpen
            ? withElement(title, (name) => text.open({ wine: name }))
            : withElement(title, (name) =>
                text.upcoming({
                  when: `${day} ${time(opensAt)}`,
                  count: event.quantity,
                  wine: name,
                  pack: wine?.packSize ?? 1,
                }),
              )}
        </h1>
        {isOpen ? (
          <p class="number">
            {number(event.remaining)}
            <small>{messages.left({ pack: wine?.packSize ?? 1 })}</small>
          </p>
        ) : (
          <Countdown seconds={seconds} />
        )}
        <Tally count={event.remaining} of={event.quantity} />
        <div class="row">
          <p class="soft">
            {price &&
              text.terms({
                price: money(price),
                perCustomer: event.perCustomer,
                pack: wine?.packSize ?? 1,
                isDrawn: isDrawn(event),
              })}
          </p>
          <div class="row push">
            {!isOpen && <RemindMe event={{ ...event, startsAt: opensAt }} wine={wine} />}
            <a class="button primary" href={`/events/${event.id}`}>
              {isOpen ? text.go : text.about}
            </a>
          </div>
        </div>
      </div>
    </section>
  );
}
