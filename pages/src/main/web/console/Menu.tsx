import { useEffect, useState } from "preact/hooks";
import type { FulfilmentTypes } from "../common/api";
import { url } from "../common/router";
import { useLoaded } from "../common/useLoaded";
import paths from "./paths.json";
import { areasIn, GROUPS, has, may, type Area, type Group } from "./staff";
import { text } from "./text";

/** The address of the page that simulates faults. Only the local mall has one. */
const faultPanel = document.documentElement.dataset["faultPanel"];

type Entry = { label: string; href: string };

/** The areas that the member's role can use, in groups. A wide screen shows the menu beside the page,
 * and a narrow screen folds it behind a button. */
export function Menu() {
  const { pathname } = url.use();
  const [isOpen, setOpen] = useState(false);
  useEffect(() => setOpen(false), [pathname]);
  const offered = useLoaded("/api/fulfilment").data;
  const groups = GROUPS.map((group) => ({ group, entries: entriesOf(group, offered) })).filter(
    ({ entries }) => entries.length > 0,
  );
  const current = closestTo(
    pathname,
    groups.flatMap(({ entries }) => entries),
  );
  return (
    <>
      <button
        class="button menu-button"
        type="button"
        aria-expanded={isOpen}
        aria-controls="menu"
        onClick={() => setOpen(!isOpen)}
      >
        {text.menu}
      </button>
      <nav class="menu" id="menu" aria-label={text.menu}>
        {groups.map(({ group, entries }) => (
          <div key={group}>
            {group !== "start" && <p id={`menu-${group}`}>{text.groups[group]}</p>}
            <ul aria-labelledby={group === "start" ? undefined : `menu-${group}`}>
              {entries.map((entry) => (
                <li key={entry.href}>
                  <a href={entry.href} aria-current={entry === current ? "page" : undefined}>
                    {entry.label}
                  </a>
                </li>
              ))}
            </ul>
          </div>
        ))}
      </nav>
    </>
  );
}

const isOffered = (area: Area, offered: FulfilmentTypes | undefined) =>
  area === "pickup" ? offered?.pickup : area === "deliveries" ? offered?.delivery : true;

function entriesOf(group: Group, offered: FulfilmentTypes | undefined): Entry[] {
  const entries = areasIn(group)
    .filter((area) => may(area) && isOffered(area, offered))
    .map((area) => ({ label: text.areas[area], href: paths[area] }));
  return group === "machinery" && faultPanel && has()
    ? [...entries, { label: text.faultPanel, href: faultPanel }]
    : entries;
}

/**
 * Returns the menu entry to which a page belongs, which is the one whose path is the longest prefix
 * of the page's path. The first page's path is a prefix of all others, so it has to match exactly.
 */
const closestTo = (pathname: string, entries: Entry[]) =>
  entries
    .filter(({ href }) => (href === paths.overview ? pathname === href : pathname.startsWith(href)))
    .toSorted((a, b) => b.href.length - a.href.length)[0];
