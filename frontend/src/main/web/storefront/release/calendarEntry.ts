import type { Sale, Wine } from "../../common/api";
import { now } from "../../common/clock";
import { shop } from "../../common/shop";
import { titleOf } from "../../common/wineTexts";

/** The entry marks the start. A release may last a week, which would fill the calendar. */
const LENGTH = 15 * 60_000;

/** A link to a calendar entry for the start of a sale (RFC 5545). */
export function calendarEntry({ id, name, startsAt, items = [] }: Sale, wine: Wine | undefined) {
  const utc = (at: string | number) => new Date(at).toISOString().replace(/[-:]|\.\d+/g, "");
  const title = `${shop.shopName}: ${wine && items.length < 2 ? titleOf(wine) : name}`;
  const escaped = title.replace(/[\\;,]/g, "\\$&").replace(/\s+/g, " ");
  const lines = [
    "BEGIN:VCALENDAR",
    "VERSION:2.0",
    `PRODID:-//${location.hostname}//Releases//EN`,
    "BEGIN:VEVENT",
    `UID:${id}@${location.hostname}`,
    `DTSTAMP:${utc(now())}`,
    // If the release is moved, the higher number lets a new download replace the old entry.
    `SEQUENCE:${Math.floor(now() / 60_000)}`,
    `DTSTART:${utc(startsAt)}`,
    `DTEND:${utc(Date.parse(startsAt) + LENGTH)}`,
    `SUMMARY:${escaped}`,
    `URL:${location.origin}/sales/${id}`,
    "BEGIN:VALARM",
    "ACTION:DISPLAY",
    `DESCRIPTION:${escaped}`,
    "TRIGGER:-PT10M",
    "END:VALARM",
    "END:VEVENT",
    "END:VCALENDAR",
    "",
  ];
  return {
    href: `data:text/calendar;charset=utf-8,${encodeURIComponent(lines.join("\r\n"))}`,
    download: `${shop.shopName}.ics`,
  };
}
